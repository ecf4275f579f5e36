package import Basics
import ClusterSession
package import SwarmModel
package import SwarmStore

/// How far a service's tasks have come, which is the one rule for when a service is ready.
package enum Readiness: Comparable, Sendable {
    /// A task has no node.
    case unplaced
    case starting
    /// All tasks run, but not yet for the monitor period.
    case running
    case ready

    /// - Parameters:
    ///   - service: The service.
    ///   - store: The cluster.
    ///   - observed: The time up to which skep has seen the tasks. Without it, only Swarm's own
    ///     monitoring counts.
    ///   - change: When the service was changed, if not by its last update.
    package init(
        of service: Service,
        in store: Store,
        observed: Moment = .zero,
        since change: Moment? = nil
    ) {
        let slots = ServiceSlots(of: service, in: store)
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        let config = service.spec.update ?? .standard
        guard slots.areFilled else {
            self = tasks.contains { $0.nodeID == nil } ? .unplaced : .starting
            return
        }
        // Swarm has not monitored a task that started after the update ended.
        if let end = service.updateStatus?.completedAt, (slots.lastUp ?? .zero) <= end {
            self = .ready
            return
        }
        self.init(
            of: tasks.filter { $0.state == .running },
            monitor: config.effectiveMonitor,
            observed: observed,
            since: change ?? service.meta.updatedAt
        )
    }

    /// Applies the rule to some of a service's tasks.
    init(of tasks: [SwarmTask], monitor: Duration, observed: Moment, since change: Moment) {
        guard tasks.allSatisfy({ $0.state == .running }) else {
            self = .starting
            return
        }
        // The time of a task's status comes from its node, whose clock can differ.
        let start = tasks.map(\.meta.updatedAt).reduce(change, max)
        self = observed - start >= monitor ? .ready : .running
    }
}

extension ClusterSnapshot {
    /// The end of the time that skep has observed, after which a task may have failed.
    package var observed: Moment { min(now, readAt ?? now) }
}
