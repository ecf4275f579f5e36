import Basics
package import ClusterSession
import Localization
package import NodeCalls
package import SwarmModel
import SwarmStore

/// A ranking by resource usage, highest first, for non-interactive commands.
package struct UsageRanking: Sendable {
    package enum Kind: String, CaseIterable, Sendable { case tasks, services, stacks, nodes }
    package enum Figure: String, CaseIterable, Sendable { case cpu, mem, net, io }

    package struct Row: Sendable {
        package let reference: ObjectReference
        package let name: String
        /// The node that a task runs on.
        package let node: String
        package let usage: Usage?
        /// The CPU, memory, network and disk cells, formatted as in the console's tables.
        package let cells: [String]
    }

    package let rows: [Row]
    /// The number of running tasks that have no data yet although their nodes are reachable.
    package let missing: Int
    /// The number of running tasks that were not sampled because the swarm is too large.
    package let unasked: Int
    /// The nodes that did not respond, with the reasons.
    package let silent: [(name: String, reason: String)]
    package let isSimulated: Bool

    /// - Parameters:
    ///   - kind: The kind of object to total by.
    ///   - figure: The metric to sort by.
    ///   - call: The request that selected the tasks.
    ///   - history: The collected usage data.
    ///   - snapshot: The current cluster state.
    package init(
        _ kind: Kind,
        by figure: Figure,
        of call: UsageCall,
        _ history: UsageHistory,
        in snapshot: ClusterSnapshot
    ) {
        let cluster = ClusterState(snapshot, receivedAt: snapshot.wallTime(of: snapshot.now))
        let reader = UsageCells(cluster, history)
        let asked = call.tasks(in: snapshot.store)
        var known: Set<ObjectReference> = []
        var rows: [(row: Row, key: SortKey)] = []
        for task in asked {
            guard let reference = Self.reference(kind, of: task, in: cluster),
                known.insert(reference).inserted
            else { continue }
            let cells = Figure.allCases.map { reader.cell($0, of: reference).text.string }
            let row = Row(
                reference: reference,
                name: cluster.name(of: reference).string,
                node: kind == .tasks ? task.nodeID.map { cluster.nodeName($0).string } ?? "" : "",
                usage: history.usage(of: reference, in: snapshot.store),
                cells: cells
            )
            rows.append((row, reader.key(figure, of: reference)))
        }
        self.rows = rows.sorted { one, other in
            if one.key.isEmpty != other.key.isEmpty { return other.key.isEmpty }
            if SortKey.isLess(other.key, one.key) { return true }
            if SortKey.isLess(one.key, other.key) { return false }
            return NaturalOrder.isLess(one.row.name, other.row.name)
        }.map(\.row)
        missing = asked.count { task in
            history.entries[task.id]?.usage == nil
                && task.nodeID.map { history.rejections[$0] == nil } ?? false
        }
        let running = snapshot.store.taskTally.running
        let isPart = call.surroundings == .everything && running > UsageCall.most
        unasked = isPart ? max(0, running - asked.count) : 0
        silent = history.rejections.keys.sorted().map {
            (cluster.nodeName($0).string, history.rejections[$0]?.message ?? "")
        }
        isSimulated = history.entries.values.contains { $0.reading.isSimulated }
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

extension UsageCall {
    /// Creates a request for the named objects, or for the whole swarm if there are no names.
    ///
    /// - Throws: An error if a name matches no object.
    package init(named arguments: [String], in snapshot: ClusterSnapshot) throws(PromptError) {
        let wall = snapshot.wallTime(of: snapshot.now)
        let resolver = NameResolver(cluster: ClusterState(snapshot, receivedAt: wall))
        var subjects: [ObjectReference] = []
        for word in arguments {
            if let service = try? resolver.service(word) {
                subjects.append(.service(service.id))
            } else if let node = try resolver.nodeIfAny(word) {
                subjects.append(.node(node.id))
            } else if let stack = try? resolver.stack(word) {
                subjects.append(.stack(stack))
            } else if let task = try? resolver.task(word) {
                subjects.append(.task(task.id))
            } else {
                throw PromptError("no such service, node, stack or task: \(word)")
            }
        }
        self.init(subjects, surroundings: subjects.isEmpty ? .everything : .nothing)
    }
}
