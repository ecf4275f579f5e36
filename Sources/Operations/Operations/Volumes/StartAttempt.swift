import Basics
import SwarmModel
import SwarmStore

/// What has happened to a service's tasks since a ``VolumeMove`` switched it to the target.
struct StartAttempt {
    /// Why the service is not running, or `nil` if it may just be starting.
    let problem: String?
    /// Whether another try is unlikely to succeed.
    let isHopeless: Bool
    /// Whether the task history proves that no container was started.
    let neverStarted: Bool
    /// Whether each task that has started is known to have crashed.
    let hasOnlyCrashes: Bool

    init(of service: Service, on node: Node, after version: UInt64, in store: Store) {
        let tasks = store.tasks(of: service.id).filter {
            $0.meta.version > version && $0.desiredState != .remove
        }
        // A backup starts a service again that may have failed long before.
        let present = SlotStatus.all(of: service, in: store, now: store.now).flatMap(\.failures)
        let failures = tasks.filter { task in
            guard task.hasError || task.state == .complete else { return false }
            return version > 0 || task.meta.createdAt >= service.meta.updatedAt
                || present.contains { $0.id == task.id } && tasks.contains(where: \.isDesired)
        }
        let lastFailure = failures.max { $0.status.timestamp < $1.status.timestamp }
        let isRetrying = tasks.contains { $0.isLive && $0.isDesired && $0.state > .assigned }
        if !node.acceptsNewTasks {
            problem = "\(node.displayName) no longer accepts tasks"
        } else if let lastFailure, !isRetrying || failures.count > 1 {
            problem = TaskFailure(lastFailure, in: store).message
        } else {
            problem = tasks.first(where: \.isRefused)?.status.error
        }
        isHopeless = failures.count > 1 || !node.acceptsNewTasks
        // Swarm deletes the oldest tasks of a slot, and one of those may have run.
        let isHistoryComplete = tasks.count < store.cluster.spec.taskHistoryRetentionLimit
        neverStarted =
            isHistoryComplete && tasks.allSatisfy { $0.state < .assigned || $0.state == .rejected }
        // A task on a lost node may be running unseen.
        let isReachable = node.status.state == .ready
        hasOnlyCrashes = tasks.allSatisfy { task in
            task.state < (isReachable ? .running : .assigned)
                || [.failed, .rejected, .complete].contains(task.state)
        }
    }
}
