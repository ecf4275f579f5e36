package import Basics
package import SwarmModel
package import SwarmStore

/// Measures how long some tasks have made no progress.
///
/// A slot makes progress when it first reaches a state, so a restart loop does not. The delays that
/// its service asks for count too.
package struct ProgressClock: Sendable {
    private struct Stage: Hashable {
        let service: ServiceID
        let slot: TaskSlot
        let isCurrent: Bool
        let state: TaskState
        let desiredState: TaskState
    }

    /// The time without progress after which a wait ends, unless the user has set a limit.
    package static let timeout = Duration.seconds(300)
    private static let longestPull = Duration.seconds(900)

    private var reachedAt: [Stage: Moment] = [:]
    private var lastProgress: Moment?

    package init() {}

    package func idleTime(at now: Moment) -> Duration { now - (lastProgress ?? now) }

    package mutating func noteProgress(at time: Moment) {
        lastProgress = max(lastProgress ?? time, time)
    }

    package mutating func observe(_ tasks: [SwarmTask], in store: Store, now: Moment) {
        if lastProgress == nil { lastProgress = now }
        for task in tasks where task.isLive {
            let service = store.service(task.serviceID)
            let stage = Stage(
                service: task.serviceID,
                slot: task.slotKey,
                isCurrent: service.map { Self.isCurrent(task, in: $0) } ?? false,
                state: task.state,
                desiredState: task.desiredState
            )
            let start = reachedAt[stage] ?? now
            reachedAt[stage] = start
            noteProgress(at: start + min(now - start, Self.delay(of: task, in: service)))
        }
    }

    /// An engine lists a task's spec with other defaults than its service's.
    private static func isCurrent(_ task: SwarmTask, in service: Service) -> Bool {
        task.spec.value.effect(of: service.spec.task) != .replaced
    }

    /// How long a task is expected to stay in its state.
    private static func delay(of task: SwarmTask, in service: Service?) -> Duration {
        let spec = task.spec.value
        guard let service, task.isDesired else { return spec.container.stopGracePeriod ?? .zero }
        guard task.status.error.isEmpty else { return .zero }
        switch task.state {
        case .preparing: return longestPull
        case .ready: return spec.restart?.effectiveDelay ?? .zero
        case .starting:
            guard let check = spec.container.healthCheck else { return .zero }
            return check.startPeriod + check.interval
        case .running where isCurrent(task, in: service):
            let update = service.spec.update ?? .standard
            let isUpdating =
                service.updateStatus?.state.isActive == true && !service.spec.isPausedByOperator
            // After the last slot's delay, Swarm monitors for at least that long again (UPD-19).
            let delay = isUpdating ? update.delay : .zero
            return delay + max(update.effectiveMonitor, delay)
        default: return .zero
        }
    }
}
