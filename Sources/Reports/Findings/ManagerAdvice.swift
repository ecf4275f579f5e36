import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The fixes that change the number of managers, with the nodes to choose.
struct ManagerAdvice {
    private let store: Store
    private let managers: [Node]
    /// The workers that can become managers, the active ones first.
    private let workers: [Node]

    init(_ store: Store) {
        self.store = store
        let nodes = store.nodes.sorted { NaturalOrder.isLess($0.displayName, $1.displayName) }
        managers = nodes.filter { $0.manager != nil }
        let ready = nodes.filter { $0.spec.role == .worker && $0.status.state == .ready }
        workers = ready.filter(\.acceptsNewTasks) + ready.filter { !$0.acceptsNewTasks }
    }

    /// Lets the swarm tolerate the failure of a manager.
    var moreTolerance: [Fix] {
        guard let lost = managers.first(where: { $0.manager?.reachability != .reachable }) else {
            return [promotion("use three managers", count: max(1, 3 - managers.count))]
        }
        let back = Fix("bring the unreachable managers back")
        guard let worker = workers.first else { return [back] }
        // An unreachable manager counts toward the quorum until it is demoted.
        let replacement = Fix(
            "replace \(lost.displayName)",
            .demote(node: store.argument(for: lost.id)),
            .promote(nodes: [store.argument(for: worker.id)])
        )
        return [back, replacement]
    }

    var oddNumber: [Fix] {
        let more = promotion("add a manager", count: 1)
        let spare =
            managers.first { $0.manager?.reachability != .reachable }
            ?? managers.last { $0.manager?.isLeader == false }
        guard let spare else { return [more] }
        let fewer = Fix("remove a manager", .demote(node: store.argument(for: spare.id)))
        // A promotion cannot complete while a manager that it needs for the quorum is unreachable.
        return spare.manager?.reachability == .reachable ? [more, fewer] : [fewer]
    }

    func promotion(
        _ title: LocalizedText,
        count: Int,
        among allowed: (Node) -> Bool = { _ in true }
    )
        -> Fix
    {
        let chosen = workers.filter(allowed).prefix(count)
        guard chosen.count == count else {
            return Fix("\(title), by joining more nodes", .shell("docker swarm join-token manager"))
        }
        return Fix(title, .promote(nodes: chosen.map { store.argument(for: $0.id) }))
    }
}

extension [Fix.Step] {
    /// Removes a node that is down.
    ///
    /// Swarm removes a Raft member only after a demotion, and cannot demote a manager that has left the Raft cluster.
    static func removing(_ node: Node, in store: Store) -> Self {
        let argument = store.argument(for: node.id)
        let isMember = node.spec.role == .manager && node.manager != nil
        return (isMember ? [.demote(node: argument)] : []) + [.remove(node: argument)]
    }
}
