import Basics
import SwarmModel

/// Active task counts per service and node.
///
/// A service without active tasks uses no memory.
struct ServiceLoads: Sendable {
    private var positions: [ServiceID: Int32] = [:]
    private var tables: [NodeCounts] = []
    private var free: [Int32] = []

    /// A service's task counts per node, or `nil` if it has no active tasks.
    subscript(service: ServiceID) -> NodeCounts? {
        positions[service].map { tables[Int($0)] }
    }

    /// Returns the index of a service's per-node task counts, creating them if necessary.
    ///
    /// ``release(_:)`` frees the index.
    mutating func position(of service: ServiceID) -> Int32 {
        if let position = positions[service] { return position }
        let position = free.popLast() ?? Int32(tables.count)
        if Int(position) == tables.count { tables.append(NodeCounts()) }
        positions[service] = position
        return position
    }

    /// Frees a service's table if the service has no active tasks.
    mutating func release(_ service: ServiceID) {
        guard let position = positions[service], tables[Int(position)].isEmpty else { return }
        positions[service] = nil
        tables[Int(position)] = NodeCounts()
        free.append(position)
    }

    func count(_ position: Int32, on node: Int32) -> Int32 { tables[Int(position)][node] }

    func nodeCount(_ position: Int32) -> Int { tables[Int(position)].nodeCount }

    mutating func add(_ difference: Int32, to node: Int32, of position: Int32) {
        tables[Int(position)].add(difference, to: node)
    }

    mutating func add(_ difference: Int32, to node: Int32, of service: ServiceID) {
        add(difference, to: node, of: position(of: service))
        if difference < 0 { release(service) }
    }
}
