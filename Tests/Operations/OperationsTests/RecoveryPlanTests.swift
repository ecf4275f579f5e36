import Basics
import Operations
import SwarmModel
import SwarmStore
import Testing

struct RecoveryPlanTests {
    typealias State = RecoveryPlan.Member.State

    private func plan(_ states: [State]) throws -> RecoveryPlan {
        let nodes = try TestCluster(managers: 1, workers: 4).store.nodes
        return RecoveryPlan(
            zip(nodes, states).enumerated().map { index, pair in
                var manager = RecoveryPlan.Member(
                    id: pair.0.id,
                    name: "m\(index)",
                    address: ""
                )
                manager.state = pair.1
                return manager
            }
        )
    }

    @Test(arguments: [
        ([State.noLeader, .unreachable, .unreachable], RecoveryPlan.Rejection?.none),
        ([.noLeader, .hasLeader, .unreachable], .quorumExists),
        ([.noLeader, .running, .running], .quorumPossible),
        ([.notManager, .unreachable, .unreachable], .notSurvivor),
        ([.noLeader, .locked, .unreachable], .autolock),
    ])
    func `forcing is refused unless no quorum can exist`(
        states: [State],
        expected: RecoveryPlan.Rejection?
    ) throws {
        let plan = try plan(states)
        #expect(plan.rejection(ofForcing: plan.managers[0]) == expected)
    }
}
