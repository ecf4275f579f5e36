package import Basics
package import SwarmModel
package import SwarmStore

/// One numbered change to a stack, stored in the swarm as a config of the stack.
///
/// Every operator can read it there, and `docker stack rm` removes it with the stack. It contains
/// the service specs, which name secrets but never contain their data.
package struct StackEntry: HistoryEntry, Hashable, Sendable {
    enum Format: Sendable {
        /// The entry was written before its changes were sent.
        case writtenFirst
        /// Release 0.3.0 writes an entry after its changes, without their last good specs.
        case writtenLast
        /// Earlier releases store only the resulting specs.
        case resultOnly
    }

    /// The sequence number within the stack, starting at 1.
    package var number = 0
    package var moment: WallTime
    /// The user who deployed, as identified by their machine.
    package var author: String
    /// The Compose files, as the user specified them.
    package var files: [String] = []
    package var message = ""
    /// The changes as text, one per line.
    var summary: [String] = []
    /// All services after the entry by name, or `nil` if they were not stored or use a newer format.
    package var specs: [String: ServiceSpec]?
    /// The stored outcome.
    ///
    /// A ``StackLog`` fills in a missing one.
    package var outcome = ReleaseOutcome.incomplete
    /// For an undo, the number of the entry whose state it returns to.
    package var restores: Int?
    /// Whether the entry is the undo that a failed atomic deployment ran automatically.
    var isAutomatic = false

    /// The config that the entry was read from.
    var configName: String?
    var format = Format.writtenFirst
    var changes: [ServiceChange] = []
    /// The IDs of the services whose changes the engine has accepted, by name.
    ///
    /// It is `nil` until skep has stopped sending. The ID of a removed service is empty.
    var accepted: [String: String]?
    /// Whether some changes never reached the cluster.
    ///
    /// A ``StackLog`` omits those.
    var isPartial = false
    /// The names of the networks that the specs refer to by ID.
    var networks: [String: String] = [:]
    /// The cluster time at which the entry was written.
    package internal(set) var createdAt = Moment.zero

    init(by owner: OperationOwner) {
        moment = owner.startedAt
        author = owner.author
    }

    /// The stored entries of a stack, oldest first.
    package static func all(of stack: String, in store: Store) -> [StackEntry] {
        let stored = store.configs { $0.stack == stack && isRecord($0) }
            .sorted { $0.meta.version < $1.meta.version }.compactMap { StackEntry($0, in: store) }
        // An entry has two configs if skep was interrupted while it replaced one.
        return Dictionary(stored.map { ($0.number, $0) }) { _, newer in newer }.values
            .sorted { $0.number < $1.number }
    }

    /// All services after the entry, sorted by name.
    package var services: [ServiceSpec] { (specs ?? [:]).values.sorted { $0.name < $1.name } }

    package var shownSummary: [MaskedText] {
        let specs = changes.flatMap { [$0.before, $0.sent] }.compactMap(\.self)
        let environment = specs.flatMap(\.task.container.environment)
        return MaskedText.changes(summary, repeating: environment)
    }

    var changesNothing: Bool { changes.isEmpty && !isPartial && specs != nil }

    var specsBefore: [String: ServiceSpec] {
        var earlier = specs ?? [:]
        for change in changes { earlier[change.name] = change.before }
        return earlier
    }

    package func hasCreated(_ service: String) -> Bool {
        if format == .resultOnly { return summary.contains("+ service \(service)") }
        return changes.contains { $0.name == service && $0.before == nil }
    }

    /// Whether someone has removed and created a service since this entry.
    func isOlder(than service: Service) -> Bool {
        if let id = accepted?[service.name] { return id != service.id.description }
        if format == .writtenFirst, hasCreated(service.name) { return false }
        return service.meta.createdAt > createdAt
    }

    mutating func transformSpecs(_ transform: (ServiceSpec) -> ServiceSpec) {
        specs = specs?.mapValues(transform)
        for (index, change) in changes.enumerated() {
            changes[index].before = change.before.map(transform)
            changes[index].sent = change.sent.map(transform)
            changes[index].lastGood = change.lastGood.map(transform)
        }
    }
}
