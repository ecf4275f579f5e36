import Basics
import Operations
import SwarmModel
import SwarmStore

/// The outcome of a job's failed tasks.
///
/// When a task has no restarts left, the job refills its slot as soon as another of its tasks ends.
/// Only the last task to fail leaves its slot empty.
///
/// - Source: JOB-2, JOB-5, JOB-8.
struct JobEnds {
    /// The number of slots that stay empty until the job is updated.
    private(set) var failed = 0
    /// The reason that the failed slots get no new task.
    private(set) var reason: RestartEnd?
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
            last[store.shownPlace(of: task)] = task
            if task.state == .complete { failuresInARow = 0 }
            if task.hasFailed { failuresInARow += 1 }
            guard task.isLive, task.isWanted else { continue }
            isAlive = true
            if Self.isCutOff(task, in: store) { cutOff += 1 }
        }
        if isAlive {
            isFailing = failuresInARow >= Self.least
            return
        }
        for task in last.values where task.hasFailed {
            guard let end = RestartEnd(task) else { continue }
            failed += 1
            reason = end
        }
    }

    static func isCutOff(_ task: SwarmTask, in store: Store) -> Bool {
        task.jobIteration != nil && task.isLive && task.isWanted
            && task.nodeID.flatMap { store.node($0) }?.status.state == .down
    }

    /// Whether the job will refill the slot of a task that has no restarts left.
    static func fillsAnew(_ task: SwarmTask, in store: Store) -> Bool {
        guard task.jobIteration != nil else { return false }
        return store.tasks(of: task.serviceID).contains {
            $0.jobIteration == task.jobIteration && $0.isLive && $0.desiredState <= .complete
        }
    }

    static let fillsAnewWords: LocalizedText =
        "no restarts left; the job replaces this task when another of its tasks ends"
    static let cutOffWords: LocalizedText =
        "Swarm does not replace job tasks on a node that is down; restore the node or update the job"
    static let neverBegunWords: LocalizedText =
        "Swarm does not retry scheduling this job; force an update (r) to run it"
}
