package import Basics
package import SwarmModel
package import SwarmStore

/// What was heard of containers' use lately, added up for who runs them.
package struct UsageBook: Sendable {
    /// What is known of one task's container.
    struct Entry: Sendable {
        let service: ServiceID
        let node: NodeID
        var reading: UsageReading
        /// `nil` until there are two readings to compare.
        var usage: Usage?
        let since: WallTime
        var heardAt: WallTime
        var mostProcessors = 0.0
        var mostMemory: Int64 = 0
    }

    /// What the tasks of one service have used at most, each by itself, and for how long they were
    /// looked at.
    struct Extremes: Hashable, Sendable {
        var processors = 0.0
        var memory: Int64 = 0
        var watched = Duration.zero
    }

    /// Figures that nobody has looked at for so long say nothing any more.
    private static let patience = Duration.seconds(300)

    private(set) var entries: [TaskID: Entry] = [:]
    private(set) var refusals: [NodeID: EngineError] = [:]
    private var services: [ServiceID: Usage] = [:]
    private var nodes: [NodeID: Usage] = [:]
    /// Goes up whenever anything that is shown may be different.
    private(set) var generation = 0

    package init() {}

    /// Takes in what engines told, and forgets tasks that run no more.
    package mutating func add(_ reply: UsageReply, in store: Store, at now: WallTime) {
        for measured in reply.measured {
            refusals[measured.node] = nil
            record(measured, at: now)
        }
        refusals.merge(reply.refusals) { $1 }
        // Where nothing runs any more, nobody asks again.
        refusals = refusals.filter { store.tally(on: $0.key).running > 0 }
        entries = entries.filter { id, entry in
            now - entry.heardAt < Self.patience && store.task(id)?.state == .running
        }
        addUp()
        generation += 1
    }

    private mutating func record(_ measured: UsageReply.Measured, at now: WallTime) {
        guard var entry = entries[measured.task] else {
            entries[measured.task] = Entry(
                service: measured.service,
                node: measured.node,
                reading: measured.reading,
                since: now,
                heardAt: now
            )
            return
        }
        entry.heardAt = now
        // A clock that stands still tells nothing new; one that was set back begins anew.
        guard measured.reading.at != entry.reading.at else {
            entries[measured.task] = entry
            return
        }
        if let usage = Usage(from: entry.reading, to: measured.reading) {
            entry.usage = usage
            entry.mostProcessors = max(entry.mostProcessors, usage.processors)
            entry.mostMemory = max(entry.mostMemory, usage.memory)
        }
        entry.reading = measured.reading
        entries[measured.task] = entry
    }

    private mutating func addUp() {
        services = [:]
        nodes = [:]
        for entry in entries.values {
            guard let usage = entry.usage, refusals[entry.node] == nil else { continue }
            services[entry.service, default: Usage()] += usage
            nodes[entry.node, default: Usage()] += usage
        }
    }

    /// What a task uses, or all that is known of those of a service, stack or node; `nil` if nothing is.
    package func usage(of reference: ObjectReference, in store: Store) -> Usage? {
        switch reference {
        case .task(let id):
            // What was heard before a node fell silent is not what is used now.
            return entries[id].flatMap { refusals[$0.node] == nil ? $0.usage : nil }
        case .service(let id): return services[id]
        case .node(let id): return nodes[id]
        case .stack(let name):
            var sum = Usage()
            for (id, usage) in services where store.service(id)?.stack == name { sum += usage }
            return sum.containers > 0 ? sum : nil
        default: return nil
        }
    }

    /// Whether figures are known to be made up.
    func isSimulated(_ reference: ObjectReference) -> Bool {
        entries.contains { id, entry in
            guard entry.reading.isSimulated else { return false }
            return switch reference {
            case .task(let task): task == id
            case .service(let service): service == entry.service
            case .node(let node): node == entry.node
            default: true
            }
        }
    }

    /// What any one container of a task or service has used at most; `nil` if nothing is known.
    func extremes(of reference: ObjectReference) -> Extremes? {
        let meant: [Entry]
        switch reference {
        case .task(let id): meant = [entries[id]].compactMap(\.self)
        case .service(let id): meant = entries.values.filter { $0.service == id }
        default: return nil
        }
        guard meant.contains(where: { $0.usage != nil }) else { return nil }
        return Extremes(
            processors: meant.map(\.mostProcessors).max() ?? 0,
            memory: meant.map(\.mostMemory).max() ?? 0,
            watched: meant.map { $0.heardAt - $0.since }.max() ?? .zero
        )
    }
}
