import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

/// Tests forecasts and placement explanations on a running simulated cluster.
struct LiveForecastTests {
    @Test(arguments: [false, true])
    func `predicts that a port held by a stopping task is released soon`(attached: Bool) throws {
        let endpoint = EndpointSpec(
            ports: [PortConfig(targetPort: 80, publishedPort: 8_080, publishMode: .host)]
        )
        var live = try LiveCluster(workers: 0)
        if attached { live.attachToEngine() }
        try live.create("old", image: "alpine") {
            // The process ignores the stop signal and has a ten-second grace period.
            $0.task.container.command = ["sleep", "1d"]
            $0.endpoint = endpoint
        }
        live.run(.seconds(20))
        try live.update("old") { $0.mode = .replicated(replicas: 0) }
        live.run(.seconds(1))
        try live.create("new", replicas: 0) { $0.endpoint = endpoint }
        live.command("whatif scale new 1")
        #expect(live.text.contains("new.1 new on node1"))
        #expect(!live.text.contains("✗ pending"))
        try live.update("new") { $0.mode = .replicated(replicas: 1) }
        live.run(.seconds(1))
        live.command("why new")
        #expect(live.text.contains("s, after a stopping task exits"))
        #expect(live.text.contains("8080/tcp is used by old.1 (stopping)"))
        live.run(.seconds(10))
        live.command("services")
        #expect(live.text.contains("new 1/1 ● running"))
    }

    @Test(arguments: [
        ("false", "app.2 ✗ fails permanently: task: non-zero exit"), ("true", "app.2 completes"),
    ])
    func `predicts a single exit for a task that is never restarted`(
        command: String,
        message: String
    )
        throws
    {
        var live = try LiveCluster()
        try live.create("app", image: "alpine") {
            $0.task.container.command = [command]
            $0.task.restart = RestartPolicy(condition: .none)
        }
        live.run(.seconds(20))
        live.command("scale app 2")
        #expect(live.details.contains(message))
    }

    @Test func `a kill in each of two slots is no crash loop`() throws {
        var live = try LiveCluster()
        live.attachToEngine()
        try live.create("web", replicas: 3)
        live.run(.seconds(60))
        for slot in 1...2 {
            live.command("kill web.\(slot)")
            live.type("<enter>")
            live.run(.seconds(10))
        }
        #expect(live.store.allTasks.count(where: \.hasFailed) == 2)
        live.command("kill web.3")
        #expect(live.details.contains("web.3"))
        #expect(!live.details.contains("No such container"))
    }

    @Test(arguments: [1, 3])
    func `predicts a stalled update regardless of the number of managers`(managers: Int)
        throws
    {
        var live = try LiveCluster(managers: managers, workers: 0)
        try live.create("a") { $0.task.placement.constraints = ["node.labels.for==a"] }
        live.run(.seconds(20))
        live.command("restart a")
        #expect(live.details.contains("with unfinished updates: a"))
    }

    @Test func `a forecast opens with the worst outcome, or says that nothing is lost`()
        throws
    {
        var live = try LiveCluster(workers: 2)
        try live.create("web", replicas: 3)
        try live.create("db")
        live.run(.seconds(20))
        live.command("whatif pause node3")
        #expect(live.text.contains("✓ No tasks move"))
        live.command("whatif image web web:crash")
        #expect(live.text.contains("✗ The update of web does not complete"))
        live.command("whatif image db other:2.0")
        #expect(live.text.contains("✗ db will be down for up to"))
        try live.update("web") { $0.task.placement.maxReplicas = 1 }
        live.run(.seconds(20))
        live.command("whatif scale web 5")
        #expect(
            live.text.contains("▲ 2 tasks cannot be scheduled, including web.4: no suitable node")
        )
        live.command("whatif image web other:2.0")
        #expect(live.text.contains("✓ The change succeeds; fewer replicas of web run for up to"))
    }

    @Test func `w shows which filter rejects a task on how many nodes, and a fix`() throws {
        var live = try LiveCluster(workers: 2)
        try live.create("far") {
            $0.task.placement.constraints = ["node.labels.disk == ssd"]
        }
        live.run(.seconds(5))
        live.command("why far")
        #expect(live.text.contains("✗ No suitable node: constraints not satisfied on 3 nodes"))
        #expect(live.text.contains("label a node: skep label node NODE disk=ssd"))
        try live.update("far") { $0.task.placement.constraints = [] }
        live.run(.seconds(20))
        live.command("why far.1")
        #expect(live.text.contains("✓ The task is on node"))
    }

    @Test func `a forecast's duration ends at the last task change and ignores internal events`()
        throws
    {
        var live = try LiveCluster()
        try live.create("one", replicas: 5) {
            $0.task.placement.maxReplicas = 1
            $0.update = UpdateConfig(order: .startFirst)
        }
        live.run(.seconds(20))
        live.command("whatif image one plain:2.0")
        #expect(live.text.contains("Stalls after 0."))
        #expect(live.text.contains("with unfinished updates: one"))
    }
}
