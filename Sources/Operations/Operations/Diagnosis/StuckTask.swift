import Basics
package import SwarmModel
import SwarmStore

/// A task that should be running, but has stayed in an earlier state for minutes without an error.
///
/// A slow pull looks the same, so a stuck task is a warning and never fails a wait.
package struct StuckTask: Hashable, Sendable {
    static let limit = Duration.seconds(300)

    /// The slot name, such as `web.3`.
    package let name: String
    package let state: TaskState
    /// The name of the task's node, or `nil` if the task is not assigned.
    package let node: String?
    /// The time in this state.
    package let age: Duration

    init?(_ task: SwarmTask, in store: Store, now: Moment) {
        // A task whose desired state is `ready` waits for its restart delay or its predecessor.
        guard task.state < .running, task.isDesired, task.desiredState >= .running,
            task.status.error.isEmpty
        else { return nil }
        // The status has the time of the node's clock, which can differ from the manager's.
        age = now - task.meta.updatedAt
        let check = task.state == .starting ? task.spec.value.container.healthCheck : nil
        guard age >= Self.limit + (check?.startPeriod ?? .zero) else { return nil }
        name = task.slotName
        state = task.state
        node = task.nodeID.map { store.node($0)?.displayName ?? $0.short }
    }
}

extension ServiceDiagnosis {
    /// The first stuck task, found in O(tasks of the service) if any task is not running yet.
    package var stuckTask: StuckTask? {
        guard counts.tally.live > counts.tally.running else { return nil }
        return store.tasks(of: service.id).lazy.compactMap { StuckTask($0, in: store, now: now) }
            .first
    }

    /// Whether a stuck task holds up an update or a job.
    ///
    /// The tasks of a recent change are not examined, because tables ask for this in every frame.
    var isHeldByStuckTask: Bool {
        let start = service.updateStatus?.startedAt ?? service.meta.createdAt
        return now - start >= StuckTask.limit && stuckTask != nil
    }
}
