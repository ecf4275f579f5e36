import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct LiveStackTests {
    /// Returns the table row of a stack with a plain service and a customized one, and whether the
    /// row has a problem.
    private func row(
        _ change: (inout ServiceSpec) -> Void,
        then update: (inout ServiceSpec) -> Void = { _ in }
    ) throws -> (message: String, isFaulty: Bool) {
        var live = try LiveCluster()
        try live.create("S_web", replicas: 2) { $0.labels = [StackLabel.namespace: "S"] }
        try live.create("S_app", image: "alpine") {
            $0.labels = [StackLabel.namespace: "S"]
            $0.task.container.command = ["sleep", "1d"]
            change(&$0)
        }
        live.run(.seconds(20))
        try live.update("S_app", update)
        live.run(.seconds(60))
        live.command("stacks")
        let message = live.text
        live.type("^z")
        return (message, !live.text.contains("no problems found"))
    }

    @Test(arguments: [
        ServiceMode.replicated(replicas: 1), .replicatedJob(maxConcurrent: 1, totalCompletions: 1),
    ])
    func `a stack does not count completed tasks as missing`(mode: ServiceMode) throws {
        let row = try row {
            $0.mode = mode
            $0.task.container.command = ["true"]
            $0.task.restart = RestartPolicy(condition: .onFailure)
        }
        #expect(row.message.contains("● running") && !row.isFaulty)
    }

    @Test func `a stack is not running if its global service has no restarts left`() throws {
        let row = try row {
            $0.mode = .global
            $0.task.container.command = ["false"]
            $0.task.restart = RestartPolicy(delay: .seconds(1), maxAttempts: 1)
        }
        #expect(row.message.contains("✗ app: no restarts left") && row.isFaulty)
    }

    @Test func `a stack with a stalled update has a problem even if all replicas run`() throws {
        let row = try row {
            $0.update = UpdateConfig(order: .startFirst)
        } then: {
            $0.task.resources.reservations.memoryBytes = 1 << 50
            $0.task.forceUpdate = 1
        }
        #expect(row.message.contains("✗ app: update stalled 0/1") && row.isFaulty)
    }

    @Test func `keeps a stack's network that other services use and says so in the dialog`() throws
    {
        let labels = [StackLabel.namespace: "S"]
        var live = try LiveCluster()
        try live.perform(.createNetwork(NetworkSpec(name: "S_default", labels: labels)))
        let network = try #require(live.store.networks.first { $0.spec.name == "S_default" }).id
        for name in ["S_web", "other"] {
            try live.create(name) {
                if name == "S_web" { $0.labels = labels }
                $0.task.networks = [NetworkAttachmentSpec(target: network)]
            }
        }
        live.run(.seconds(20))
        live.command("stack rm S")
        #expect(
            live.text.contains("S_default is kept because it is used outside the stack by other")
        )
        #expect(live.text.contains("This also removes 0 networks"))
        live.type("<esc>")
        try live.perform(.removeService(live.service("S_web").id))
        live.run(.seconds(20))
        live.command("stacks")
        #expect(live.text.contains("S 0 0/0 - no services"))
    }
}
