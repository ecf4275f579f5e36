import Operations
package import Basics
package import ClusterSession
package import Localization
package import SwarmModel
package import SwarmStore

/// Changes the role of nodes on a copy of the cluster, one after another.
package struct RoleChange: ForecastScript {
    private let role: NodeRole
    private var queue: [NodeID]
    /// The node whose new role has not taken effect yet.
    private var current: NodeID?

    package init(of nodes: [Node], to role: NodeRole) {
        self.role = role
        queue = nodes.map(\.id)
    }

    package mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        if let node = current.flatMap({ store.node($0) }),
            node.role != role || (node.manager != nil) != (role == .manager)
        {
            return []
        }
        current = queue.isEmpty ? nil : queue.removeFirst()
        guard let node = current.flatMap({ store.node($0) }) else { return [] }
        return NodeRequest(.role(role), of: node.id).plan(in: ClusterSnapshot(of: store, now: now))
            .commands
    }

    package mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
        if case .failure = result { (queue, current) = ([], nil) }
    }

    package var isFinished: Bool { queue.isEmpty && current == nil }

    /// Returns the first of the nodes that must not be demoted, and the reason.
    package static func rejection(
        ofDemoting nodes: [Node],
        from managers: ManagersSummary
    ) -> (node: Node, reason: String)? {
        var managers = managers
        for node in nodes {
            if let reason = managers.rejection(ofDemoting: node) { return (node, reason.english) }
            managers = managers.demoting(node)
        }
        return nil
    }

    /// A summary such as `3 managers · tolerates 1 failure → 2 managers · tolerates no failures`.
    package static func summary(of forecast: Forecast) -> String {
        "\(forecast.managersBefore.text) → \(forecast.managersAfter.text)"
    }
}

extension ManagersSummary {
    /// A forced new cluster leaves the lost nodes with the role of a manager, but outside of Raft.
    package func demoting(_ node: Node) -> ManagersSummary {
        guard node.manager != nil else { return self }
        return ManagersSummary(
            total: max(0, total - 1),
            reachable: max(0, reachable - (node.manager?.reachability == .reachable ? 1 : 0)),
            leader: leader == node.id ? nil : leader
        )
    }

    /// Returns the reason that a manager must not be demoted (ROL-2, ROL-3).
    ///
    /// This guard does not use a forecast, because it must also hold when there is none.
    package func rejection(ofDemoting node: Node) -> LocalizedText? {
        if node.manager == nil { return nil }
        if total <= 1 { return "the node is the last manager of the swarm" }
        let after = demoting(node)
        guard after.reachable < after.quorum else { return nil }
        return "the swarm would lose its quorum: \(after.total) managers need "
            + "\(after.quorum) reachable, but only \(after.reachable) would be"
    }
}
