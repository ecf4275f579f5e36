import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore
import Testing

struct RecoveryTextTests {
    @Test(arguments: [
        (
            [RecoveryPlan.Member.State.unreachable, .noLeader, .unreachable],
            "--force-new-cluster m1"
        ),
        ([.noLeader, .noLeader, .unreachable], "cannot tell which of m0, m1"),
        ([.noLeader, .running, .unreachable], "--force-new-cluster NODE"),
        ([.failed, .unreachable, .unreachable], "needs a manager that is running"),
    ])
    func `recommends a manager only if no other one runs`(
        states: [RecoveryPlan.Member.State],
        advice: String
    ) {
        let demo = DemoCluster()
        let managers = states.enumerated().map { index, state in
            var manager = RecoveryPlan.Member(id: demo.nodes[index], name: "m\(index)", address: "")
            manager.state = state
            return manager
        }
        let text = RecoveryText(RecoveryPlan(managers), store: demo.builder.store)
        #expect(text.steps.last?.english.contains(advice) == true)
    }
}
