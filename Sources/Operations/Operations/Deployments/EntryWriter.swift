import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Writes a ``StackEntry`` before its changes are sent, and labels it with the result afterward.
///
/// A change may be urgent, so no error here stops it.
struct EntryWriter: Sendable {
    private enum Stage { case writing, written, over }

    /// Enough to outlast an election, and to find a free number.
    private static let maximumAttempts = 15
    private static let visibilityTimeout = Duration.seconds(10)

    /// The entry's number, once it is stored.
    private(set) var number: Int?
    /// Why the entry is not stored.
    private(set) var failure: String?

    private let stack: String
    private var entry: StackEntry
    private var stage = Stage.writing
    private var config: ConfigSpec
    private var unwrittenParts: [ConfigSpec]
    /// The commands that save what the changes would make Swarm forget.
    private var preparations: [ClusterCommand]
    private let obsolete: [Config]
    private var attempts = 0
    private var isResponseLost = false
    private var closingSince: Moment?

    /// Completes an entry that has its changes, or returns `nil` if it would repeat the last one.
    init?(_ draft: StackEntry, in log: StackLog) {
        stack = log.stack
        entry = draft
        entry.number = log.lastNumber + 1
        entry.changes.removeAll(where: \.isEmpty)
        var specs = StackState(of: log.services).specs
        for change in entry.changes { specs[change.name] = change.sent }
        entry.specs = specs

        let changesNothing = entry.summary.isEmpty && entry.changes.isEmpty && entry.restores == nil
        if changesNothing, let last = log.entries.last?.specs, last.count == specs.count,
            specs.allSatisfy({ name, spec in last[name]?.isSameSpec(as: spec) == true })
        {
            return nil
        }
        let earlier = entry.changes.flatMap { [$0.before, $0.lastGood] }.compactMap(\.self)
        for id in (entry.services + earlier).flatMap(\.task.networks).map(\.target) {
            if let network = log.store.network(id) { entry.networks["\(id)"] = network.name }
        }
        (config, unwrittenParts) = entry.configs(of: stack)
        preparations = log.outcomeUpdates
        obsolete = log.obsoleteConfigs
    }

    /// Returns the commands that store the entry, or `nil` once the changes can be sent.
    mutating func write(in store: Store) -> [ClusterCommand]? {
        guard stage == .writing else { return nil }
        unwrittenParts.removeAll { store.config(named: $0.name) != nil }
        guard unwrittenParts.isEmpty else { return unwrittenParts.map(ClusterCommand.createConfig) }
        if let stored = store.config(named: config.name) {
            if isResponseLost, stored.spec.data == config.data {
                markWritten()
                return nil
            }
            takeNextNumber()
        }
        return exchange(&preparations, with: []) + [.createConfig(config)]
    }

    mutating func receive(_ result: Result<CommandOutcome, EngineError>, of command: ClusterCommand)
        -> NextStep
    {
        guard stage == .writing, case .createConfig(let sent) = command else { return .now }
        let isEntry = sent.name == config.name
        guard case .failure(let error) = result else {
            unwrittenParts.removeAll { $0.name == sent.name }
            if isEntry { markWritten() }
            return .now
        }
        attempts += 1
        guard attempts < Self.maximumAttempts, error.isTransient || error.status == 409 else {
            failure = error.message
            stage = .over
            return .now
        }
        if isEntry, error.isTransient { isResponseLost = true }
        guard isEntry, !isResponseLost else { return .later }
        takeNextNumber()
        return .now
    }

    /// Returns the commands that label the entry and remove the oldest ones, or `nil` afterward.
    ///
    /// `accepted` has the services that the engine has changed, or is `nil` if it has changed all.
    mutating func close(accepted: Set<String>?, in snapshot: ClusterSnapshot) -> [ClusterCommand]? {
        guard stage == .written else { return nil }
        let store = snapshot.store
        let changes = entry.changes.filter { accepted?.contains($0.name) ?? true }
        let isVisible =
            store.config(named: config.name) != nil
            && changes.allSatisfy { $0.sent == nil || store.service(named: $0.name) != nil }
        let since = closingSince ?? snapshot.now
        closingSince = since
        if !isVisible, snapshot.now - since < Self.visibilityTimeout { return [] }

        stage = .over
        entry.accepted = store.serviceIDs(of: changes.map(\.name))
        // The health of the releases decides the outcome of a complete entry.
        entry.outcome = changes.count < entry.changes.count ? .incomplete : .inProgress
        guard let label = entry.labeling(of: stack, in: store) else { return nil }
        return [label] + obsolete.map { .removeConfig($0.id) }
    }

    /// Leaves the entry without a result, so that its readers compare it with the cluster.
    mutating func abandon() { stage = .over }

    private mutating func markWritten() {
        number = entry.number
        stage = .written
    }

    private mutating func takeNextNumber() {
        entry.number += 1
        config = entry.configs(of: stack).entry
        isResponseLost = false
    }
}

extension StackLog {
    /// The entries that the next one pushes out, and the parts that no remaining entry needs.
    fileprivate var obsoleteConfigs: [Config] {
        let lastGood = inEffect.last { $0.outcome == .succeeded }
        var old: [Config] = []
        var kept: [Config] = []
        for entry in entries {
            guard let config = entry.configName.flatMap({ store.config(named: $0) }) else {
                continue
            }
            if entry.number > lastNumber + 1 - Self.length || entry.number == lastGood?.number {
                kept.append(config)
            } else {
                old.append(config)
            }
        }
        let parts = store.configs { $0.stack == stack && StackEntry.isPart($0) }
        guard !parts.isEmpty else { return old }
        let needed = kept.flatMap(StackEntry.parts)
        let freed = old.flatMap(StackEntry.parts)
        let unused = parts.filter { part in
            // Another skep may be about to write the entry of a new part.
            let isNew = now - part.meta.createdAt < .seconds(3_600)
            return freed.contains(part.name) || (!needed.contains(part.name) && !isNew)
        }
        return old + unused
    }
}
