import Basics
import Reports
import SwarmModel
import SwarmStore

/// Identifies a slot across services: the service, and the replica number or node.
struct ServiceSlot: Hashable, Sendable {
    let service: ServiceID
    let slot: TaskSlot

    init(_ task: SwarmTask) {
        service = task.serviceID
        slot = task.slotKey
    }
}

/// Maps slots to numbers in their default order, so that lookups need no name comparisons.
///
/// The mapping is valid until a service or node is added, removed or renamed.
struct SlotOrder: Sendable {
    private struct Service {
        let rank: UInt64
        let urgency: Urgency
        /// Whether the service's nodes are ordered by name.
        ///
        /// For a removed service, they are ordered by ID.
        let hasNamedNodes: Bool
    }

    private static let nodeBit: UInt64 = 1 << 39
    private static let serviceShift: UInt64 = 40
    private static let urgencyShift: UInt64 = 61

    private let failing: FailingSlots
    private var services: [ServiceID: Service] = [:]
    private var namedNodes: [NodeID: UInt64] = [:]
    private var nodes: [NodeID: UInt64] = [:]

    /// Builds the order in O(services), plus O(nodes log nodes) if any service is not replicated.
    ///
    /// - Parameters:
    ///   - services: The services, in display order.
    ///   - urgent: The slots and services that come first.
    ///   - cluster: The cluster that contains the services.
    init(_ services: [ServiceID], urgent: UrgentRows, in cluster: ClusterState) {
        failing = urgent.slots
        var all: Set<NodeID> = []
        for (rank, id) in services.enumerated() {
            let service = cluster.store.service(id)
            let isGlobal = service?.isReplicated == false
            self.services[id] = Service(
                rank: UInt64(rank),
                urgency: urgent[.service(id)],
                hasNamedNodes: isGlobal
            )
            guard service == nil || isGlobal else { continue }
            if all.isEmpty { all = Set(cluster.nodeOrder) }
            for case .node(let node) in cluster.store.slotKeys(of: id) { all.insert(node) }
        }
        let byID = all.sorted()
        for (rank, node) in byID.enumerated() { nodes[node] = UInt64(rank) }
        let named = byID.map { (name: cluster.nodeName($0).string, node: $0) }.sorted {
            $0.name == $1.name ? $0.node < $1.node : NaturalOrder.isLess($0.name, $1.name)
        }
        for (rank, entry) in named.enumerated() { namedNodes[entry.node] = UInt64(rank) }
    }

    /// Returns a slot's position in the order, or `nil` if its service or node is unknown.
    func rank(of slotKey: ServiceSlot) -> UInt64? {
        guard let service = services[slotKey.service] else { return nil }
        let isUrgent = service.urgency == .updating || failing.contains(slotKey)
        let urgency = isUrgent ? service.urgency : .normal
        let start = urgency.rawValue << Self.urgencyShift | service.rank << Self.serviceShift
        switch slotKey.slot {
        case .slot(let slot): return start | UInt64(max(0, slot))
        case .node(let node):
            guard let rank = service.hasNamedNodes ? namedNodes[node] : nodes[node] else {
                return nil
            }
            return start | Self.nodeBit | rank
        }
    }
}
