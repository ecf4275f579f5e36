import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The last deployment of a stack, if it is not in skep's history.
///
/// Swarm has no deployments. `docker stack deploy` sends one spec after another, the unchanged ones
/// too (docker/cli: cli/command/stack/deploy_composefile.go, `deployServices`). Which updates belong
/// together is therefore a guess, and its undo never removes a service.
struct InferredDeployment {
    /// The latest change of one service.
    private struct Update {
        let entry: StackReleases.Entry
        let time: Moment
        var author: String?
        /// The spec that reverts the change, or `nil` if there is none.
        var earlier: ServiceSpec?
        var keepReason: RollbackScope.KeepReason?

        var name: String { entry.service.name }
    }

    /// The longest time between two updates of one deployment, which includes a registry lookup.
    private static let longestGap = Duration.seconds(10)
    /// An update that precedes the others by less than this may belong to a slow deployment.
    private static let shortestBreak = Duration.seconds(120)

    private let recorded: RecordedDeployments
    /// When the services were updated without any change.
    private let resendTimes: [Moment]
    /// The changes since the last recorded deployment, newest first.
    private var updates: [Update] = []

    private var releases: StackReleases { recorded.releases }

    /// Returns `nil` if the history has the last deployment.
    init?(after recorded: RecordedDeployments) {
        self.recorded = recorded
        resendTimes = recorded.releases.entries.filter(\.wasResent).map(\.lastUpdate)
        let others = releases.entries.compactMap { failedAttempt(of: $0) ?? settingsChange(of: $0) }
        updates = (releases.entries.compactMap(release) + others).sorted { $0.time > $1.time }
        if updates.isEmpty { return nil }
    }

    private func isAfterHistory(_ time: Moment) -> Bool {
        recorded.effective.last.map { time > releases.time(of: $0.record) } ?? true
    }

    private func release(of entry: StackReleases.Entry) -> Update? {
        let (history, name) = (entry.history, entry.service.name)
        let origin = history.origin(of: history.current)
        var time = entry.start(of: origin)
        let last = recorded.effective.last
        if let last, releases.matches(history.current.spec, last.specs[name], of: last.record) {
            return nil
        }
        // An undo leaves the releases of jobs in place.
        let isLeftOver = recorded.undone.contains {
            time <= releases.time(of: $0.record)
                && releases.matches(history.current.spec, $0.deltas[name]?.after, of: $0.record)
                && !releases.matches(history.current.spec, $0.deltas[name]?.before, of: $0.record)
        }
        if isLeftOver { return nil }
        if !isAfterHistory(time) {
            guard last?.specs[name] != nil, history.current.restores == nil else { return nil }
            // Swarm has removed the tasks that showed when the release began.
            time = min(history.current.startedAt ?? entry.lastUpdate, entry.lastUpdate)
        }
        var update = Update(entry: entry, time: time, author: origin.author)
        let good = history.lastGood(before: origin)
        update.earlier = good.map(history.spec(restoring:))
        // A service that was created again can have had other releases since the record.
        if !isAfterHistory(entry.service.meta.createdAt),
            let forgotten = recorded.lastGoodSpec(
                of: name,
                among: recorded.effective[...],
                since: good.map(entry.start)
            )
        {
            update.earlier = history.current.spec.withRelease(of: forgotten)
        }
        if update.earlier == nil {
            update.keepReason = origin.number == 1 ? .addedByOtherClient : .noGoodRelease
        }
        return update
    }

    /// A release that Swarm has rolled back still shows when the last deployment was.
    private func failedAttempt(of entry: StackReleases.Entry) -> Update? {
        guard entry.service.isRolledBackBySwarm else { return nil }
        let attempt = entry.history.releases.dropLast().last { $0.outcome == .failed }
        guard isAfterHistory(entry.lastUpdate) else { return nil }
        if let attempt, let last = recorded.effective.last,
            releases.matches(attempt.spec, last.specs[attempt.spec.name], of: last.record)
        {
            return nil
        }
        return Update(
            entry: entry,
            time: entry.lastUpdate,
            author: attempt?.author,
            earlier: entry.service.userSpec
        )
    }

    /// Other labels or update settings count if they arrived together with the rest of the stack.
    private func settingsChange(of entry: StackReleases.Entry) -> Update? {
        let (spec, time) = (entry.service.spec, entry.lastUpdate)
        guard var earlier = entry.service.previousSpec, earlier != spec, earlier.task == spec.task,
            earlier.endpoint == spec.endpoint, earlier.marker == nil, spec.marker == nil,
            isAfterHistory(time),
            resendTimes.contains(where: { max($0 - time, time - $0) <= Self.longestGap })
        else { return nil }
        // Scaling right after a deployment looks the same, so the count stays.
        earlier.mode = spec.mode
        return Update(entry: entry, time: time, earlier: earlier)
    }

    func plan() throws(StackRollbackRequest.Rejection) -> StackRollbackPlan {
        let newest = updates[0]
        let related = updates.filter { mayBelong($0, to: newest) }
        var start = newest.time
        for time in (related.map(\.time) + resendTimes).sorted(by: >)
        where start - time <= Self.longestGap {
            start = min(start, time)
        }
        // Of two changes of one service, the older one has the spec to return to.
        let members = Dictionary(related.filter { $0.time >= start }.map { ($0.name, $0) }) {
            $1.earlier == nil ? $0 : $1
        }
        var scope = recorded.emptyScope
        for (name, update) in members.sorted(by: { $0.key < $1.key }) {
            scope.kept[name] = update.keepReason
            if let earlier = update.earlier {
                scope.baselines.append(
                    ServiceBaseline(returning: update.entry.service, to: earlier)
                )
            }
        }
        let plan = StackRollbackPlan(scope, .unrecorded, in: recorded.snapshot)
        if plan.steps.changes.isEmpty {
            throw rejection("its last deployment has left nothing that skep can restore", plan)
        }
        // If the start of a restored release is no longer known, any other release may be the newer one.
        let hasUnknownTime = plan.steps.releases.compactMap { releases[$0.name]?.history }.contains
        {
            let origin = $0.origin(of: $0.current)
            return origin.restores != nil || origin.startedAt == nil && $0.current.restores != nil
        }
        let revertible = updates.filter { $0.earlier != nil }.map(\.name).uniqued()
        if hasUnknownTime, revertible.count > 1 {
            throw rejection(
                "it is unclear whether its last deployment includes \(Amount.list(revertible))",
                plan
            )
        }
        // Asking would leave a service down whose own rollback has no release to return to.
        let retried = members.values.filter { $0.entry.history.previousGood != nil }
            .compactMap(\.entry.startBeforeRetriedFailure)
        let doubtful = related.filter { update in
            let isRecent = start - update.time < Self.shortestBreak
            let mayBeFirstAttempt = retried.contains { update.time - $0 > Self.longestGap }
            return update.earlier != nil && (isRecent || mayBeFirstAttempt)
        }.map(\.name)
        // The user probably means the service that fails.
        let failing = releases.entries.filter {
            $0.history.current.outcome == .failed
                && ($0.history.previousGood != nil || $0.lastUpdate - newest.time > Self.longestGap)
        }
        let others = (doubtful + failing.map(\.service.name)).filter { members[$0] == nil }
            .uniqued()
        guard others.isEmpty else {
            throw rejection(
                "it is unclear whether its last deployment includes \(Amount.list(others))",
                plan
            )
        }
        return plan
    }

    private func mayBelong(_ update: Update, to newest: Update) -> Bool {
        // The deployment that released one service sent the other one without a change.
        let isKnownUnchanged = update.entry.wasResent && newest.entry.wasJustReleased
        return update.author == newest.author && !isKnownUnchanged
    }

    private func rejection(_ reason: LocalizedText, _ plan: StackRollbackPlan)
        -> StackRollbackRequest.Rejection
    {
        let snapshot = recorded.snapshot
        let selected = Set(plan.steps.releases.map(\.name))
        let choices = releases.entries.compactMap { entry -> RollbackChoice? in
            let service = entry.service
            guard let good = entry.history.previousGood,
                !Workload(of: service, in: snapshot.store, now: snapshot.now).exits
            else { return nil }
            let fields = SpecDifference.between(service.userSpec, good.spec).filter {
                $0.effect != .none
            }.map(\.field)
            let images = [service.userSpec, good.spec].map {
                ImageMessages.short($0.task.container.image)
            }
            return RollbackChoice(
                service: service.id,
                name: service.name,
                summary: images[0] == images[1]
                    ? Amount.list(fields) : images.joined(separator: " → "),
                releasedAt: entry.start(of: entry.history.current),
                isSelected: selected.contains(service.name)
            )
        }
        guard !choices.isEmpty else {
            return .impossible("its services have no earlier good release")
        }
        return .unclear(reason, choices: choices.sorted { $0.releasedAt > $1.releasedAt })
    }
}

extension StackReleases.Entry {
    /// Whether the last update changed nothing.
    fileprivate var wasResent: Bool { service.previousSpec == service.spec }

    /// Whether the last update brought a new release.
    fileprivate var wasJustReleased: Bool {
        history.current.restores == nil
            && service.previousSpec?.withoutMarker.isSameRelease(as: service.userSpec) == false
    }

    /// When the release before a failing one began, if Swarm no longer shows when that one did.
    ///
    /// A crash loop removes the first tasks, and a retry or a scale overwrites the update's time.
    fileprivate var startBeforeRetriedFailure: Moment? {
        let current = history.current
        guard current.outcome == .failed, current.author == nil, !wasJustReleased else {
            return nil
        }
        return history.releases.dropLast().compactMap(\.startedAt).last ?? service.meta.createdAt
    }
}
