package import Basics
package import NodeCalls
package import SwarmModel
package import SwarmStore

/// The recent resource usage of containers, with totals by service and node.
package struct UsageHistory: Sendable {
    /// The usage data of one task's container.
    package struct Entry: Sendable {
        package let service: ServiceID
        package let node: NodeID
        package var reading: UsageReading
        /// The rates between the last two readings, or `nil` until there are two readings to
        /// compare.
        package var usage: Usage?
        package let since: WallTime
        var heardAt: WallTime
        var mostProcessors = 0.0
        var mostMemory: Int64 = 0
    }

    /// The peak usage of any single task of a service, and the observation time.
    package struct Extremes: Hashable, Sendable {
        package var processors = 0.0
        package var memory: Int64 = 0
        package var watched = Duration.zero
    }

    /// The time after which an entry that has not been updated is discarded.
    private static let timeout = Duration.seconds(300)

    package private(set) var entries: [TaskID: Entry] = [:]
    package private(set) var rejections: [NodeID: EngineError] = [:]
    private var services: [ServiceID: Usage] = [:]
    private var nodes: [NodeID: Usage] = [:]
    /// The recent CPU usage of each service, oldest first.
    private(set) var trends: [ServiceID: [Double]] = [:]
    private var trendedAt: WallTime?
    static let trendLength = 6
    private static let trendInterval = Duration.seconds(5)
    /// A counter that increases whenever the displayed usage may have changed, for use as a cache
    /// key.
    package private(set) var generation = 0

    package init() {}

    /// Records the engines' readings, and discards tasks that are no longer running.
    package mutating func add(_ reply: UsageReply, in store: Store, at now: WallTime) {
        for measured in reply.measured {
            rejections[measured.node] = nil
            record(measured, at: now)
        }
        rejections.merge(reply.rejections) { $1 }
        // Nodes without running tasks are not polled again, so their errors would never clear.
        rejections = rejections.filter { store.tally(on: $0.key).running > 0 }
        entries = entries.filter { id, entry in
            now - entry.heardAt < Self.timeout && store.task(id)?.state == .running
        }
        addUp()
        extendTrends(at: now)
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
        // Ignore a reading with an unchanged time. If the clock went back, the reading becomes the
        // new baseline.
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

    /// Whether any container has been measured.
    package var hasData: Bool { !nodes.isEmpty }

    /// Starts a new point at fixed intervals, and otherwise corrects the last one.
    private mutating func extendTrends(at now: WallTime) {
        let isDue = trendedAt.map { now - $0 >= Self.trendInterval } ?? true
        if isDue { trendedAt = now }
        let old = trends
        trends = [:]
        for (id, usage) in services {
            let earlier = (old[id] ?? []).dropLast(isDue ? 0 : 1)
            trends[id] = earlier.suffix(Self.trendLength - 1) + [usage.processors]
        }
    }

    private mutating func addUp() {
        services = [:]
        nodes = [:]
        for entry in entries.values {
            guard let usage = entry.usage, rejections[entry.node] == nil else { continue }
            services[entry.service, default: Usage()] += usage
            nodes[entry.node, default: Usage()] += usage
        }
    }

    /// Returns a task's usage, or the known total for a service, stack or node.
    ///
    /// Returns `nil` if there is no data.
    package func usage(of reference: ObjectReference, in store: Store) -> Usage? {
        switch reference {
        case .task(let id):
            // The last reading from a node that stopped responding is stale.
            return entries[id].flatMap { rejections[$0.node] == nil ? $0.usage : nil }
        case .service(let id): return services[id]
        case .node(let id): return nodes[id]
        case .stack(let name):
            var sum = Usage()
            for (id, usage) in services where store.service(id)?.stack == name { sum += usage }
            return sum.containers > 0 ? sum : nil
        default: return nil
        }
    }

    /// Whether the usage data is known to be simulated.
    package func isSimulated(_ reference: ObjectReference) -> Bool {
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

    /// Returns the peak usage of any single container of a task or service, or `nil` if there is no
    /// data.
    package func extremes(of reference: ObjectReference) -> Extremes? {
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
