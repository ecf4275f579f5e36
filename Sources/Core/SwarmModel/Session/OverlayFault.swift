package import Basics

/// A simulated fault that breaks overlay networks, while nodes stay ready and tasks keep running.
package struct OverlayFault: Hashable, Codable, Sendable {
    package enum Kind: String, Hashable, Codable, Sendable, CaseIterable {
        /// Port 7946 is blocked, so the engines do not exchange service discovery records.
        case gossip
        /// UDP port 4789 is blocked, so no packet passes between containers.
        case vxlan
        /// Packets that are larger than ``OverlayFault/pathMTU`` are dropped.
        case mtu
        /// Checksum offload corrupts TCP packets.
        case offload
        /// A stale forwarding entry makes one task unreachable.
        case stale
    }

    /// The MTU between nodes that have an `mtu` fault.
    package static let pathMTU = 1_400

    package let kind: Kind
    package let node: NodeID
    /// The other end of the link, or `nil` for all other nodes.
    package let peer: NodeID?
    /// The unreachable task of a `stale` fault.
    package let task: TaskID?

    package init(_ kind: Kind, node: NodeID, peer: NodeID? = nil, task: TaskID? = nil) {
        self.kind = kind
        self.node = node
        self.peer = peer
        self.task = task
    }

    package func isBetween(_ one: NodeID, and other: NodeID) -> Bool {
        one != other
            && (node == one && peer ?? other == other || node == other && peer ?? one == one)
    }
}

extension [OverlayFault] {
    package func blockGossip(between one: NodeID, and other: NodeID) -> Bool {
        contains { $0.kind == .gossip && $0.isBetween(one, and: other) }
    }

    /// Returns the faults that affect the packets from a node to a task.
    package func kinds(from node: NodeID, to task: SwarmTask, on network: Network)
        -> Set<OverlayFault.Kind>
    {
        let active = filter { fault in
            guard let host = task.nodeID, fault.isBetween(node, and: host) else { return false }
            return fault.task ?? task.id == task.id
                && (fault.kind != .mtu || network.spec.mtu > OverlayFault.pathMTU)
        }
        return Set(active.map(\.kind))
    }
}

extension NetworkSpec {
    package static let mtuOption = "com.docker.network.driver.mtu"

    /// The MTU that the overlay driver assumes between nodes.
    package var mtu: Int { driver.options[Self.mtuOption].flatMap { Int($0) } ?? 1_500 }
}
