package import Basics
package import SwarmModel
package import SwarmStore

/// What a service's tasks show about restarts when the task history limit is too low to list them.
///
/// The limit includes the current task. A slot thus keeps one failed task with a limit of 2, and
/// none with a lower limit.
///
/// - Source: LIF-31, LIF-32; swarmkit `manager/orchestrator/taskreaper/task_reaper.go`, `tick`.
package struct ShortHistory {
    /// How long Swarm may take to create a task after a service or a node has changed.
    private static let reactionTime = Duration.seconds(2)

    package let limit: Int
    private let service: Service
    private let store: Store

    /// Returns `nil` if Swarm keeps enough of the service's tasks to show a restart loop.
    package init?(of service: Service, in store: Store) {
        limit = store.cluster.spec.taskHistoryRetentionLimit
        let maxAttempts = service.spec.task.restart?.maxAttempts ?? 0
        guard (0...2).contains(limit), !service.spec.mode.isJob, maxAttempts == 0 else {
            return nil
        }
        self.service = service
        self.store = store
    }

    /// Whether a recent task may have replaced a failed task of which no trace is left.
    package func hidesRestart(at now: Moment) -> Bool {
        guard limit < 2, service.spec.task.restart?.condition != RestartPolicy.Condition.none else {
            return false
        }
        return store.tasks(of: service.id).contains { task in
            task.isDesired && now - task.meta.createdAt < Store.recoveryTime
                && isRestart(createdAt: task.meta.createdAt)
        }
    }

    /// Whether no change to the service or to a node explains a task's creation.
    ///
    /// Swarm creates a replacement as soon as a task ends, so this is also the time of that exit
    /// (swarmkit: manager/orchestrator/restart/restart.go, `Restart`).
    func isRestart(createdAt time: Moment) -> Bool {
        guard service.updateStatus?.state.isActive != true,
            time - service.meta.updatedAt > Self.reactionTime
        else { return false }
        return !store.nodes.contains { node in
            // A node that joins or returns gets a task of each global service.
            guard !node.keepsTasks || service.isGlobal else { return false }
            let changed = node.meta.updatedAt
            return max(time - changed, changed - time) <= Self.reactionTime
        }
    }

    /// Returns when a task that Swarm has deleted exited, or `nil` if it was shut down.
    ///
    /// Swarm deletes a failed task 250 ms after it has replaced it, so a client that polls usually
    /// last sees the task alive.
    func exitTime(ofDeleted task: SwarmTask) -> Moment? {
        guard RolloutTracker.isClean(task, for: service) else { return nil }
        if task.endedByItself { return store.endTime(of: task) }
        guard task.isDesired, task.isLive, task.state >= .ready,
            task.nodeID.flatMap({ store.node($0) })?.keepsTasks == true
        else { return nil }
        return store.tasks(of: service.id, in: task.slotKey).map(\.meta.createdAt)
            .filter { $0 > task.meta.createdAt }.min()
    }
}

extension Node {
    fileprivate var keepsTasks: Bool { status.state != .down && spec.availability != .drain }
}
