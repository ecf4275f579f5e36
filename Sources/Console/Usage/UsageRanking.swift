import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// Who uses how much, the biggest first, for who has no screen.
package struct UsageRanking: Sendable {
    package enum Kind: String, CaseIterable, Sendable { case tasks, services, stacks, nodes }
    package enum Figure: String, CaseIterable, Sendable { case cpu, mem, net, io }

    package struct Row: Sendable {
        package let reference: ObjectReference
        package let name: String
        /// Where a task runs.
        package let node: String
        /// `nil` where nobody tells.
        package let usage: Usage?
        /// Cells as the console's tables have them: CPU, memory, network, disk.
        package let cells: [String]
    }

    package let rows: [Row]
    /// How many running tasks nobody has told anything of yet, though their nodes answer.
    package let missing: Int
    /// How many more run in a swarm that is too large to be looked at as a whole.
    package let unasked: Int
    /// Nodes that do not answer, and why.
    package let silent: [(name: String, reason: String)]
    package let isSimulated: Bool

    /// - Parameters:
    ///   - kind: whose sums are made.
    ///   - figure: what they are sorted by.
    ///   - call: which tasks were asked for.
    ///   - book: what was heard.
    ///   - snapshot: the cluster now.
    package init(
        _ kind: Kind,
        by figure: Figure,
        of call: UsageCall,
        _ book: UsageBook,
        in snapshot: ClusterSnapshot
    ) {
        let cluster = ClusterState(snapshot, receivedAt: snapshot.wallTime(of: snapshot.now))
        let reader = RowReader(
            cluster: cluster,
            rollouts: RolloutTrackers(),
            now: snapshot.now,
            usage: book
        )
        let asked = call.tasks(in: snapshot.store)
        var known: Set<ObjectReference> = []
        var rows: [(row: Row, key: SortKey)] = []
        for task in asked {
            guard let reference = Self.reference(kind, of: task, in: cluster),
                known.insert(reference).inserted
            else { continue }
            let cells = ColumnID.usage.map { reader.usageCell($0, of: reference).text.string }
            let row = Row(
                reference: reference,
                name: cluster.name(of: reference).string,
                node: kind == .tasks ? task.nodeID.map { cluster.nodeName($0).string } ?? "" : "",
                usage: book.usage(of: reference, in: snapshot.store),
                cells: cells
            )
            rows.append((row, reader.usageKey(figure.column, of: reference)))
        }
        let order = SortOrder(column: figure.column, isAscending: false)
        self.rows = rows.sorted { one, other in
            if order.puts(one.key, before: other.key) { return true }
            if order.puts(other.key, before: one.key) { return false }
            return NaturalOrder.isLess(one.row.name, other.row.name)
        }.map(\.row)
        missing = asked.count { task in
            book.entries[task.id]?.usage == nil
                && task.nodeID.map { book.refusals[$0] == nil } ?? false
        }
        let running = snapshot.store.taskTally.running
        let isPart = call.surroundings == .everything && running > UsageCall.most
        unasked = isPart ? max(0, running - asked.count) : 0
        silent = book.refusals.keys.sorted().map {
            (cluster.nodeName($0).string, book.refusals[$0]?.message ?? "")
        }
        isSimulated = book.entries.values.contains { $0.reading.isSimulated }
    }

    private static func reference(
        _ kind: Kind,
        of task: SwarmTask,
        in cluster: ClusterState
    ) -> ObjectReference? {
        switch kind {
        case .tasks: .task(task.id)
        case .services: .service(task.serviceID)
        case .nodes: task.nodeID.map { .node($0) }
        case .stacks: cluster.store.service(task.serviceID)?.stack.map { .stack($0) }
        }
    }
}

extension UsageRanking.Figure {
    var column: ColumnID {
        switch self {
        case .cpu: .cpuUsed
        case .mem: .memoryUsed
        case .net: .traffic
        case .io: .disk
        }
    }
}

extension UsageCall {
    /// A call about what somebody names; everything without a name.
    ///
    /// - Throws: the word that is nobody's name.
    package init(named words: [String], in snapshot: ClusterSnapshot) throws(CommandRefusal) {
        let wall = snapshot.wallTime(of: snapshot.now)
        let resolver = NameResolver(cluster: ClusterState(snapshot, receivedAt: wall))
        var subjects: [ObjectReference] = []
        for word in words {
            if let service = try? resolver.service(word) {
                subjects.append(.service(service.id))
            } else if let node = try? resolver.node(word) {
                subjects.append(.node(node.id))
            } else if let stack = try? resolver.stack(word) {
                subjects.append(.stack(stack))
            } else if let task = try? resolver.task(word) {
                subjects.append(.task(task.id))
            } else {
                throw CommandRefusal("there is no service, node, stack or task \(word)")
            }
        }
        self.init(subjects, surroundings: subjects.isEmpty ? .everything : .nothing)
    }
}
