import Basics
package import SwarmModel
package import SwarmStore

/// The outcome of a job's failed tasks.
///
/// When a task has no restarts left, the job refills its slot as soon as another of its tasks ends.
/// Only the last task to fail leaves its slot empty.
///
/// - Source: JOB-2, JOB-5, JOB-8.
package struct JobFailures {
    /// The last tasks of the slots that stay empty until the job is updated.
    private(set) var failed: [SwarmTask] = []
    /// Whether a slot keeps failing.
    private(set) var isFailing = false
    /// The number of desired tasks on nodes that are down.
    ///
    /// Swarm does not replace them (JOB-2).
    private(set) var cutOff = 0

    /// Examines the tasks of the job's current run, in O(tasks).
    init(of service: Service, in store: Store) {
        let slots = SlotStatus.all(of: service, in: store, now: store.now)
        let active = slots.filter { $0.current.isLive && $0.current.isDesired }
        cutOff = active.count { Self.isCutOff($0.current, in: store) }
        isFailing = active.contains { $0.state == .crashing }
        guard active.isEmpty else { return }
        failed = slots.map(\.current).filter { $0.hasError && NoRestartReason($0) != nil }
    }

    package static func isCutOff(_ task: SwarmTask, in store: Store) -> Bool {
        task.jobIteration != nil && task.isLive && task.isDesired
            && task.nodeID.flatMap { store.node($0) }?.status.state == .down
    }

    /// Whether the job will refill the slot of a task that has no restarts left.
    package static func refills(_ task: SwarmTask, in store: Store) -> Bool {
        guard task.jobIteration != nil else { return false }
        return store.tasks(of: task.serviceID).contains {
            $0.jobIteration == task.jobIteration && $0.isLive && $0.desiredState <= .complete
        }
    }
}
