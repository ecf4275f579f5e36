import SwarmStore
import Basics
import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests the rollout screen on a running cluster, opened both at the start and later.
struct LiveRolloutTests {
    @Test(arguments: [(1, 3), (1, 9), (1, 30), (2, 9), (3, 10), (0, 2)])
    func `excludes slots that are scaled away during the update`(
        parallelism: UInt64,
        seconds: Int
    ) throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 8, image: "myapp:v1") {
            $0.update = UpdateConfig(parallelism: parallelism)
        }
        live.run(.seconds(20))
        live.command("rollout web")
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(seconds))
        try live.update("web") { $0.mode = .replicated(replicas: 4) }
        live.run(.seconds(60))
        #expect(live.text.contains("4/4 updated"))
        live.attachAgain()
        live.command("rollout web")
        #expect(live.text.contains("4/4 updated"))
    }

    @Test(arguments: [10, 30, 60, 120])
    func `an update paused by failures shows them however late the screen is opened`(
        seconds: Int
    ) throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 5, image: "myapp:v1")
        live.run(.seconds(20))
        try live.update("web") { $0.task.container.image = "myapp:crash" }
        live.run(.seconds(seconds))
        live.attachAgain()
        live.command("rollout web")
        #expect(live.text.contains("PAUSED"))
        #expect(!live.text.contains(" 0 failed"))
    }

    /// Returns a stalled update: five replicas, one per node, with start-first order.
    private func stalled() throws -> LiveCluster {
        var live = try LiveCluster()
        try live.create("one", replicas: 5) {
            $0.task.placement.maxReplicas = 1
            $0.update = UpdateConfig(order: .startFirst)
        }
        live.run(.seconds(20))
        try live.update("one") { $0.task.container.image = "plain:2.0" }
        live.run(.seconds(20))
        live.command("rollout one")
        return live
    }

    @Test func `the header reports no missing replica while a replacement task is pending`()
        throws
    {
        var live = try stalled()
        #expect(live.text.contains("tasks 5/5 running") && !live.text.contains("one 5/6"))
        try live.update("one") { $0.mode = .replicated(replicas: 7) }
        live.run(.seconds(20))
        #expect(live.text.contains("one update stalled") && live.text.contains("5/7 ready"))
    }

    @Test func `shows an update that no node can accept as stalled, with the cause and fixes`()
        throws
    {
        var live = try stalled()
        #expect(live.text.contains("✗ STALLED"))
        #expect(live.text.contains("max replicas per node limit exceed"))
        #expect(!live.text.contains("left"))
        #expect(
            live.text.contains(
                "Fix roll back, add a node, or raise max replicas and use stop-first"
            )
        )
        live.command("services")
        #expect(live.text.contains("✗ update stalled 0/5"))
    }

    @Test(arguments: ["a rollback", "stop-first"])
    func `a global service's update stalls on a port that the old task holds`(
        method: String
    ) throws {
        var live = try LiveCluster()
        try live.create("web", replicas: nil) {
            $0.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: 9002, publishMode: .host)
            ])
            $0.update = UpdateConfig(order: .startFirst)
        }
        live.run(.seconds(20))
        try live.update("web") { $0.task.container.image = "plain:2.0" }
        live.run(.seconds(20))
        live.command("services")
        #expect(live.text.contains("✗ update stalled 0/5"))
        live.command("why web")
        #expect(live.text.contains("is pending: host-mode port already in use"))
        live.command("rollout web")
        #expect(live.text.contains("✗ STALLED"))
        #expect(live.text.contains("Fix roll back, or use stop-first"))
        if method == "a rollback" {
            let service = try live.service("web")
            try live.perform(.rollbackService(service.id, version: service.meta.version))
        } else {
            try live.update("web") { $0.update?.order = .stopFirst }
        }
        live.run(.seconds(90))
        #expect(live.text.contains("5/5 updated"))
    }

    @Test func `a forecast explains a failing update that leaves the old tasks running`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 2) { $0.update = UpdateConfig(order: .startFirst) }
        live.run(.seconds(20))
        live.command("image web myapp:crash")
        #expect(live.details.contains("✗ fails repeatedly: task: non-zero exit"))
        #expect(!live.text.contains("No tasks move"))
    }

    @Test func `does not count pending tasks as in progress when there is no update`() throws {
        var live = try LiveCluster()
        try live.create("a", replicas: 2) {
            $0.task.placement.constraints = ["node.labels.for==a"]
        }
        live.run(.seconds(10))
        try live.update("a") { $0.mode = .replicated(replicas: 3) }
        live.run(.seconds(10))
        live.command("rollout a")
        #expect(live.text.contains("NO UPDATE"))
        #expect(live.text.contains("0/3 updated, 3 pending"))
        #expect(live.text.contains("needs a forced update (r)"))
        #expect(!live.text.contains("in progress"))
    }

    @Test(arguments: ["a rollback", "add a node", "raise max replicas and use stop-first"])
    func `each suggested fix unblocks the update`(method: String) throws {
        var live = try stalled()
        switch method {
        case "a rollback":
            let service = try live.service("one")
            try live.perform(.rollbackService(service.id, version: service.meta.version))
        case "add a node":
            try live.perform(.addNode(NewNode(hostname: "node6", role: .worker)))
        default:
            try live.update("one") {
                $0.task.placement.maxReplicas = 2
                $0.update?.order = .stopFirst
            }
        }
        live.run(.seconds(90))
        #expect(live.text.contains("complete"))
        #expect(live.text.contains("5/5 updated"))
    }
}

extension LiveRolloutTests {
    @Test func `the window title tracks a rollout, and completion is reported once`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 4, image: "myapp:v1")
        live.run(.seconds(20))
        #expect(live.driver.model.windowTitle == "skep test")
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(5))
        #expect(live.driver.model.windowTitle.string.hasSuffix("/4 · skep test"))
        live.run(.seconds(60))
        #expect(live.driver.model.windowTitle == "skep test")
        #expect(live.notices == ["web: update completed"])
    }

    @Test func `shows a second running task of a slot`() {
        var demo = DemoCluster()
        demo.beginUpdate()
        demo.builder.task(demo.web, slot: 1, on: demo.nodes[2], .running, ago: .seconds(5))
        var driver = ConsoleDriver(demo.builder)
        driver.command("rollout shop_web")
        let running = demo.builder.store.tasks(of: demo.web, in: .slot(1))
            .filter { $0.state == .running }
        #expect(running.count == 2)
        for task in running { #expect(driver.text.contains("\(task.id.short.prefix(5)) ●")) }
    }
}
