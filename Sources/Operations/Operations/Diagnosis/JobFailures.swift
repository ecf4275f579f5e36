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
    /// Whether tasks keep failing, with no successful completion in between.
    private(set) var isFailing = false
    /// The number of desired tasks on nodes that are down.
    ///
    /// Swarm does not replace them (JOB-2).
    private(set) var cutOff = 0

    /// The minimum number of consecutive failures for a job to count as failing.
    ///
    /// A single failure may be a coincidence.
    private static let least = 2

    /// Examines the tasks of the job's current run, in O(tasks).
    init(of service: Service, in store: Store) {
        var last: [TaskSlot: SwarmTask] = [:]
        var failuresInARow = 0
        var isAlive = false
        for task in store.tasks(of: service.id)
            .filter({ $0.jobIteration == service.jobStatus?.iteration })
            .sorted(by: { $0.meta.createdAt < $1.meta.createdAt })
        {
            last[store.shownSlot(of: task)] = task
            if task.state == .complete { failuresInARow = 0 }
            if task.hasError { failuresInARow += 1 }
            guard task.isLive, task.isDesired else { continue }
            isAlive = true
            if Self.isCutOff(task, in: store) { cutOff += 1 }
        }
        if isAlive {
            isFailing = failuresInARow >= Self.least
            return
        }
        failed = last.sorted { $0.key < $1.key }.map(\.value)
            .filter { $0.hasError && NoRestartReason($0) != nil }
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
