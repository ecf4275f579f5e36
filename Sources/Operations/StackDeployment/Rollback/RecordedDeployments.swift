import Basics
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// Plans the undo of the last deployment in a stack's history, and of the failed ones just before it.
struct RecordedDeployments {
    struct Deployment {
        let record: StackRecord
        let specs: [String: ServiceSpec]
        var deltas: [String: ServiceDelta] = [:]

        var createsStack: Bool {
            specs.count == deltas.count && deltas.values.allSatisfy { $0.before == nil }
        }
    }

    /// The stack's services by name, as the undo leaves them.
    private typealias State = [String: ServiceSpec]

    let stack: String
    let snapshot: ClusterSnapshot
    let releases: StackReleases
    /// The deployments that changed something and are still in effect, oldest first.
    private(set) var effective: [Deployment] = []
    private(set) var undone: [Deployment] = []
    private let records: [StackRecord]

    init(of stack: String, in snapshot: ClusterSnapshot) {
        let history = StackHistory(of: stack, in: snapshot.store)
        self.stack = stack
        self.snapshot = snapshot
        releases = history.releases(in: snapshot.store, now: snapshot.now)
        records = history.evaluated(with: releases)
        let position = records.position
        for (index, record) in records.enumerated() where record.restores == nil {
            var deployment = Deployment(record: record, specs: record.specsByName)
            for delta in record.deltas ?? derivedDeltas(of: record, after: records[..<index].last) {
                deployment.deltas[delta.name] = delta
            }
            if record.number != position, records.isRolledBack(record) {
                undone.append(deployment)
            } else if !deployment.deltas.isEmpty || record.services == nil {
                effective.append(deployment)
            }
        }
    }

    /// A scope without services that knows the earlier names of all networks.
    var emptyScope: RollbackScope {
        var scope = RollbackScope(stack: stack)
        for names in records.map(\.networks) + releases.entries.map(\.history.networks) {
            scope.networks.merge(names) { $1 }
        }
        return scope
    }

    /// Release 0.2.0 does not store the specs before a deployment, but names the changed services.
    private func derivedDeltas(of record: StackRecord, after previous: StackRecord?)
        -> [ServiceDelta]
    {
        let (earlier, later) = (previous?.specsByName ?? [:], record.specsByName)
        return Set(earlier.keys).union(later.keys).filter(record.mayHaveChanged).compactMap {
            name in
            guard let after = later[name], !record.hasCreated(name) else {
                return ServiceDelta(
                    before: later[name] == nil ? earlier[name] : nil,
                    after: later[name]
                )
            }
            guard earlier[name]?.isSameRelease(as: after) != true,
                let own = releases.release(of: after, in: record),
                let before = releases[name]?.history.releases.last(where: { $0.number < own.number }
                )
            else { return earlier[name].flatMap { ServiceDelta(before: $0, after: after) } }
            return ServiceDelta(
                before: (earlier[name] ?? before.spec).withRelease(of: before.spec),
                after: after
            )
        }
    }

    func plan() throws(StackRollbackRequest.Rejection) -> StackRollbackPlan {
        let noTarget = StackRollbackRequest.Rejection.impossible(
            "it has no earlier good deployment. Run skep rollout history \(stack), and choose one with --to."
        )
        var remaining = effective[...]
        guard var oldest = remaining.popLast() else { throw noTarget }
        let last = oldest.record
        guard last.services != nil else { throw .specsNotSaved(last) }
        let live = State(releases.entries.map { ($0.service.name, $0.service.userSpec) }) { $1 }
        var state = undo(oldest, in: live, after: remaining.last)
        var changed = Set(oldest.deltas.keys)
        if remaining.isEmpty, oldest.createsStack { throw noTarget }
        // A release by anyone in between shows that the team has built on a failed deployment.
        while let failed = remaining.last, hasFailed(failed),
            follows(state, from: failed, until: oldest)
        {
            if remaining.count == 1, failed.createsStack { break }
            state = undo(failed, in: state, after: remaining.dropLast().last)
            changed.formUnion(failed.deltas.keys)
            oldest = remaining.removeLast()
        }
        if let good = remaining.last,
            !records.contains(where: { $0.number == good.record.number + 1 })
        {
            // The records of the first failures are gone, but their releases have an author.
            for (name, spec) in state
            where releases.release(of: spec, in: oldest.record)?.author != nil {
                state[name] = spec.withRelease(of: good.specs[name] ?? spec)
                changed.insert(name)
            }
        }
        guard !state.isEmpty else { throw noTarget }
        var scope = emptyScope
        for name in changed.sorted() {
            guard let entry = releases[name] else {
                if let spec = state[name] { scope.recreated.append(spec) }
                continue
            }
            if let spec = state[name] {
                state[name] = goodSpec(spec, of: entry, before: oldest, among: remaining)
                if state[name] == nil {
                    scope.kept[name] = .noGoodRelease
                    continue
                }
            }
            scope.baselines.append(ServiceBaseline(returning: entry.service, to: state[name]))
        }
        var kind = StackRollbackPlan.Kind.undoing(oldest.record)
        if let good = remaining.last,
            state.allSatisfy({ releases.matches($1, good.specs[$0], of: good.record) })
        {
            kind = .restoring(good.record)
        }
        let plan = StackRollbackPlan(scope, kind, in: snapshot)
        guard plan.steps.changes.isEmpty else { return plan }
        if !scope.kept.isEmpty { throw noTarget }
        throw .impossible(
            "deployment \(last.number) has left nothing to restore, because it is already rolled back or changed only jobs. To go further back, run skep rollout history \(stack), and choose a deployment with --to."
        )
    }

    /// Reverts each change of a deployment that no client has changed again.
    private func undo(_ deployment: Deployment, in later: State, after previous: Deployment?)
        -> State
    {
        var state = later
        for (name, delta) in deployment.deltas {
            guard let after = delta.after else {
                state[name] = later[name] ?? delta.before
                continue
            }
            guard let spec = later[name].map(delta.revertingSettings) else { continue }
            state[name] = spec
            guard releases.matches(spec, after, of: deployment.record) else { continue }
            // A service that someone had removed by hand is not new to the stack.
            if let before = delta.before ?? previous?.specs[name] {
                state[name] = spec.withRelease(of: before)
            } else if releases[name] == nil || !releases.wasRemoved(name, since: deployment.record)
            {
                state[name] = nil
            }
        }
        return state
    }

    /// Whether a release that the deployment began did not succeed.
    ///
    /// A service that was already failing does not count.
    private func hasFailed(_ deployment: Deployment) -> Bool {
        guard !deployment.record.outcome.isGood else { return false }
        return deployment.deltas.values.contains { delta in
            guard let after = delta.after, delta.before?.hasRelease(of: after) != true else {
                return false
            }
            return releases.release(of: after, in: deployment.record)?.outcome.isGood != true
        }
    }

    /// Whether no service got a new release between two deployments, even one that was undone.
    private func follows(_ state: State, from first: Deployment, until next: Deployment) -> Bool {
        let start = releases.time(of: first.record)
        let hasUndoneRelease = releases.entries.contains { entry in
            entry.history.releases.contains { release in
                release.outcome == .succeeded && entry.start(of: release) > start
                    && entry.start(of: release) < releases.time(of: next.record)
                    && ![first, next].contains {
                        releases.matches(release.spec, $0.specs[release.spec.name], of: $0.record)
                    }
            }
        }
        if hasUndoneRelease { return false }
        return state.allSatisfy { name, spec in
            if releases.matches(spec, first.specs[name], of: first.record) { return true }
            guard let entry = releases[name],
                let release = releases.release(of: spec, in: next.record)
            else { return false }
            return entry.start(of: release) <= start
        }
    }

    /// Returns a spec with the last good release up to its own, or `nil` if there is none.
    private func goodSpec(
        _ spec: ServiceSpec,
        of entry: StackReleases.Entry,
        before undone: Deployment,
        among earlier: ArraySlice<Deployment>
    ) -> ServiceSpec? {
        let history = entry.history
        if releases.matches(history.current.spec, spec, of: undone.record) { return spec }
        if let release = releases.release(of: spec, in: undone.record) {
            if history.releases.isGood(release) { return spec }
            if let good = history.lastGood(before: release) {
                return spec.withRelease(of: good.spec)
            }
            // There is nothing better than a first release that had no time to start.
            if release.number == 1, release.outcome != .failed { return spec }
        } else if !earlier.contains(where: {
            releases.matches(spec, $0.specs[spec.name], of: $0.record)
        }) {
            return spec
        }
        return lastGoodSpec(of: spec.name, among: earlier).map(spec.withRelease)
    }

    /// Finds a good release that is no longer in the service's own history.
    ///
    /// `start` is when a known good release began, which makes any earlier deployment irrelevant.
    func lastGoodSpec(
        of name: String,
        among deployments: ArraySlice<Deployment>,
        since start: Moment? = nil
    ) -> ServiceSpec? {
        let good = deployments.last(where: \.record.outcome.isGood)
        guard let good, let spec = good.specs[name] else { return nil }
        if let start, start > releases.time(of: good.record) { return nil }
        if let known = releases.release(of: spec, in: good.record) {
            // A release that had ended before the deployment is an earlier attempt with its spec.
            let end = releases[name]?.history.releases.first { $0.number > known.number }?.startedAt
            guard let end, end < releases.time(of: good.record) else { return nil }
        }
        guard releases.wasRemoved(name, since: good.record) else { return spec }
        // The lost history may have undone that release, so it only replaces one that fails.
        guard let entry = releases[name], entry.history.current.outcome == .failed,
            good.record.outcome == .succeeded,
            !hasUnrecordedRelease(after: good, before: entry.service.meta.createdAt)
        else { return nil }
        return spec
    }

    /// Whether the stack was released without a record, possibly with a service that is now lost.
    private func hasUnrecordedRelease(after deployment: Deployment, before end: Moment) -> Bool {
        let (start, recorded) = (releases.time(of: deployment.record), effective + undone)
        return releases.entries.contains { entry in
            entry.history.releases.contains { release in
                entry.start(of: release) > start && entry.start(of: release) < end
                    && !recorded.contains {
                        releases.matches(release.spec, $0.specs[release.spec.name], of: $0.record)
                    }
            }
        }
    }
}
