import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests rebalancing random clusters after a temporary node outage.
struct RandomRebalanceTests {
    private func stage(_ seed: UInt64) throws -> RebalanceStage {
        var random = SeededGenerator(seed: seed)
        let nodes = Int.random(in: 3...5, using: &random)
        var stage = try RebalanceStage(seed: seed, nodes: nodes)
        for number in 1...Int.random(in: 3...6, using: &random) {
            let replicas = UInt64.random(in: 1...7, using: &random)
            let kind = Int.random(in: 0..<10, using: &random)
            try stage.create("s\(number)", replicas: kind == 0 ? nil : replicas) {
                if kind == 1 { $0.task.placement.constraints = ["node.hostname != node2"] }
                if kind == 2 {
                    $0.task.container.mounts = [Mount(source: "data\(number)", target: "/data")]
                }
                if kind == 3 { $0.task.resources.reservations.memoryBytes = 64 << 20 }
            }
        }
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node\(Int.random(in: 2...nodes, using: &random))")
        return stage
    }

    @Test(arguments: 1...50 as ClosedRange<UInt64>)
    func `uses the minimum number of moves and never drops a service below its replicas`(
        seed: UInt64
    ) throws {
        var stage = try stage(seed)
        let before = stage.store
        let specs = before.services.map(\.spec)
        let plan = try stage.begin()
        #expect(try stage.follow(atMost: 600), "it does not end")
        let rebalance = try #require(stage.rebalance)
        #expect(rebalance.blocked.isEmpty, "\(rebalance.blocked)")
        #expect(rebalance.moved == plan.moves.count)
        #expect(stage.short == [])
        #expect(stage.store.services.map(\.spec) == specs)
        stage.run(.seconds(10))
        #expect(RebalancePlan(stage.store).isEmpty, "it is not level")
        // The number of relocated tasks equals the number of moves.
        let slots = before.allTasks.filter { $0.desiredState <= .running }
        let stayed = slots.count { stage.store.task($0.id)?.desiredState == .running }
        #expect(slots.count - stayed == plan.moves.count)
        var least = LeastMoves(before)
        let squares = LeastMoves.squares(stage.store)
        let isTooMany = least.isPossible(inFewerThan: plan.moves.count, squares: squares)
        #expect(!isTooMany)
    }
}
