import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Another client's entry: the newest difference between a stack and its last entry in effect.
///
/// Swarm has no deployments. `docker stack deploy` sends one spec after another, the unchanged ones
/// too (docker/cli: cli/command/stack/deploy_composefile.go, `deployServices`). Which updates belong
/// together is therefore a guess.
struct UnrecordedDeployment {
    /// One change of one service.
    private struct Update {
        let service: Service
        var change: ServiceChange
        var time: Moment
        var author: String?
        var hasFailed = false
        /// The earliest time at which the update can have begun, if Swarm no longer shows when it did.
        var earliestTime: Moment?

        var isRevertible: Bool { change.lastGood != nil }
    }

    /// The longest time between two updates of one deployment, which includes a registry lookup.
    private static let longestGap = Duration.seconds(10)
    /// An update that precedes the others by less than this may belong to a slow deployment.
    private static let shortestBreak = Duration.seconds(120)

    private(set) var changes: [ServiceChange] = []
    private(set) var hasFailed = false
    /// An update up to this time can still be part of the deployment.
    private(set) var latestEnd = Moment.zero
    /// The other services that may be part of the deployment.
    private(set) var possibleMembers: [String] = []

    private let log: StackLog
    private let last: StackEntry?
    /// Whether this is the stack's latest change, which Swarm's previous specs still describe.
    private let isLatest: Bool
    private let rewritten: Set<ServiceID>
    /// When the services were updated without any change.
    private var resendTimes: [Moment] = []

    /// Returns `nil` if `last` explains the state.
    init?(in state: StackState, after last: StackEntry?, of log: StackLog) {
        self.log = log
        self.last = last
        isLatest = state.changed.isEmpty
        rewritten = log.store.servicesRewrittenByElection
        let rollingBack = isLatest ? Set(log.servicesRollingBack.map(\.id)) : []
        var updates = log.services.compactMap {
            rollingBack.contains($0.id) ? revertedRelease(of: $0) : release(of: $0, in: state)
        }
        if isLatest {
            resendTimes = log.services.filter { $0.wasResent && !rewritten.contains($0.id) }.map(
                \.lastUpdate
            )
            updates += log.services.compactMap { failedAttempt(of: $0) ?? settingsChange(of: $0) }
        }
        updates.sort { $0.time > $1.time }
        guard let newest = updates.first else { return nil }
        latestEnd = newest.time + Self.longestGap
        chooseMembers(among: updates, newest: newest)
    }

    // MARK: - The updates

    private func release(of service: Service, in state: StackState) -> Update? {
        guard let history = log.histories[service.name],
            let release = state.release(of: service.name, in: history)
        else { return nil }
        let recorded = last?.specs?[service.name]
        if recorded?.isSameRelease(as: release.spec) == true,
            !isRepeatedFailure(release, in: history)
        {
            return nil
        }

        let origin = history.origin(of: release)
        var time = history.start(of: origin, of: service)
        if isLeftOver(release, since: time) { return nil }
        let isHistoryLost =
            origin.number == 1 && recorded != nil && last?.isOlder(than: service) == false
        if let last, time <= last.createdAt || isHistoryLost {
            guard let recorded, release == history.current else { return nil }
            let mayFollowEntry =
                origin.startedAt == nil && history.release(of: recorded, at: last.createdAt) == nil
            guard release.restores == nil || mayFollowEntry else { return nil }
            // Swarm has removed the tasks that showed when the release began.
            time = service.lastUpdate
        }

        let change = change(to: origin, of: service, history)
        var update = Update(service: service, change: change, time: time, author: origin.author)
        update.hasFailed = !origin.outcome.isGood && change.before != nil
        let isCrashLoop = origin.outcome == .failed && origin.isStartLost == true
        let isRestored =
            origin.restores != nil || (origin.startedAt == nil && release.restores != nil)
        // Asking would leave a service down whose own rollback has no release to return to.
        if isCrashLoop || isRestored, history.previousGood != nil {
            let earlier = history.releases.filter { $0.number < origin.number }
            update.earliestTime = earlier.compactMap(\.startedAt).last ?? service.meta.createdAt
        }
        return update
    }

    /// Whether another client has replaced the last entry's failed release, and then sent it again.
    private func isRepeatedFailure(_ release: Release, in history: ReleaseHistory) -> Bool {
        guard let last, let start = release.startedAt, release.isStartLost != true else {
            return false
        }
        let hasFailedBefore = history.releases.contains {
            $0.outcome == .failed && $0.spec.isSameRelease(as: release.spec)
        }
        let isFailure =
            release.outcome == .inProgress
            ? hasFailedBefore : release.outcome == .failed && release.author == nil
        return isFailure && release.number > 1 && start - last.createdAt > Self.longestGap
    }

    /// Whether an undo has left the release in place, as it does for a job.
    private func isLeftOver(_ release: Release, since time: Moment) -> Bool {
        log.abandoned.contains { entry in
            if let next = log.entries.first(where: { $0.number > entry.number }),
                time > next.createdAt
            {
                return false
            }
            let change = entry.changes.first { $0.name == release.spec.name }
            if let sent = change?.release, release.number < sent { return false }
            return change?.isRelease == true
                && change?.sent?.isSameRelease(as: release.spec) == true
        }
    }

    private func change(to release: Release, of service: Service, _ history: ReleaseHistory)
        -> ServiceChange
    {
        let replaced = history.release(before: release)
        var sent = (replaced ?? release).spec.withRelease(of: release.spec)
        release.initialSettings?.apply(to: &sent)
        var change = ServiceChange(service.name, from: replaced?.spec, to: sent)
        change.release = release.number
        change.isUncertain = release.followsGap == true
        if let replaced { change.findLastGood(upTo: replaced, in: history) }

        guard let last, let recorded = last.specs?[service.name] else { return change }
        if last.isOlder(than: service) {
            if replaced == nil { change.noteRecreation(after: last) }
            return change
        }
        // The entry can have a release that has left the service's own history.
        let isKnown =
            last.changes.first { $0.name == service.name }.map { $0.release != nil }
            ?? history.releases.contains { $0.spec.isSameRelease(as: recorded) }
        if replaced == nil || (!isKnown && !follows(last, replaced, before: release)) {
            let wasGood = log.inEffect.contains { entry in
                entry.outcome.isGood
                    && entry.specs?[service.name]?.isSameRelease(as: recorded) == true
            }
            change.before = (change.before ?? sent).withRelease(of: recorded)
            change.lastGood = wasGood ? recorded : nil
            change.isUncertain = true
        }
        return change
    }

    /// Whether a release began after an entry, judging by the next release if its own start is lost.
    private func follows(_ entry: StackEntry, _ release: Release?, before next: Release) -> Bool {
        if let start = release?.startedAt { return start > entry.createdAt }
        if let end = next.startedAt, end <= entry.createdAt { return false }
        return release?.number == 1 || release?.followsGap == true
    }

    /// A release that Swarm has rolled back still shows when the last deployment was.
    private func failedAttempt(of service: Service) -> Update? {
        guard service.isRolledBackBySwarm, isAfterLog(service.lastUpdate) else { return nil }
        let attempt = log.histories[service.name]?.releases.dropLast().last {
            $0.outcome == .failed
        }
        if let attempt, last?.specs?[service.name]?.isSameRelease(as: attempt.spec) == true {
            return nil
        }
        let change = ServiceChange(service.name, from: service.userSpec, to: service.userSpec)
        return Update(
            service: service,
            change: change,
            time: service.lastUpdate,
            author: attempt?.author
        )
    }

    /// While a service rolls back, its part of the last deployment is the release that it leaves.
    private func revertedRelease(of service: Service) -> Update? {
        guard let history = log.histories[service.name],
            let release = history.release(before: history.current),
            last?.specs?[service.name]?.isSameRelease(as: release.spec) != true
        else { return nil }
        let time = history.start(of: release, of: service)
        guard isAfterLog(time) else { return nil }
        let change = ServiceChange(service.name, from: service.userSpec, to: service.userSpec)
        return Update(service: service, change: change, time: time, author: release.author)
    }

    /// Other labels or update settings count if they arrived together with the rest of the stack.
    private func settingsChange(of service: Service) -> Update? {
        let spec = service.spec
        guard var earlier = service.comparablePreviousSpec, earlier != spec,
            earlier.task == spec.task,
            earlier.endpoint == spec.endpoint, earlier.marker == nil, spec.marker == nil,
            isAfterLog(service.lastUpdate),
            log.entries.last?.specs?[service.name]?.isSameSpec(as: spec) != true
        else { return nil }
        // Scaling right after a deployment looks the same, so the count stays.
        earlier.mode = spec.mode
        let change = ServiceChange(service.name, from: earlier, to: spec)
        var update = Update(service: service, change: change, time: service.lastUpdate)
        guard rewritten.contains(service.id) else {
            let isWithOthers = resendTimes.contains {
                max($0 - update.time, update.time - $0) <= Self.longestGap
            }
            return isWithOthers ? update : nil
        }
        // The time is lost. A later deployment would have overwritten every previous spec.
        let mayBeDeployment =
            log.services.contains(where: \.wasResent)
            && log.services.allSatisfy { $0.comparablePreviousSpec?.task == $0.spec.task }
        guard mayBeDeployment else { return nil }
        update.change = ServiceChange(service.name, from: spec, to: spec)
        return update
    }

    private func isAfterLog(_ time: Moment) -> Bool {
        log.entries.last.map { time > $0.createdAt } ?? true
    }

    // MARK: - The members

    private mutating func chooseMembers(among updates: [Update], newest: Update) {
        let related = updates.filter { mayBelong($0, to: newest) }
        var start = newest.time
        for time in (related.map(\.time) + resendTimes).sorted(by: >)
        where start - time <= Self.longestGap {
            start = min(start, time)
        }
        // A crash loop hides its start, and an undo reverts consecutive failures together anyway.
        let members = related.filter {
            $0.time >= start || (!isLatest && newest.hasFailed && $0.hasFailed)
        }
        changes = members.map(\.change)
        hasFailed = members.contains(where: \.hasFailed) || hasAutomaticRollback(since: start)

        let earliest = members.compactMap(\.earliestTime).min() ?? start
        let doubtful = related.filter { update in
            let isRecent = isLatest && start - update.time < Self.shortestBreak
            return update.isRevertible && (isRecent || update.time - earliest > Self.longestGap)
        }
        let candidates =
            doubtful.map(\.service) + (isLatest ? failingServices(after: newest.time) : [])
        let names = Set(changes.map(\.name))
        possibleMembers = candidates.map(\.name).filter { !names.contains($0) }.uniqued()
    }

    /// A release that Swarm has rolled back leaves no difference, but its deployment has failed.
    private func hasAutomaticRollback(since start: Moment) -> Bool {
        log.histories.values.flatMap(\.releases).contains { release in
            guard release.outcome == .failed, release.spec.update?.failureAction == .rollback,
                release.author == nil, let time = release.startedAt
            else { return false }
            return start - time <= Self.longestGap && time <= latestEnd
        }
    }

    /// The user probably means a service that fails.
    private func failingServices(after time: Moment) -> [Service] {
        log.services.filter { service in
            guard let history = log.histories[service.name], log.isFailing(service) else {
                return false
            }
            return history.previousGood != nil || service.lastUpdate - time > Self.longestGap
        }
    }

    private func mayBelong(_ update: Update, to newest: Update) -> Bool {
        guard update.author == newest.author else { return false }
        guard isLatest, update.service.wasResent else { return true }
        // The deployment that released one service sent the other one without a change.
        let service = newest.service
        let isRollback = log.histories[service.name]?.current.restores != nil
        return isRollback
            || service.previousSpec?.withoutMarker.isSameRelease(as: service.userSpec) != false
    }
}

extension Service {
    /// Whether the last update changed nothing.
    fileprivate var wasResent: Bool { comparablePreviousSpec == spec }

    /// docker replaces the platforms that skep has sent, even if the image is the same.
    fileprivate var comparablePreviousSpec: ServiceSpec? {
        var previous = previousSpec
        previous?.task.placement.platforms = spec.task.placement.platforms
        return previous
    }
}
