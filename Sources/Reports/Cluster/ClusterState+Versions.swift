package import Basics
package import Cells
import Operations
package import SwarmModel
import SwarmStore

extension StyleRole {
    /// The color of tasks that an update has yet to replace, on every screen.
    package static let oldVersion = StyleRole.off
}

extension ClusterState {
    /// Whether an unfinished update or rollback has yet to replace the task.
    package func isOutdated(_ task: SwarmTask) -> Bool {
        guard let service = store.service(task.serviceID), let state = service.updateStatus?.state,
            state.isActive || state.isPaused
        else { return false }
        return !RolloutTracker.isClean(task, for: service)
    }

    /// Whether a service is in an update that shows no problem, so that missing replicas are
    /// expected.
    package func isUpdatingNormally(_ service: Service, _ rollouts: RolloutTrackers, _ now: Moment)
        -> Bool
    {
        service.updateStatus?.state == .updating
            && diagnosis(of: service, rollouts: rollouts, now: now).role == .progress
    }

    /// Whether a task is missing only because an older task in its slot has yet to stop.
    package func waitsForOldTask(_ task: SwarmTask) -> Bool {
        let freed = ["host-mode port", "insufficient resources", "max replicas"]
        let error = task.shownError
        guard error.isEmpty || freed.contains(where: { error.contains($0) }) else { return false }
        return store.tasks(of: task.serviceID, in: task.slotKey).contains {
            $0.id != task.id && $0.state == .running && !$0.isDesired
                && $0.nodeID.flatMap(store.node)?.status.state == .ready
        }
    }
}
