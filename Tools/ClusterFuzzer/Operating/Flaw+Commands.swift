import Operations
import SwarmModel
import SwarmStore

extension Flaw {
    /// Returns the command that skep would send if it had this bug.
    func corrupt(_ command: ClusterCommand, in store: Store) -> ClusterCommand {
        guard case .updateService(let id, let version, var spec) = command,
            let old = store.service(id)?.spec
        else { return command }
        switch (self, old.marker?.kind, spec.marker?.kind) {
        case (.rollsBackToPreviousSpec, _, .rollback): return .rollbackService(id, version: version)
        case (.keepsAutomaticRollback, _, .supervise): spec = spec.withoutMarker
        case (.resumeResetsUpdateConfig, .pause, nil): spec.update = .standard
        case (.movesDataStartFirst, _, .drain): spec.update?.order = .startFirst
        case (.removesUserConstraint, .drain, nil): spec.task.placement.constraints = []
        case (.abandonsLocalData, _, .maintenance): spec.task.placement = old.task.placement
        default: break
        }
        return .updateService(id, version: version, spec: spec)
    }
}
