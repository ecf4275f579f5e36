package import Basics
import SwarmModel

/// The round-robin position of each load balancer, which the kernel tracks separately on every
/// node.
package struct RoundRobinState: Hashable, Sendable {
    /// Identifies a service's load balancer on one network of one node.
    struct Key: Hashable, Comparable, Codable, Sendable {
        let node: NodeID
        let network: NetworkID
        let service: ServiceID

        static func < (lhs: Self, rhs: Self) -> Bool {
            if lhs.service != rhs.service { return lhs.service < rhs.service }
            return lhs.network == rhs.network ? lhs.node < rhs.node : lhs.network < rhs.network
        }
    }

    /// A task's sort key in a load balancer's round-robin order: its slot, then its ID.
    struct Turn: Hashable, Comparable, Codable, Sendable {
        let place: TaskSlot
        let task: TaskID

        init(_ task: SwarmTask) {
            place = task.slotKey
            self.task = task.id
        }

        static func < (lhs: Self, rhs: Self) -> Bool {
            lhs.place == rhs.place ? lhs.task < rhs.task : lhs.place < rhs.place
        }
    }

    private var last: [Key: Turn] = [:]

    package init() {}

    /// Returns the index of the backend after the last one used, starting with the first.
    ///
    /// `backends` are the current backends in rotation order.
    ///
    /// - Complexity: O(log n).
    func next(_ backends: [Backend], at key: Key) -> Int? {
        guard !backends.isEmpty else { return nil }
        guard let last = last[key] else { return 0 }
        let next = backends.partitioningIndex { last < Turn($0.task) }
        return next == backends.count ? 0 : next
    }

    mutating func record(_ backend: Backend, at key: Key) { last[key] = Turn(backend.task) }

    /// Discards the state of a removed service.
    package mutating func forget(_ service: ServiceID) {
        guard last.keys.contains(where: { $0.service == service }) else { return }
        last = last.filter { $0.key.service != service }
    }
}

/// Entries are encoded in key order, so that equal states produce equal bytes.
extension RoundRobinState: Codable {
    private struct Entry: Codable {
        let key: Key
        let turn: Turn
    }

    package init(from decoder: any Decoder) throws {
        let entries = try [Entry](from: decoder)
        last = Dictionary(entries.map { ($0.key, $0.turn) }) { $1 }
    }

    package func encode(to encoder: any Encoder) throws {
        let entries = last.sorted { $0.key < $1.key }.map { Entry(key: $0.key, turn: $0.value) }
        try entries.encode(to: encoder)
    }
}
