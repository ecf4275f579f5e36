import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Determines which managers form a majority, and which nodes can still reach them.
struct ManagerContact: Sendable {
    /// The round-trip timeout of a Raft call (RFT-2).
    static let raftPatience = Duration.seconds(2)
    /// The round-trip timeout of a call from a node's agent to a manager (AGT-1).
    static let agentPatience = Duration.seconds(5)

    /// All managers, including those that are down.
    let managers: [NodeID]
    /// The managers that are running and unlocked.
    let up: [NodeID]
    let leader: NodeID?
    let links: LinkStatus
    /// The nodes that are running, as far as the managers know.
    private let machines: [NodeID]

    init(
        _ cluster: ClusterState,
        links: LinkStatus,
        without lost: Set<NodeID> = [],
        with: Set<NodeID> = []
    ) {
        self.links = links
        let summary = cluster.snapshot.managers
        leader = summary.leader
        let nodes = cluster.nodeOrder.compactMap { cluster.store.node($0) }
        managers =
            summary.members.isEmpty
            ? nodes.filter { $0.manager != nil }.map(\.id) : summary.members.map(\.node)
        var running: Set<NodeID> = []
        for node in nodes where node.manager?.reachability != .unreachable {
            running.insert(node.id)
        }
        for member in summary.members {
            switch member.standing {
            case .leader, .follower, .candidate: running.insert(member.node)
            case .down, .locked: running.remove(member.node)
            }
        }
        running.subtract(lost)
        running.formUnion(with)
        up = managers.filter { running.contains($0) }
        machines = nodes.filter { node in
            with.contains(node.id)
                || !lost.contains(node.id)
                    && (running.contains(node.id) && node.manager != nil
                        || node.status.state == .ready || node.status.state == .unknown
                        || cluster.snapshot.topology.strayed.contains(node.id))
        }.map(\.id)
    }

    var quorum: Int { managers.count / 2 + 1 }

    /// Returns the managers that a manager can reach, including itself.
    func found(by manager: NodeID) -> [NodeID] {
        up.filter { $0 == manager || carries(manager, $0, Self.raftPatience) }
    }

    /// The managers reachable from the leader if they form a quorum, and otherwise the largest
    /// connected group.
    var majority: [NodeID] {
        if let leader, up.contains(leader) {
            let group = found(by: leader)
            if group.count >= quorum { return group }
        }
        return up.map { found(by: $0) }.max { $0.count < $1.count } ?? []
    }

    var hasQuorum: Bool { !managers.isEmpty && majority.count >= quorum }

    /// Whether the current leader keeps its quorum.
    var leaderStays: Bool {
        leader.map { up.contains($0) && found(by: $0).count >= quorum } ?? false
    }

    /// The running nodes that cannot reach any manager in the majority.
    var strays: [NodeID] {
        let group = majority
        return machines.filter { node in
            !group.contains { $0 == node || carries(node, $0, Self.agentPatience) }
        }
    }

    private func carries(_ one: NodeID, _ other: NodeID, _ patience: Duration) -> Bool {
        let quality = links.quality(between: one, and: other)
        guard !quality.isCut, quality.loss < 0.5 else { return false }
        return quality.latency * 2 + quality.jitter <= patience
    }

    /// A summary such as `3 managers, 2 reachable, tolerates no failures`.
    var words: String {
        let count = Amount.count(managers.count, "manager")
        guard hasQuorum else {
            return localized("\(count), \(majority.count) reachable, NO QUORUM")
        }
        let spare = majority.count - quorum
        let loss =
            spare == 0 ? localized("no failures") : Amount.count(spare, "failure", "failures")
        return localized("\(count), \(majority.count) reachable, tolerates \(loss)")
    }
}

extension ManagersSummary {
    /// A summary such as `3 managers, 3 reachable, tolerates 1 failure`.
    var sentence: String {
        let count = Amount.count(total, "manager")
        guard hasQuorum else { return localized("\(count), \(reachable) reachable, NO QUORUM") }
        let loss =
            tolerance == 0
            ? localized("no failures") : Amount.count(tolerance, "failure", "failures")
        return localized("\(count), \(reachable) reachable, tolerates \(loss)")
    }
}
