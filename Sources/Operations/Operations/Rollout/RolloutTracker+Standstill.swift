package import Basics
import SwarmModel

// Detects whether a rollout will complete or is stalled.
extension RolloutTracker {
    /// The reason that an update is stalled indefinitely (UPD-25).
    package enum StallReason: Hashable, Sendable {
        /// The next tasks cannot start.
        case blocked
        /// Every slot is updated, but the updater is waiting for a task that was lost before it
        /// ran.
        case lostTask
        /// A global service has no tasks left to update.
        case abandoned
    }

    /// The grace period for an update to be marked as completed in a busy swarm.
    private static let lateness = Duration.seconds(10)

    /// How long Swarm monitors the last updated task after it starts: the update delay plus a
    /// monitor period (UPD-51).
    package var watch: Duration {
        let monitor = config.effectiveMonitor
        return config.delay + (config.delay >= monitor ? config.delay + .seconds(1) : monitor)
    }

    /// The expected completion time without further failures, or `nil` until all slots are updated.
    package var completesAt: Moment? {
        guard state?.isActive == true, count(.up) == count else { return nil }
        return lastRunning.map { $0 + watch }
    }

    /// The time by which the scheduler has retried the refused tasks whose old tasks have made room.
    package var retriesUntil: Moment? {
        guard isBlocked else { return nil }
        let slots = slotKeys.lazy.compactMap { slot(at: $0) }.filter { $0.stage == .blocked }
        return slots.compactMap { $0.old?.milestones.ended }.max().map { $0 + .seconds(2) }
    }

    /// Returns why the rollout is stalled, or `nil` if it is progressing or finished.
    ///
    /// `known` is the time up to which the cluster state is known.
    package func stallReason(at known: Moment) -> StallReason? {
        guard state?.isActive == true else { return nil }
        if isBlocked { return (retriesUntil ?? known) > known ? nil : .blocked }
        if let completesAt, known - completesAt > Self.lateness { return .lostTask }
        let isAbandoned =
            service.isGlobal && count(.failed) == count
            && slotKeys.allSatisfy { (slot(at: $0)?.new?.desired ?? .running) > .running }
        return isAbandoned ? .abandoned : nil
    }
}
