package import Basics
package import SwarmModel
package import SwarmStore

/// What the tasks show about a service's current release, right now.
///
/// A ``ReleaseOutcome`` is history instead: it stays when the tasks later fail or recover.
package enum ReleaseVerdict: Sendable {
    case working
    /// No task has failed, but the release has yet to run in every slot, or to be promoted.
    case unproven
    /// A task has no node, which says nothing about the release.
    case waiting
    /// Tasks have failed or cannot start, and have not recovered since.
    case failing

    package init(of service: Service, in store: Store, now: Moment) {
        self.init(
            of: service,
            ReleaseHistory(of: service, in: store, now: now),
            in: store,
            now: now
        )
    }

    init(of service: Service, _ history: ReleaseHistory, in store: Store, now: Moment) {
        if Self.isFailing(history.current, of: service, in: store, now: now) {
            self = .failing
        } else if store.tasks(of: service.id).contains(where: { $0.isDesired && $0.isRefused }) {
            self = .waiting
        } else {
            self = history.current.outcome.isGood ? .working : .unproven
        }
    }

    private static func isFailing(
        _ release: Release,
        of service: Service,
        in store: Store,
        now: Moment
    ) -> Bool {
        let workload = Workload(of: service, in: store, now: now)
        let health = ReleaseHealth(
            of: release,
            sinceRestart: true,
            service,
            workload,
            in: store,
            now: now
        )
        if health.isFailing || health.hasCrashLoop { return true }
        if store.stalledTask(of: service, now: now) != nil { return true }
        guard service.updateStatus?.state.isPaused == true else { return false }
        // Even an exit with code 0 pauses an update, which is a failure only for a server.
        if let runs = OneShotRuns(of: service, workload, in: store) {
            let earlier = EarlierRuns(of: service, among: store.tasks(of: service.id))
            return !runs.needsResume && earlier.areRunning
        }
        // Swarm has seen a failure, so each new task must disprove it.
        return health.slots == 0 ? health.hasOtherTasks : health.stableSlots < health.slots
    }
}
