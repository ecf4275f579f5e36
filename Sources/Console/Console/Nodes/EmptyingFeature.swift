import Basics
import Localization
import Reports
import SwarmModel
import SwarmStore

/// A draining node that still has running tasks.
struct EmptyingNode: Sendable {
    /// The title of the user's operation.
    let title: SafeText
    /// Whether a snapshot has shown the node as drained.
    ///
    /// The engine's response to the drain request can arrive before that snapshot.
    var isSeen = false
}

/// The draining nodes that still run tasks.
struct EmptyingFeature: ConsoleFeature {
    fileprivate(set) var nodes: [NodeID: EmptyingNode] = [:]

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .handled(.snapshot) where model.history.past == nil: model.reportEmptyNodes()
        default: break
        }
        return []
    }
}

// Tracks an ordinary `--availability drain`, which Swarm accepts immediately but which is complete
// only when the node is empty.
extension ConsoleModel {
    /// Starts tracking an accepted drain if the node still has tasks, and returns whether it does.
    mutating func awaitsEmptyNode(_ operation: Operation) -> Bool {
        guard case .availability(let id, let availability)? = operation.change else { return false }
        emptying.nodes[id] = nil
        guard availability == .drain, let left = cluster?.runningTasks(on: id), left > 0 else {
            return false
        }
        emptying.nodes[id] = EmptyingNode(title: operation.title)
        toast("\(operation.title): waiting for \(Amount.count(left, "task")) to stop", .information)
        return true
    }

    /// Reports the draining nodes that have become empty.
    fileprivate mutating func reportEmptyNodes() {
        guard !emptying.nodes.isEmpty, let cluster else { return }
        for (id, node) in emptying.nodes.sorted(by: { $0.key < $1.key }) {
            guard cluster.store.node(id)?.spec.availability == .drain else {
                if node.isSeen || cluster.store.node(id) == nil { emptying.nodes[id] = nil }
                continue
            }
            emptying.nodes[id]?.isSeen = true
            guard cluster.runningTasks(on: id) == 0 else { continue }
            emptying.nodes[id] = nil
            toast("\(node.title): done", .success)
        }
    }
}
