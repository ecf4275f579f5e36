package import Basics
import SwarmModel

// Whether a rollout comes to its end.
extension RolloutTracker {
    /// Why Swarm waits without end (UPD-25).
    package enum Standstill: Hashable, Sendable {
        /// The tasks that are next cannot come to run.
        case blocked
        /// Every slot is new, and it waits for a task that was lost before it ran.
        case lostTask
        /// Of a global service, no task is left to update.
        case abandoned
    }

    /// What the end of an update may take in a busy swarm.
    private static let lateness = Duration.seconds(10)

    /// How long the last slot is watched after it came up: delay, then one more period (UPD-51).
    package var watch: Duration {
        let monitor = config.effectiveMonitor
        return config.delay + (config.delay >= monitor ? config.delay + .seconds(1) : monitor)
    }

    /// When the rollout is complete if nothing fails any more; `nil` while slots are missing.
    package var completesAt: Moment? {
        guard state?.isActive == true, count(.up) == count else { return nil }
        return lastRunning.map { $0 + watch }
    }

    /// `nil` while it goes on, or is over; `known` is up to when the cluster has been heard.
    package func standstill(at known: Moment) -> Standstill? {
        guard state?.isActive == true else { return nil }
        if isBlocked { return .blocked }
        if let completesAt, known - completesAt > Self.lateness { return .lostTask }
        let isAbandoned =
            service.isGlobal && count(.failed) == count
            && places.allSatisfy { slot(at: $0)?.new?.desired ?? .running > .running }
        return isAbandoned ? .abandoned : nil
    }
}
