import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore

/// A rebalance that is played on a copy of a cluster, to see what would come of it.
struct RebalanceDryRun: ForecastScript {
    private var rebalance: Rebalance

    init(_ plan: RebalancePlan) { rebalance = Rebalance(plan) }

    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
        rebalance.step(store, now: now)
    }

    mutating func receive(_ answer: Result<CommandOutcome, EngineError>, now: Moment) {
        rebalance.receive(answer, now: now)
    }

    var isThrough: Bool { rebalance.phase.isOver }

    /// As often as the console looks again.
    var pause: Duration? { .seconds(1) }

    var obstacles: [String] { rebalance.blocked.map { "\($0.name): \($0.obstacle.message)" } }
}
