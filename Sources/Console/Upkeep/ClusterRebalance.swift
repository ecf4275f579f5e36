package import Basics
package import ClusterSession
import Operations
package import SwarmModel
package import SwarmStore

/// A rebalance for programs without a screen: its plan, and how far it has come.
package struct ClusterRebalance: ClusterOperation {
    /// A task that goes to another node.
    package struct Move: Hashable, Sendable {
        package let service: String
        package let from: String
        package let to: String
    }

    /// A service that would have to move, or could not.
    package struct Stay: Hashable, Sendable {
        package let service: String
        package let reason: String
    }

    private var rebalance: Rebalance
    private let names: [NodeID: String]

    /// - Parameters:
    ///   - word: the only service that may move; `nil` = all.
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
    /// - Throws: that there is no such service.
    package init(
        of word: String?,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(CommandRefusal) {
        let cluster = ClusterState(snapshot, receivedAt: now)
        var service: ServiceID?
        if let word { service = try NameResolver(cluster: cluster).service(word).id }
        rebalance = Rebalance(RebalancePlan(snapshot.store, only: service))
        names = cluster.nodeNames.mapValues(\.string)
    }

    private func name(of node: NodeID) -> String { names[node] ?? node.description }

    // MARK: - The plan

    package var moves: [Move] {
        rebalance.items.map {
            Move(service: $0.move.name, from: name(of: $0.move.from), to: name(of: $0.to))
        }
    }

    /// Services that would have to move, and may not.
    package var refusals: [Stay] {
        rebalance.plan.refusals.map { Stay(service: $0.name, reason: $0.obstacle.message) }
    }

    /// Whether nothing is to be done, not even to put back what an earlier one has left.
    package var isEmpty: Bool { rebalance.plan.isEmpty }
    /// Whether it puts back first what an earlier one has left half done; such services may move after it.
    package var takesBack: Bool { rebalance.plan.hasLeftovers }
    /// `3 tasks have to move, no fewer`.
    package var answer: String { rebalance.plan.answer.english }
    /// Set if the user named a service whose tasks must stop before they move.
    package var downtimeWarning: String? { rebalance.plan.downtimeWarning?.english }
    /// What plays it on a copy of the cluster.
    package var script: any ForecastScript { RebalanceDryRun(rebalance.plan) }

    // MARK: - Progress

    package var isOver: Bool { rebalance.phase.isOver }
    package var lastError: String? { rebalance.lastError }
    package var moved: Int { rebalance.moved }

    /// What was to move, did not come to run elsewhere, and was put back.
    package var undone: [Stay] {
        rebalance.blocked.map { Stay(service: $0.name, reason: $0.obstacle.message) }
    }

    /// `1 of 3 tasks moved; web: node1 → node3`.
    package var words: String {
        let count = "\(rebalance.moved) of \(Amount.count(rebalance.items.count, "task")) moved"
        guard let item = rebalance.current else { return count }
        return "\(count); \(item.move.name): \(name(of: item.move.from)) → \(name(of: item.to))"
    }

    package mutating func step(_ store: Store, now: Moment) -> [ClusterCommand] {
        rebalance.step(store, now: now)
    }

    package mutating func receive(_ answer: Result<CommandOutcome, EngineError>, now: Moment) {
        rebalance.receive(answer, now: now)
    }
}
