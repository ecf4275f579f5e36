package import Basics
package import SwarmModel
package import SwarmStore

/// A safe drain for programs without a screen: ``SafeDrain``, and how far it has come.
package struct NodeDrain: GradualWork {
    package enum Standing: String, Hashable, Sendable {
        case moving
        /// Some services could not move: somebody has to decide.
        case held
        case stopping, restoring
        case drained, restored, failed
    }

    /// What becomes of one service's tasks on the node.
    package struct Service: Hashable, Sendable {
        package let name: String
        package let count: Int
        package let moved: Int
        /// Replacements that run elsewhere.
        package let healthy: Int
        /// Why it cannot move; `nil` if it can.
        package let obstacle: String?
    }

    package let node: NodeID
    package let name: String
    private var drain: SafeDrain

    package init(_ node: Node, parallelism: UInt64, in store: Store) {
        self.node = node.id
        name = node.displayName
        drain = SafeDrain(node, parallelism: parallelism, in: store)
    }

    /// Whether an earlier drain of the node left something behind that is to be taken back.
    package static func isHalfDone(_ node: Node, in store: Store) -> Bool {
        let mark = DrainMark(node: node.id, parallelism: 1)
        return DrainMark.marks(node)
            || store.services.contains {
                $0.spec.labels[DrainMark.label] != nil && mark.marks($0.spec)
            }
    }

    /// What somebody wants the node to be, whatever a safe drain has made of it meanwhile.
    package static func usualAvailability(of node: Node) -> NodeAvailability {
        DrainMark.marks(node) ? DrainMark.availability(of: node) : node.spec.availability
    }

    /// What to tell the cluster now; nothing while an answer is outstanding.
    package mutating func step(_ store: Store, now: Moment) -> [ClusterCommand] {
        drain.step(store, now: now)
    }

    package mutating func receive(_ answer: Result<CommandOutcome, EngineError>, now: Moment) {
        drain.receive(answer, now: now)
    }

    /// Puts everything back: the services' specs, then the node's availability.
    package mutating func cancel() { drain.cancel() }

    /// Drains the node although some could not move: their tasks stop first.
    package mutating func drainAnyway() { drain.drainAnyway() }

    package var standing: Standing {
        switch drain.phase {
        case .pausing, .moving: .moving
        case .held: .held
        case .draining: .stopping
        case .canceling: .restoring
        case .done: .drained
        case .canceled: .restored
        case .failed: .failed
        }
    }

    package var isOver: Bool { drain.phase.isOver }
    /// Whether it ended because the node was lost, with tasks on it that nobody could stop.
    package var isLost: Bool { drain.isLost }
    package var total: Int { drain.total }
    package var moved: Int { drain.moved }
    /// Why the cluster refused the last command, which is tried again.
    package var refusal: String? { drain.lastRefusal }

    package var services: [Service] {
        drain.items.map { item in
            var obstacle: String?
            if case .straggling(let reason) = item.state { obstacle = reason }
            return Service(
                name: item.name,
                count: item.count,
                moved: max(0, item.count - item.left),
                healthy: item.healthy,
                obstacle: obstacle
            )
        }
    }

    /// `moving web: 2 of 5 tasks moved, 2 healthy elsewhere`.
    package var words: String {
        switch drain.phase {
        case .pausing: return "pausing the node"
        case .moving:
            let item = drain.items.first { $0.state == .waiting || $0.state == .moving }
            if let item, item.waitsForUpdate { return "waiting for the update of \(item.name)" }
            let name = item.map { "moving \($0.name)" } ?? "moving"
            let count = Amount.count(drain.total, "task")
            return "\(name): \(drain.moved) of \(count) moved, \(drain.healthy) healthy elsewhere"
        case .held: return "some services cannot move"
        case .draining: return "draining what is left"
        case .canceling: return "putting everything back"
        case .done:
            return drain.isLost ? "the node was lost before it was empty" : "the node is drained"
        case .canceled: return "specs and node are as they were; what has moved stays"
        case .failed(let reason): return reason.words.english
        }
    }
}
