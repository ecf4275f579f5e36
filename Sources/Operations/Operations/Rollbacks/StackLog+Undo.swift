import Basics
import Localization
import SwarmModel
import SwarmStore

// The only code that chooses what a stack returns to.
extension StackLog {
    typealias Rejection = StackRollbackRequest.Rejection

    /// The entries that an undo has reverted so far, and the state that they leave.
    private struct Undo {
        var state: StackState
        var remaining: [StackEntry]
        var destination = StackRollback.Destination.beforeOtherClient
        var restores: Int
        /// Another client's entry is a guess, and a guess never removes a service.
        var removesServices = true

        mutating func revertLastEntry() {
            guard let entry = remaining.popLast() else { return }
            state.revert(entry.changes)
            destination = .beforeDeployment(entry.number)
            restores = entry.number - 1
        }
    }

    /// Reverts the entries that a target selects, and returns each service to its last good release.
    func undo(_ target: StackRollbackRequest.Target) throws(Rejection) -> StackRollback {
        var undo = Undo(state: StackState(of: services), remaining: inEffect, restores: lastNumber)
        let unfinished = UnfinishedDeployment(of: stack, in: store, now: now)
        switch target {
        case .deployment(let number):
            let entry = try entry(number)
            undo.state.revert(changes(since: entry))
            undo.destination = .deployment(number, at: entry.moment)
            undo.restores = number
            return try rollback(after: undo)
        case .beforeUnfinished:
            if let unfinished { return abort(unfinished.record.progress, unfinished.scope) }
            guard inEffect.last?.isPartial == true else {
                throw .impossible("it has no unfinished deployment")
            }
            undo.revertLastEntry()
            return try rollback(after: undo)
        case .previous:
            if let unfinished, unfinished.record.isRunningUndo(at: now) {
                var rollback = join
                rollback.scope = unfinished.scope
                return rollback
            }
            guard let unfinished, unfinished.released.isEmpty else {
                if let join = try joinOfLastUndo() { return join }
                try revertNewestEntry(&undo)
                if isRolledBack(to: undo.state) { return try joinOfRollback(to: undo.restores) }
                try revertFailedEntries(&undo)
                return try lastGoodState(after: undo)
            }
            return try rollback(of: unfinished, &undo)
        }
    }

    /// Reverts the waves that a deployment has started, whose last good specs are in its lock.
    func abort(_ progress: DeploymentRecord.Progress, _ scope: RollbackScope) -> StackRollback {
        let first = entries.first { $0.number == progress.firstEntry }
        return StackRollback(
            scope: scope,
            destination: .beforeUnfinished(
                OperationOwner(author: progress.author, startedAt: progress.startedAt)
            ),
            restores: first.map { $0.number - 1 } ?? lastNumber,
            isAbort: true
        )
    }

    // MARK: - Selecting the entries

    private func revertNewestEntry(_ undo: inout Undo) throws(Rejection) {
        if let other = UnrecordedDeployment(in: undo.state, after: inEffect.last, of: self) {
            undo.removesServices = false
            try revert(other, &undo)
            let isRollingBack = servicesRollingBack.contains {
                undo.state.changed.contains($0.name)
            }
            guard
                isRollingBack
                    || other.changes.contains(where: {
                        !$0.isEmpty && ($0.before ?? $0.lastGood) != nil
                    })
            else {
                throw question("its last deployment has left nothing that skep can restore", undo)
            }
        } else {
            guard let last = inEffect.last else { throw noEarlierDeployment }
            _ = try specs(of: last)
            undo.revertLastEntry()
        }
    }

    private func revertFailedEntries(_ undo: inout Undo) throws(Rejection) {
        // Each round goes back by at least one entry or release, of which there are few.
        for _ in 0..<(Self.length + ReleaseRecord.maximumReleases) {
            let entry = undo.remaining.last
            if let other = UnrecordedDeployment(in: undo.state, after: entry, of: self) {
                guard other.hasFailed else { return try requireGoodState(after: other, undo) }
                try revert(other, &undo)
            } else if let entry,
                hasFailed(entry) || !servicesFailing(at: entry.createdAt, in: undo.state).isEmpty
            {
                // The first deployment of a stack is better than no stack.
                if entry.specsBefore.isEmpty, !entry.isPartial || !undo.removesServices { return }
                undo.revertLastEntry()
            } else {
                return
            }
        }
    }

    /// A crash loop erases its own history, so another client can have repaired it in between.
    private func requireGoodState(after other: UnrecordedDeployment, _ undo: Undo) throws(Rejection)
    {
        let failing = servicesFailing(at: other.latestEnd, in: undo.state)
        guard !failing.isEmpty else { return }
        throw question(
            "Swarm may have forgotten the last good release of \(Amount.list(failing))",
            undo
        )
    }

    /// The services that had a failed release at that time, which the undo replaces with a good one.
    ///
    /// What was deployed then has never run together with that good release.
    private func servicesFailing(at time: Moment, in state: StackState) -> [String] {
        let failing = services.filter { service in
            guard let good = state.reverted[service.name]?.lastGood,
                let history = histories[service.name],
                let release = state.release(of: service.name, in: history),
                let start = release.startedAt, start < time
            else { return false }
            return release.outcome == .failed && !release.spec.isSameRelease(as: good)
                && !Workload(of: service, in: store, now: now).exits
        }
        return failing.map(\.name)
    }

    private func revert(_ other: UnrecordedDeployment, _ undo: inout Undo) throws(Rejection) {
        undo.state.revert(other.changes)
        guard other.possibleMembers.isEmpty else {
            throw question(
                "it is unclear whether its last deployment includes \(Amount.list(other.possibleMembers))",
                undo
            )
        }
    }

    /// Applies the rule to a deployment that still has the stack's lock.
    private func rollback(of unfinished: UnfinishedDeployment, _ undo: inout Undo) throws(Rejection)
        -> StackRollback
    {
        guard !unfinished.removesWorkingStack else {
            throw .impossible(
                "it has no earlier release, and its services work. Deploy it again to finish its first deployment."
            )
        }
        let progress = unfinished.record.progress
        let abort = abort(progress, unfinished.scope)
        // Only the lock has the changes of an earlier release's deployment, or of an interrupted undo.
        guard progress.isUndoing != true, inEffect.contains(where: { $0.number > abort.restores })
        else { return abort }
        while let entry = undo.remaining.last, entry.number > abort.restores {
            undo.revertLastEntry()
        }
        try revertFailedEntries(&undo)
        if undo.state.specs.isEmpty { return abort }

        var rollback = try lastGoodState(after: undo)
        rollback.destination = abort.destination
        rollback.scope.baselines.removeAll { progress.jobs.contains($0.name) }
        for job in progress.jobs { rollback.scope.kept[job] = .job }
        rollback.scope.includeCanaries(in: store, now: now)
        return rollback
    }

    private func entry(_ number: Int) throws(Rejection) -> StackEntry {
        guard let entry = entries.first(where: { $0.number == number }) else {
            let known = entries.map { "\($0.number)" }.joined(separator: ", ")
            throw .impossible(
                "deployment \(number) is not in its history (available: \(known.isEmpty ? "none" : known))"
            )
        }
        // A first deployment that the engine rejected has no services.
        if try specs(of: entry).isEmpty { throw noEarlierDeployment }
        return entry
    }

    private func specs(of entry: StackEntry) throws(Rejection) -> [String: ServiceSpec] {
        guard let specs = entry.specs else {
            throw .impossible(
                "the service specs of deployment \(entry.number) were not saved. Deploy the files again."
            )
        }
        return specs
    }

    private func changes(since entry: StackEntry) -> [ServiceChange] {
        let removed = entry.services.filter { histories[$0.name] == nil }
        return services.map { ServiceChange($0.name, from: entry.specs?[$0.name], to: $0.userSpec) }
            + removed.map { ServiceChange($0.name, from: $0, to: nil) }
    }

    // MARK: - The result

    /// Adds the checks that apply when skep, and not the user, has chosen the state.
    private func lastGoodState(after undo: Undo) throws(Rejection) -> StackRollback {
        var rollback = try rollback(after: undo)
        let removed = rollback.scope.baselines.count { $0.spec == nil }
        if removed == services.count, rollback.scope.recreated.isEmpty { throw noEarlierDeployment }

        var result = undo.state.specs
        for baseline in rollback.scope.baselines { result[baseline.name] = baseline.spec }
        if let good = undo.remaining.last,
            result.allSatisfy({ name, spec in good.specs?[name]?.isSameRelease(as: spec) == true })
        {
            rollback.destination = .deployment(good.number, at: good.moment)
            rollback.restores = good.number
        }

        try requireOneStep(to: rollback, undo)

        // With only an entry to go by, the other services' later releases are no known combination.
        let good = undo.remaining.last
        let isEntry =
            good.map { rollback.destination == .deployment($0.number, at: $0.moment) } ?? false
        let mixed = rollback.uncertain.filter { name in
            guard !isEntry, let spec = result[name] else { return false }
            return good?.specs?[name]?.isSameRelease(as: spec) == true
        }
        let working = services.filter { service in
            rollback.uncertain.contains(service.name)
                && histories[service.name]?.needsNoRepair(service, in: store, now: now) == true
        }.map(\.name)
        if working.isEmpty, mixed.isEmpty { return rollback }
        let names = Amount.list((working + mixed).uniqued())
        guard let number = good?.number, isEntry || !mixed.isEmpty else {
            throw question("Swarm may have forgotten the last good release of \(names)", undo)
        }
        throw .impossible(
            "Swarm may have forgotten the last good release of \(names). To return to deployment \(number), run skep rollout undo \(QuotedCommand.quoted(stack)) --to \(number)"
        )
    }

    /// Throws if one service's failure would take another service past a release that worked.
    private func requireOneStep(to rollback: StackRollback, _ undo: Undo) throws(Rejection) {
        // A single deployment that Swarm has rolled back is an attempt, and none of its releases is
        // a step. Several in a row can hide how long the other services have worked.
        let failed = inEffect.dropFirst(undo.remaining.count).filter { hasFailed($0) }
        let changes = failed.count == 1 ? failed[0].changes : []
        let isAttempt = changes.contains { change in
            guard change.sent?.update?.failureAction == .rollback else { return false }
            // A start from 0 replicas is no update, so Swarm does not roll it back.
            let releases = histories[change.name]?.releases ?? []
            return releases.contains {
                $0.number == change.release && $0.outcome == .failed && releases.isRolledBack($0)
            }
        }
        let skipping = undo.state.passed.filter { change in
            let isInAttempt = changes.contains {
                $0.name == change.name && $0.release == change.release
            }
            if isAttempt, isInAttempt { return false }
            guard let baseline = rollback.scope.baselines.first(where: { $0.name == change.name }),
                let history = histories[change.name],
                let service = store.service(named: change.name),
                let release = history.releases.first(where: { $0.number == change.release }),
                history.releases.isGood(release), !Workload(of: service, in: store, now: now).exits
            else { return false }
            return ![baseline.spec, service.userSpec].contains {
                $0?.isSameRelease(as: release.spec) == true
            }
        }
        guard !skipping.isEmpty else { return }
        var reason: LocalizedText =
            "an earlier deployment has failed too, and \(Amount.list(skipping.map(\.name).uniqued())) would skip a release that worked"
        if case .deployment(let number, _) = rollback.destination {
            reason =
                "\(reason). To return to deployment \(number), run skep rollout undo \(QuotedCommand.quoted(stack)) --to \(number)"
        }
        throw question(reason, undo)
    }

    private func rollback(after undo: Undo) throws(Rejection) -> StackRollback {
        var rollback = StackRollback(
            scope: RollbackScope(stack: stack),
            destination: undo.destination,
            restores: undo.restores
        )
        for names in entries.map(\.networks) + histories.values.map(\.networks) {
            rollback.scope.networks.merge(names) { _, newer in newer }
        }
        for name in undo.state.changed.sorted() {
            if histories[name] != nil, let service = store.service(named: name) {
                try add(service, to: &rollback, after: undo)
            } else if let spec = undo.state.specs[name] {
                rollback.scope.recreated.append(spec)
            }
        }
        return rollback
    }

    private func add(_ service: Service, to rollback: inout StackRollback, after undo: Undo)
        throws(Rejection)
    {
        let name = service.name
        let live = service.userSpec
        var spec = undo.state.specs[name]
        if let change = undo.state.reverted[name], spec?.isSameRelease(as: live) != true {
            if let reason = keepReason(for: service, change, after: undo) {
                rollback.scope.kept[name] = reason
                return
            }
            if let good = change.lastGood {
                spec = (spec ?? live).withRelease(of: good)
                if change.isUncertain, !good.isSameRelease(as: live) {
                    rollback.uncertain.append(name)
                }
            } else if spec != nil, !Workload(of: service, in: store, now: now).exits {
                // The other services' earlier releases never ran together with this one.
                throw question("no earlier release of \(name) is known to be good", undo)
            }
        }
        rollback.scope.baselines.append(ServiceBaseline(returning: service, to: spec))
    }

    /// Returns why a service stays, although a reverted entry has added it.
    private func keepReason(for service: Service, _ change: ServiceChange, after undo: Undo)
        -> RollbackScope.KeepReason?
    {
        guard change.before == nil else { return nil }
        if change.isRecreated {
            return isFailing(service) && change.lastGood != nil ? nil : .noGoodRelease
        }
        if case .deployment = undo.destination { return nil }
        let creator = entries.last { $0.hasCreated(service.name) }
        return undo.removesServices && creator?.isOlder(than: service) == false
            ? nil : .addedByOtherClient
    }

    private var noEarlierDeployment: Rejection {
        .impossible(
            "it has no earlier good deployment. Run skep rollout history \(QuotedCommand.quoted(stack)), and choose one with --to."
        )
    }

    /// Lets the user choose among the services that can be rolled back alone.
    private func question(_ reason: LocalizedText, _ undo: Undo) -> Rejection {
        let choices = services.compactMap { service -> RollbackChoice? in
            guard let history = histories[service.name],
                !Workload(of: service, in: store, now: now).exits
            else { return nil }
            return RollbackChoice(
                service,
                history,
                needsNumber: lastRollback(of: service) != nil,
                isSelected: undo.state.reverted[service.name] != nil
            )
        }
        guard !choices.isEmpty else {
            return .impossible("its services have no earlier good release")
        }
        return .unclear(reason, choices: choices.sorted { $0.releasedAt > $1.releasedAt })
    }
}
