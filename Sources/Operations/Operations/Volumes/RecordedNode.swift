import Basics
import SwarmModel
import SwarmStore

/// A node gets a new ID when it joins the swarm again, but keeps its hostname and its volumes.
struct RecordedNode: Hashable, Codable, Sendable {
    let id: NodeID
    let hostname: String

    func node(in store: Store) -> Node? {
        if let node = store.node(id), node.status.state != .down { return node }
        let named = store.nodes.filter { $0.description.hostname == hostname }
        let ready = named.filter { $0.status.state != .down }
        if ready.count == 1 { return ready.first }
        return store.node(id) ?? (named.count == 1 ? named.first : nil)
    }
}

extension RecordedNode {
    init(_ node: Node) { self.init(id: node.id, hostname: node.description.hostname) }
}
