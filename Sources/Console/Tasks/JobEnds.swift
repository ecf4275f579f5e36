import Basics
import Operations
import SwarmModel
import SwarmStore

/// What became of a job's tasks that failed.
///
/// Where the restart policy has nothing left for a task, the job itself fills the place as soon as
/// another task of it ends; only the last one to fail leaves its place empty.
///
/// - Source: JOB-2, JOB-5, JOB-8.
struct JobEnds {
    /// How many places stay empty until the job is changed.
    private(set) var failed = 0
    /// Why nothing comes there.
    private(set) var reason: RestartEnd?
    /// Whether tasks go on failing, and none has ended well meanwhile.
    private(set) var isFailing = false
    /// Tasks that are wanted on a node that is down: nobody replaces them (JOB-2).
    private(set) var cutOff = 0

    /// One end may be chance.
    private static let least = 2

    /// O(tasks of the job).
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

    /// Whether a job's task was given up, but the job will fill its place.
    static func fillsAnew(_ task: SwarmTask, in store: Store) -> Bool {
        guard task.jobIteration != nil else { return false }
        return store.tasks(of: task.serviceID).contains {
            $0.jobIteration == task.jobIteration && $0.isLive && $0.desiredState <= .complete
        }
    }

    static let fillsAnewWords: LocalizedText =
        "its restarts are used up; the job fills its place when another task of it ends"
    static let cutOffWords: LocalizedText =
        "Swarm replaces no task of a job on a node that is down: its return or an update helps"
    static let neverBegunWords: LocalizedText =
        "Swarm does not look for nodes again: only an update (r) runs the job"
}
