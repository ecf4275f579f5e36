import Basics
import SwarmModel

/// The scheduler's per-node data for ranking and filtering.
///
/// It is small and flat because it is scanned sequentially.
struct NodeInfo: Sendable {
    /// The node's capacity minus its tasks' reservations, which is negative if the node is
    /// overcommitted (ACC-2).
    var availableCPU: Int64 = 0
    var availableMemory: Int64 = 0
    /// The number of tasks on the node that are meant to run (RNK-3).
    var activeTasks: Int32 = 0
    /// The number of tasks on the node in states from assigned to running, regardless of their
    /// desired state.
    var heldTasks: Int32 = 0
    /// The cluster-wide sequence number of the last task assignment to this node.
    ///
    /// Among equally ranked nodes, the scheduler picks the node with the lowest number.
    var turn: UInt32 = 0
    /// Whether the node is in the store.
    ///
    /// A removed node is kept while it still has tasks.
    var exists = false
    /// Whether the node's status is ready and its availability is active.
    var acceptsNewTasks = false
}

/// The host-mode ports in use on one node, with the number of tasks that use each.
struct HostPorts: Sendable {
    private var holders: [UInt32: Int32] = [:]

    /// Packs a protocol and a published port into one number (SCH-24).
    static func key(of port: PortConfig) -> UInt32? {
        guard port.isFixedOnHost else { return nil }
        let transport: UInt32 =
            switch port.transport {
            case .tcp: 0
            case .udp: 1
            case .sctp: 2
            }
        return transport << 16 | port.publishedPort & 0xFFFF
    }

    /// The host-mode ports that a task requests or uses.
    static func keys(of task: SwarmTask) -> [UInt32] {
        guard let ports = task.endpoint?.ports, !ports.isEmpty else { return [] }
        return ports.compactMap(key)
    }

    func isInUse(_ key: UInt32) -> Bool { holders[key] != nil }

    mutating func add(_ difference: Int32, to keys: [UInt32]) {
        for key in keys {
            let count = (holders[key] ?? 0) + difference
            holders[key] = count == 0 ? nil : count
        }
    }
}

/// Accounting for generic resources: those that a node advertises, minus those assigned to its
/// tasks.
enum GenericResourcePool {
    /// The available amount of a resource kind.
    static func available(
        _ kind: String,
        of listed: [GenericResource],
        given: [GenericResource]
    ) -> Int64 {
        let names = free(kind, of: listed, given: given)
        let counted = total(kind, of: listed) - total(kind, of: given)
        return Int64(names.count) + counted
    }

    /// Returns the resources to assign to a task: the first free named resources, then discrete
    /// units (ACC-3).
    static func take(
        _ desired: [GenericResource],
        of listed: [GenericResource],
        given: [GenericResource]
    ) -> [GenericResource] {
        var taken: [GenericResource] = []
        for want in desired {
            let names = free(want.kind, of: listed, given: given + taken)
            let amount = amount(of: want)
            let named = names.prefix(Int(clamping: amount))
            taken += named.map { .named(kind: want.kind, value: $0) }
            let rest = amount - Int64(named.count)
            if rest > 0 { taken.append(.discrete(kind: want.kind, value: rest)) }
        }
        return taken
    }

    /// The amount that one reservation entry requests.
    static func amount(of resource: GenericResource) -> Int64 {
        if case .discrete(_, let value) = resource { return value }
        return 1
    }

    private static func total(_ kind: String, of resources: [GenericResource]) -> Int64 {
        resources.reduce(0) { sum, resource in
            if case .discrete(kind, let value) = resource { return sum &+ value }
            return sum
        }
    }

    /// The unassigned named resources of a kind, in the order in which the node lists them.
    private static func free(
        _ kind: String,
        of listed: [GenericResource],
        given: [GenericResource]
    ) -> [String] {
        listed.compactMap { resource in
            guard case .named(kind, let name) = resource, !given.contains(resource) else {
                return nil
            }
            return name
        }
    }
}
