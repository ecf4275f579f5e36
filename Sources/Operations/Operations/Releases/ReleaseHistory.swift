package import Basics
import ClusterSession
package import SwarmModel
package import SwarmStore

/// The releases of a service with their outcomes.
///
/// Every update overwrites Swarm's `PreviousSpec`, so that alone cannot identify the previous
/// release. This combines skep's record with the service's two specs and its task history.
package struct ReleaseHistory: Sendable {
    /// How long after its start an abort can still undo a canary that another client has ended.
    private static let abortWindow = Duration.seconds(24 * 3_600)

    /// The earlier releases, oldest first.
    private var earlier: [Release] = []
    package private(set) var current: Release
    let currentHealth: ReleaseHealth
    /// Whether the current release has yet to replace all tasks, or to be promoted.
    package let isUnfinished: Bool
    /// Whether the update to the current release is running, paused or stopped, and has not succeeded.
    private(set) var isOpen = false
    private let isMeantToExit: Bool
    /// Whether the current release has had no replicas so far.
    private let hasNeverRun: Bool
    /// The recorded names of the networks that the releases refer to by ID.
    package let networks: [String: String]

    /// All releases, oldest first.
    ///
    /// The last one is the current release.
    package var releases: [Release] { earlier + [current] }

    package init(of service: Service, in store: Store, now: Moment) {
        var timeline = ReleaseTimeline(of: service, in: store)
        current = timeline.finish()
        earlier = timeline.releases
        networks = timeline.record?.networks ?? [:]
        let workload = Workload(of: service, in: store, now: now)
        currentHealth = ReleaseHealth(of: current, service, workload, in: store, now: now)
        isUnfinished = currentHealth.hasOtherTasks || service.spec.hasUnpromotedRelease

        isMeantToExit = workload.exits
        hasNeverRun = current.wasAlwaysStopped(after: earlier.last) && !workload.exits
        let ends = releases.dropFirst().map(\.startedAt)
        for (index, release) in earlier.enumerated() {
            if release.outcome != .succeeded, release.outcome != .failed {
                let health = ReleaseHealth(
                    of: release,
                    until: ends[index],
                    service,
                    workload,
                    in: store,
                    now: now
                )
                let wasStopped = release.wasAlwaysStopped(after: earlier[..<index].last)
                let neverRan = wasStopped && health.slots == 0 && !workload.exits
                earlier[index].outcome = neverRan ? .incomplete : Self.outcome(of: release, health)
            }
            earlier[index].spec = release.spec.adapted(to: service, networks: networks, in: store)
        }
        if current.outcome != .succeeded {
            current.outcome = currentOutcome(of: service, workload, in: store, now: now)
        }
        for index in earlier.indices where earlier[index].restores == nil {
            earlier[index].restores = Self.restoredBySwarm(earlier[index], after: earlier[..<index])
        }
        let restored = Self.restoredBySwarm(current, after: earlier[...])
        current.restores = current.restores ?? restored
        if restored != nil || service.isRolledBackBySwarm { current.isAutomatic = true }
        isOpen =
            !workload.exits && current.restores == nil && current.outcome != .succeeded
            && hasOpenUpdate(service)
    }

    private func hasOpenUpdate(_ service: Service) -> Bool {
        if service.spec.isPausedByOperator { return true }
        if service.spec.mode.replicas == 0 { return current.isInterrupted == true }
        // A restart or a move is an update too, but keeps the release.
        let isNew =
            isUnfinished
            || service.previousSpec?.withoutMarker.isSameRelease(as: current.spec) == false
        return isNew && [.updating, .paused].contains(service.updateStatus?.state)
    }

    /// Recognizes an automatic rollback after the next update has cleared the service's status.
    private static func restoredBySwarm(_ release: Release, after earlier: ArraySlice<Release>)
        -> Int?
    {
        guard release.author == nil, let attempt = earlier.last, attempt.outcome == .failed,
            attempt.spec.update?.failureAction == .rollback, let restored = earlier.dropLast().last,
            restored.spec.isSameRelease(as: release.spec)
        else { return nil }
        return restored.number
    }

    /// The release that a rollback restores.
    ///
    /// After a rollback, the search starts before the restored release, so that a second rollback
    /// goes further back.
    package var previousGood: Release? {
        let (releases, position) = (releases, releases.position)
        return releases.last {
            $0.number < position && releases.isGood($0) && !$0.spec.isSameRelease(as: current.spec)
        }
    }

    /// The release to return to if a rollout that starts now is aborted.
    ///
    /// One that runs in every slot counts even in its monitor period, because the stack's other
    /// services run with it.
    var stable: Release {
        let runsEverywhere =
            currentHealth.hasRunningTask && currentHealth.runningSlots == currentHealth.slots
        let isStarting = isOpen && !runsEverywhere
        let isUnproven = (isUnfinished || hasNeverRun || isStarting) && current.restores == nil
        guard current.outcome == .failed || isUnproven else { return current }
        return previousGood ?? current
    }

    /// Finds the release that a canary recorded at its start, unless it has turned out to fail.
    func release(_ stable: StableRelease) -> Release? {
        let candidates = releases.filter { $0.spec.task.container.image == stable.image }
        // The numbers change if the record is lost.
        let found =
            candidates.first { $0.number == stable.number }
            ?? candidates.last(where: releases.isGood)
        return found?.outcome == .failed && found?.number != current.number
            ? previousGood ?? found : found
    }

    /// The release before a recent canary that another client has given to every task.
    package func releaseBeforeBypassedCanary(now: Moment) -> Release? {
        guard current.canary == .bypassed, let start = current.startedAt,
            now - start < Self.abortWindow,
            let release = earlier.last(where: { $0.canary == nil && releases.isGood($0) })
        else { return nil }
        return release.spec.isSameRelease(as: current.spec) ? nil : release
    }

    /// The spec that restores a release.
    ///
    /// Settings that changed together with a later release are restored too. Settings that changed
    /// separately, such as a scale, are kept.
    package func spec(restoring target: Release) -> ServiceSpec {
        var spec = current.spec
        for (before, after) in zip(releases, releases.dropFirst()).reversed()
        where before.number >= target.number {
            after.initialSettings?.revert(&spec, to: before.spec.asRollbackTarget(of: spec))
        }
        return spec.withRelease(of: target.spec)
    }

    /// The release as it was first deployed, before rollbacks restored it or its volumes moved.
    package func origin(of release: Release) -> Release {
        earlier.reversed().reduce(release) { origin, candidate in
            let isRepeated =
                candidate.number == origin.number - 1
                && candidate.spec.isSameRelease(as: origin.spec)
            return isRepeated || candidate.number == origin.restores ? candidate : origin
        }
    }

    /// Whether a return to the spec would promote a canary, or replace a working release with one
    /// that never worked.
    func wouldBreak(with spec: ServiceSpec) -> Bool {
        let attempts = releases.filter { $0.spec.isSameRelease(as: spec) }
        guard let last = attempts.last, !attempts.contains(where: \.outcome.isGood) else {
            return false
        }
        return last.canary == .open || (last.outcome == .failed && current.outcome != .failed)
    }

    /// Whether the service works or is stopped, so that a guess can wait for the user's choice.
    func needsNoRepair(_ service: Service, in store: Store, now: Moment) -> Bool {
        if service.spec.mode.replicas == 0 { return true }
        return currentHealth.hasRunningTask
            && ReleaseVerdict(of: service, self, in: store, now: now) != .failing
    }

    /// Whether Swarm may have forgotten a release between two known ones, or whether the first has run.
    func mayLackRelease(between first: Release, and last: Release) -> Bool {
        // A stop removes the tasks, so a release that skep never saw running may never have run.
        if first.outcome == .unknown, first.spec.mode.replicas == 0, !isMeantToExit,
            lastGood(before: first) != nil
        {
            return true
        }
        let end = origin(of: last).number
        return releases.contains {
            $0.followsGap == true && $0.number > first.number && $0.number <= end
        }
    }

    /// When a release was first deployed.
    func start(of release: Release, of service: Service) -> Moment {
        let first = origin(of: release).number
        // If Swarm has removed its tasks, only the start of the next release is known.
        let start = releases.filter { $0.number >= first }.compactMap(\.startedAt).first
        guard first > 1, let start else { return service.meta.createdAt }
        return min(start, service.lastUpdate)
    }

    func release(before release: Release) -> Release? {
        earlier.last { $0.number < release.number }
    }

    package func lastGood(before release: Release) -> Release? {
        let releases = releases
        return releases.last { $0.number < release.number && releases.isGood($0) }
    }

    /// Finds the release of a spec that the service had at that time, as in a stack's history.
    package func release(of spec: ServiceSpec, at time: Moment) -> Release? {
        let matches = releases.filter { $0.spec.isSameRelease(as: spec) }
        // For a release that skep did not record, the start is that of its oldest remaining task.
        return matches.last { ($0.startedAt ?? time) <= time } ?? matches.first { $0.author == nil }
    }

    private func currentOutcome(
        of service: Service,
        _ workload: Workload,
        in store: Store,
        now: Moment
    ) -> ReleaseOutcome {
        if current.isInterrupted == true, service.spec.mode.replicas == 0 {
            return current.outcome == .failed ? .failed : .incomplete
        }
        let health = currentHealth
        let isAlone = !isUnfinished
        let isRollingOut =
            !isAlone || !health.hasRunningTask
            || service.previousSpec?.withoutMarker.isSameRelease(as: current.spec) != true
        if service.updateStatus?.state.isPaused == true, isRollingOut, !workload.exits {
            let worksEverywhere =
                isAlone && SlotStatus.haveRecovered(of: service, in: store, now: now)
            return worksEverywhere ? .succeeded : .failed
        }
        let isSettled = health.isConclusive || service.updateStatus?.state.isActive != true
        if isAlone, isSettled, health.isHealthy { return .succeeded }
        if health.isFailing || current.outcome == .failed { return .failed }
        return isAlone && service.spec.mode.replicas == 0 ? .unknown : .inProgress
    }

    private static func outcome(of release: Release, _ health: ReleaseHealth) -> ReleaseOutcome {
        if health.isFailing { return .failed }
        if release.outcome == .incomplete || release.canary == .open || health.hasMissedSlot {
            return .incomplete
        }
        if health.isHealthy {
            return health.stableSlots * 2 >= health.slots ? .succeeded : .incomplete
        }
        return health.slots == 0 || health.hasRunningTask ? .unknown : .incomplete
    }
}
