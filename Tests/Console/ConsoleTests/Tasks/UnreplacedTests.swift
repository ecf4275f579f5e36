import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests that a dialog predicts a replacement task only if the restart policy creates one.
struct UnreplacedTests {
    /// Returns a cluster whose replica was killed `kills` times, and the name of the replica's
    /// node.
    private func replica(_ policy: RestartPolicy, kills: Int, workload: String? = nil) throws -> (
        LiveCluster, String
    ) {
        var live = try LiveCluster()
        let id = try live.create("web") {
            $0.task.restart = policy
            $0.labels["skep.workload"] = workload
            $0.task.placement.constraints = ["node.role==worker"]
        }
        live.run(.seconds(10))
        for _ in 0..<kills {
            let task = try #require(live.store.currentTask(of: id, in: .slot(1)))
            try live.perform(.removeContainer(task.id))
            live.run(.seconds(10))
        }
        let node = live.store.currentTask(of: id, in: .slot(1))?.nodeID
        return (live, try #require(node.flatMap { live.store.node($0) }).displayName)
    }

    @Test(
        arguments: [
            (RestartPolicy(condition: .none), 0, false), (RestartPolicy(maxAttempts: 2), 1, true),
            (RestartPolicy(maxAttempts: 2), 2, false),
            (RestartPolicy(maxAttempts: 2, window: .seconds(8)), 2, true),
        ],
        ["drain --now NODE", "fault kill NODE", "leave NODE", "rm node NODE", "kill web.1"]
    )
    func `RST-10 a dialog predicts correctly whether a task is replaced`(
        scenario: (policy: RestartPolicy, kills: Int, isReplaced: Bool),
        line: String
    ) throws {
        var (live, node) = try replica(scenario.policy, kills: scenario.kills)
        let web = try live.service("web").id
        let old = live.store.currentTask(of: web, in: .slot(1))?.id
        live.preview(line.replacing("NODE", with: node))
        let warning = "web: 1 task will not be replaced because of the restart policy"
        #expect(live.text.contains(warning) != scenario.isReplaced)
        let name = [node, "web.1"].first { live.text.contains("type \($0) to confirm") }
        live.type((name ?? "") + "<enter>")
        live.run(.seconds(60))
        let task = try #require(live.store.currentTask(of: web, in: .slot(1)))
        #expect(task.isDesired == scenario.isReplaced)
        #expect((task.id != old) == scenario.isReplaced)
    }

    @Test func `a drain warns about a task whose replacement is already pending`() throws {
        var live = try LiveCluster()
        try live.create("api", replicas: 2) {
            $0.task.restart = RestartPolicy(condition: .none)
            $0.task.placement.maxReplicas = 1
            $0.update = UpdateConfig(order: .startFirst)
        }
        live.run(.seconds(10))
        try live.update("api") { $0.task.placement.constraints = ["node.hostname==none"] }
        live.run(.seconds(10))
        let tasks = live.store.tasks(of: try live.service("api").id)
        let pending = try #require(tasks.first { $0.state == .pending })
        let host = try #require(tasks.first { $0.isServing && $0.slot == pending.slot }?.nodeID)
        live.preview("drain \(try #require(live.store.node(host)).displayName)")
        #expect(live.text.contains("api: 1 task will stay pending"))
        #expect(!live.text.contains("✓"))
    }

    @Test func `a safe drain replaces a task that the restart policy would not`() throws {
        var (live, node) = try replica(
            RestartPolicy(condition: .none),
            kills: 0,
            workload: "server"
        )
        live.command("safe-drain \(node)")
        #expect(live.details.contains("web.1 \(node) → node") && !live.details.contains("▲ web"))
        live.type("<enter>")
        live.run(.seconds(60))
        #expect(live.store.tally(of: try live.service("web").id).running == 1)
        #expect(live.store.tally(on: try live.node(node).id).running == 0)
    }
}
