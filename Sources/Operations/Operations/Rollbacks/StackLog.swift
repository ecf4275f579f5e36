package import Basics
package import SwarmModel
package import SwarmStore

/// The entries of a stack, compared with the live cluster.
package struct StackLog: Sendable {
    /// The number of entries to keep, besides that of the last good deployment.
    package static let length = 10

    package let stack: String
    /// The entries with their outcomes, oldest first.
    package private(set) var entries: [StackEntry] = []
    /// The deployments that change a service and that no undo has reverted, oldest first.
    private(set) var inEffect: [StackEntry] = []
    /// The entries that an undo has reverted or that an undo did not complete.
    private(set) var abandoned: [StackEntry] = []
    /// The live services, sorted by name.
    let services: [Service]
    let histories: [String: ReleaseHistory]
    let store: Store
    let now: Moment

    package init(of stack: String, in store: Store, now: Moment) {
        self.stack = stack
        self.store = store
        self.now = now
        services = store.services.filter { $0.stack == stack }
        histories = Dictionary(
            services.map { ($0.name, ReleaseHistory(of: $0, in: store, now: now)) }
        ) { first, _ in first }

        var states: [(number: Int, inEffect: [StackEntry])] = []
        for stored in StackEntry.all(of: stack, in: store) {
            var entry = evaluated(stored)
            if let removed = removedEntries(before: entry) {
                inEffect.append(removed)
                states.append((removed.number, inEffect))
            }
            if entry.restores != nil, entry.isPartial {
                // The next undo completes this one, instead of going further back.
                entry.restores = nil
                abandoned.append(entry)
            } else if let restored = entry.restores {
                abandoned += inEffect.filter { $0.number > restored }
                inEffect = states.last { $0.number <= restored }?.inEffect ?? []
            } else if !entry.changesNothing {
                inEffect.append(entry)
            }
            entries.append(entry)
            states.append((entry.number, inEffect))
        }
    }

    /// Returns the services of another client's latest deployment as an undo sees them, unless it
    /// ended before the time.
    package func unrecordedServices(including time: Moment) -> [String]? {
        let found = UnrecordedDeployment(
            in: StackState(of: services),
            after: inEffect.last,
            of: self
        )
        return found.flatMap { time <= $0.latestEnd ? $0.changes.map(\.name) : nil }
    }

    var lastNumber: Int { entries.last?.number ?? 0 }

    /// The commands that store the outcomes, before Swarm forgets the tasks that they follow from.
    package var outcomeUpdates: [ClusterCommand] {
        entries.compactMap { $0.labeling(of: stack, in: store) }
    }

    /// Whether an entry stopped halfway, or a release that it began did not succeed.
    ///
    /// A service that was already failing does not count.
    func hasFailed(_ entry: StackEntry) -> Bool {
        if entry.isPartial { return true }
        return entry.changes.filter(\.isRelease).contains { change in
            let outcome = release(sentBy: change, in: entry)?.outcome ?? entry.outcome
            return !outcome.isGood
        }
    }

    func isFailing(_ service: Service) -> Bool {
        histories[service.name].map { ReleaseVerdict(of: service, $0, in: store, now: now) }
            == .failing
    }

    // MARK: - Comparing an entry with the cluster

    private func evaluated(_ stored: StackEntry) -> StackEntry {
        var entry = stored
        entry.transformSpecs { $0.adapted(to: store.service(named: $0.name), in: store) }
        if entry.format == .writtenFirst {
            omitUnsentChanges(of: &entry)
        } else if entry.restores == nil {
            entry.changes = changes(ofOldEntry: entry)
        }
        for (index, change) in entry.changes.enumerated() {
            entry.changes[index].release = release(sentBy: change, in: entry)?.number
            guard change.before == nil, let previous = entries.last else { continue }
            entry.changes[index].noteRecreation(after: previous)
        }
        entry.outcome = outcome(of: entry)
        return entry
    }

    private func omitUnsentChanges(of entry: inout StackEntry) {
        if entry.accepted == nil {
            // The skep that wrote the entry was killed, or is still sending.
            let names = entry.changes.filter { isApplied($0, of: entry) }.map(\.name)
            entry.accepted = store.serviceIDs(of: names)
            entry.outcome = .unknown
        }
        let accepted = entry.accepted ?? [:]
        for change in entry.changes where accepted[change.name] == nil {
            entry.specs?[change.name] = change.before
            entry.isPartial = true
        }
        entry.changes.removeAll { accepted[$0.name] == nil }
    }

    private func isApplied(_ change: ServiceChange, of entry: StackEntry) -> Bool {
        guard let live = store.service(named: change.name)?.userSpec else {
            return change.sent == nil
        }
        if change.isRelease { return release(sentBy: change, in: entry) != nil }
        return !change.revertingSettings(of: live).isSameSpec(as: live)
    }

    private func release(sentBy change: ServiceChange, in entry: StackEntry) -> Release? {
        guard let sent = change.sent, let history = histories[change.name] else { return nil }
        guard entry.format == .writtenFirst, change.isRelease else {
            return history.release(of: sent, at: entry.createdAt)
        }
        let attempts = history.releases.filter { $0.spec.isSameRelease(as: sent) }
        if let numbered = attempts.first(where: { $0.number == change.release }) { return numbered }
        // The numbers change if the service's record is lost.
        return attempts.first { attempt in
            guard let start = attempt.startedAt else { return change.before == nil }
            return start >= entry.createdAt
        }
    }

    private func outcome(of entry: StackEntry) -> ReleaseOutcome {
        let released = entry.changes.filter(\.isRelease)
        let own = released.map { release(sentBy: $0, in: entry)?.outcome }
        if own.contains(.failed) { return .failed }
        if entry.outcome != .unknown { return entry.outcome }
        if entry.isPartial { return .incomplete }

        let names = Set(released.map(\.name))
        let others = entry.services.filter { !names.contains($0.name) }.map {
            histories[$0.name]?.release(of: $0, at: entry.createdAt)?.outcome
        }
        let all = own + others
        for outcome in [ReleaseOutcome.failed, .incomplete, .inProgress] where all.contains(outcome)
        {
            return outcome
        }
        return all.contains(.succeeded) && !all.contains(nil) ? .succeeded : .unknown
    }

    /// Stands for the entries after the last good one that a series of failures has pushed out.
    private func removedEntries(before next: StackEntry) -> StackEntry? {
        guard let kept = entries.last, kept.number + 1 < next.number else { return nil }
        var removed = next
        removed.number = next.number - 1
        removed.restores = nil
        removed.isPartial = true
        removed.specs = next.specsBefore
        removed.changes = removed.services.compactMap { spec in
            guard let good = kept.specs?[spec.name], !good.isSameRelease(as: spec) else {
                return nil
            }
            let release = histories[spec.name]?.release(of: spec, at: next.createdAt)
            let isFromOtherClient = release != nil && release?.author == nil
            return isFromOtherClient
                ? nil : ServiceChange(spec.name, from: spec.withRelease(of: good), to: spec)
        }
        return removed.changes.isEmpty ? nil : removed
    }
}

extension Store {
    /// The value of ``StackEntry/accepted`` for these services.
    func serviceIDs(of names: [String]) -> [String: String] {
        Dictionary(names.map { ($0, service(named: $0)?.id.description ?? "") }) { first, _ in first
        }
    }
}
