import Operations
import SwarmModel
import SwarmStore

/// A bug in skep's operations that a sequence imitates, to prove that the checks detect such bugs.
///
/// skep has no code for them. The session corrupts the commands that it receives.
enum OperationFlaw: String, CaseIterable, Sendable {
    /// A rollback returns to Swarm's previous spec, whatever it contains.
    case rollsBackToPreviousSpec = "rolls-back-to-previous-spec"
    /// Swarm's automatic rollback stays enabled after a write has replaced the previous spec.
    case keepsAutomaticRollback = "keeps-automatic-rollback"
    /// Resuming an update resets its update config to the default.
    case resumeResetsUpdateConfig = "resume-resets-update-config"
    /// A drain starts a new task with writable data before the old one stops.
    case movesDataStartFirst = "moves-data-start-first"
    /// After a drain, the user's own constraints are gone too.
    case removesUserConstraint = "removes-user-constraint"
    /// A maintenance lets a service with local data start on another node.
    case abandonsLocalData = "abandons-local-data"

    /// A sequence that passes, and fails with this bug.
    var witness: String {
        switch self {
        case .rollsBackToPreviousSpec: "web new; canary docker-crash undo"
        case .keepsAutomaticRollback: "rollback new; quick-crash pause resume"
        case .resumeResetsUpdateConfig: "web new; quick-release pause resume"
        case .movesDataStartFirst: "database new; accepted-drain"
        case .removesUserConstraint: "web new; drain"
        case .abandonsLocalData: "database new; maintenance"
        }
    }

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
        case (.abandonsLocalData, _, .maintenance): spec = spec.pinned(by: nil)
        default: break
        }
        return .updateService(id, version: version, spec: spec)
    }
}
