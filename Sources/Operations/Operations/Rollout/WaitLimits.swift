import Basics
import SwarmModel
import SwarmStore

/// Finds the services that a wait gives up on, although Swarm would keep trying.
struct WaitLimits: Sendable {
    /// How long a service may keep crashing after the others are ready, if it may need them.
    private static let crashTime = Duration.seconds(120)

    private var clock = ProgressClock()
    /// When each service last had another changed service to wait for.
    private var othersReadyAt: [ServiceID: Moment] = [:]

    func idleTime(at now: Moment) -> Duration { clock.idleTime(at: now) }

    /// `open` has the services that the wait still depends on.
    mutating func observe(_ open: [ServiceWatch], canaries: [Canary], in store: Store, now: Moment)
    {
        let starting = open.filter { $0.role == .changed && !$0.hasKeptFailing }.map(\.id)
        for watch in open {
            if othersReadyAt[watch.id] == nil || starting.contains(where: { $0 != watch.id }) {
                othersReadyAt[watch.id] = now
            }
            clock.observe(store.tasks(of: watch.id), in: store, now: now)
        }
        let isBaking = canaries.contains { $0.phase != .updating }
        if isBaking || open.contains(where: \.isRunningJob) { clock.noteProgress(at: now) }
    }

    func reasonToGiveUp(on watch: ServiceWatch, in store: Store, now: Moment) -> String? {
        guard let service = store.service(watch.id), !watch.isRollingBack,
            RolloutSupervisor.action(for: service, in: store, now: now) == nil
        else { return nil }
        let readyAt = othersReadyAt[watch.id] ?? now
        guard watch.role == .changed else {
            return Self.isDown(watch, since: readyAt, in: store, now: now)
                ? watch.state.message : nil
        }
        guard let failure = Self.crashLoop(of: watch, service, in: store) else { return nil }
        // Many programs exit until their database is up.
        let mayRecover = watch.isNew || (service.spec.task.restart?.maxAttempts ?? 0) > 0
        if mayRecover, watch.lastFailureAt < readyAt + Self.crashTime { return nil }
        return "a task keeps failing: \(failure.message)"
    }

    /// The change can be what an unchanged service has been waiting for, so it gets one more start.
    private static func isDown(
        _ watch: ServiceWatch,
        since readyAt: Moment,
        in store: Store,
        now: Moment
    ) -> Bool {
        let tasks = store.tasks(of: watch.id)
        if tasks.contains(where: { $0.isDesired && $0.isRefused }) { return true }
        if tasks.contains(where: { $0.hasFailed && $0.meta.createdAt > readyAt }) { return true }
        return now - readyAt >= crashTime && tasks.contains { $0.desiredState == .ready }
    }

    /// Returns the last failure of a slot that keeps failing.
    private static func crashLoop(of watch: ServiceWatch, _ service: Service, in store: Store)
        -> TaskFailure?
    {
        guard watch.hasKeptFailing, let last = watch.failures.last,
            let slot = SlotStatus.all(of: service, in: store, now: store.now).first(where: {
                $0.failures.contains { $0.id == last.task }
            }), slot.state != .steady, slot.state != .finished
        else { return nil }
        // A short task history has deleted some of the failures that the watch has seen.
        let present = watch.failures.count { failure in
            failure.location == last.location
                && (store.task(failure.task) == nil
                    || slot.failures.contains { $0.id == failure.task })
        }
        return present >= SlotStatus.crashLoop ? last : nil
    }
}

extension ServiceWatch {
    fileprivate var hasKeptFailing: Bool {
        let slots = Dictionary(grouping: failures, by: \.location)
        return slots.values.contains { $0.count >= SlotStatus.crashLoop }
    }
}
