package import Basics
import SwarmModel
package import SwarmStore

/// Decides whether a service has converged, for a command that waits for it.
///
/// The caller polls every ``interval`` and passes in the current state.
///
/// - Source: LIF-63.
package struct Convergence: Sendable {
    /// The polling interval.
    package static let interval = Duration.milliseconds(200)

    package enum Verdict: Hashable, Sendable {
        /// Some of the desired tasks are not running.
        case waiting(running: Int, desired: Int)
        /// All tasks are running, and must keep running for the given duration.
        case verifying(Duration)
        case converged
        /// The update or rollback paused itself, with the given message.
        case paused(String)
    }

    /// The time since which all tasks have been running.
    private var since: Moment?

    package init() {}

    /// Checks the progress of a service.
    ///
    /// - Parameters:
    ///   - id: the service. A service that no longer exists never converges.
    ///   - store: the current cluster state.
    ///   - now: the current cluster time.
    /// - Returns: the convergence status.
    package mutating func look(at id: ServiceID, in store: Store, now: Moment) -> Verdict {
        guard let service = store.service(id) else { return .waiting(running: 0, desired: 0) }
        switch service.updateStatus?.state {
        case .paused: return .paused("service update paused: " + message(of: service))
        case .rollbackPaused: return .paused("service rollback paused: " + message(of: service))
        default: break
        }
        let monitor = service.spec.update?.effectiveMonitor ?? UpdateConfig.standardMonitor
        if let since, now - since >= monitor { return .converged }
        let (running, desired) = Self.progress(of: service, in: store)
        guard running == desired, desired > 0 || service.isReplicated else {
            since = nil
            return .waiting(running: running, desired: desired)
        }
        if service.spec.mode.isJob { return .converged }
        let start = since ?? now
        since = start
        return .verifying(monitor - (now - start))
    }

    private func message(of service: Service) -> String { service.updateStatus?.message ?? "" }

    /// Returns the number of converged slots and the desired number of slots.
    ///
    /// Only up-to-date tasks count, and only if their node is not down. Within a slot, the task
    /// with the lowest desired state counts, with ties going to the lowest current state.
    private static func progress(of service: Service, in store: Store) -> (Int, Int) {
        var filters = TaskFilters()
        filters.services = [service.id]
        filters.isUpToDate = true
        var slots: [TaskSlot: SwarmTask] = [:]
        for task in store.tasks(keptBy: filters) {
            if let node = task.nodeID, store.node(node)?.status.state == .down { continue }
            if task.desiredState == .remove || task.state == .orphaned { continue }
            if let job = service.jobStatus, task.jobIteration != job.iteration { continue }
            if let other = slots[task.slotKey],
                (other.desiredState, other.state) <= (task.desiredState, task.state)
            {
                continue
            }
            slots[task.slotKey] = task
        }
        let running = slots.values.count {
            $0.state == .running && $0.desiredState <= .running
        }
        let complete = slots.values.count { $0.state == .complete }
        switch service.spec.mode {
        case .replicated(let replicas): return (running, Int(clamping: replicas))
        case .global: return (running, slots.count)
        case .replicatedJob(_, let total): return (complete, Int(clamping: total))
        case .globalJob: return (complete, slots.count)
        }
    }
}
