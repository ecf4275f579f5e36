import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests rollouts where old and new tasks share an image, both simulated and through an engine.
struct PartialRolloutTests {
    private func cluster(
        attached: Bool,
        replicas: UInt64? = 5,
        _ change: (inout ServiceSpec) -> Void = { _ in }
    ) throws -> LiveCluster {
        var live = try LiveCluster()
        try live.create("web", replicas: replicas, image: "myapp:v1") {
            $0.update = UpdateConfig(delay: .seconds(20))
            change(&$0)
        }
        live.run(.seconds(20))
        if attached { live.attachToEngine() }
        live.command("rollout web")
        return live
    }

    /// Returns the screen's text for a console that watched from the start and for a new console.
    private func accounts(_ live: LiveCluster) -> [String] {
        var late = live
        late.attachAgain()
        late.command("rollout web")
        return [live.text, late.text]
    }

    @Test(arguments: [false, true], [5, nil] as [UInt64?])
    func `a port change replaces each task in turn`(attached: Bool, replicas: UInt64?) throws {
        var live = try cluster(attached: attached, replicas: replicas)
        try live.update("web") {
            $0.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8080)])
        }
        live.run(.seconds(15))
        for message in accounts(live) {
            #expect(message.contains("1/5 updated") && !message.contains("already up to date"))
        }
        live.run(.seconds(200))
        for message in accounts(live) {
            #expect(message.contains("complete") && message.contains("5/5 updated"))
        }
    }

    @Test(arguments: [false, true])
    func `keeps tasks that satisfy a new constraint and excludes them from batches`(attached: Bool)
        throws
    {
        var live = try cluster(attached: attached)
        try live.update("web") {
            $0.task.placement.constraints = ["node.hostname != node4", "node.hostname != node5"]
        }
        live.run(.seconds(15))
        for message in accounts(live) {
            #expect(message.contains("4/5 updated, batch 2/2"))
            #expect(message.ranges(of: "already up to date").count == 3)
        }
        live.run(.seconds(100))
        for message in accounts(live) {
            #expect(message.contains("complete") && message.contains("5/5 updated"))
        }
    }

    @Test(arguments: [false, true])
    func `rolling back a port change halfway leaves all tasks up to date`(attached: Bool) throws {
        var live = try cluster(attached: attached)
        try live.update("web") {
            $0.endpoint = EndpointSpec(ports: [PortConfig(targetPort: 80, publishedPort: 8080)])
        }
        live.run(.seconds(15))
        let web = try live.service("web")
        try live.perform(.rollbackService(web.id, version: web.meta.version))
        live.run(.seconds(100))
        for message in accounts(live) {
            #expect(message.contains("rollback complete") && message.contains("5/5 updated"))
            #expect(!message.contains("automatic"))
        }
    }

    @Test(arguments: [false, true])
    func `an automatically rolled back update reports its failures`(attached: Bool) throws {
        var live = try cluster(attached: attached) { $0.update?.failureAction = .rollback }
        try live.update("web") { $0.task.container.image = "myapp:crash" }
        live.run(.seconds(100))
        for message in accounts(live) {
            #expect(message.contains("automatic rollback complete"))
            #expect(
                message.contains(#/✗ ROLLED BACK crash → v1 .* Cause web.\d exited with code 1/#)
            )
        }
    }

    @Test(
        arguments: ["a rollback", "a forced update"],
        [false, true]
    )
    func `an update stalls when its new task is lost with its node, until a fix is applied`(
        method: String,
        attached: Bool
    ) throws {
        var live = try cluster(attached: attached, replicas: nil) { $0.update?.delay = .zero }
        try live.perform(.fault(.powerOff(live.node("node4").id)))
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(90))
        for message in accounts(live) {
            #expect(message.contains("✗ STALLED"))
            #expect(message.contains("Swarm is waiting for a new task on node4, which is down"))
            #expect(
                message.contains("Fix roll back, or force an update")
            )
        }
        live.command("why web")
        #expect(live.text.contains("✗ Swarm is waiting for a new task on node4"))
        live.command("services")
        live.type("^z")
        #expect(live.text.contains("✗ update stalled"))
        live.command("rollout web")
        let web = try live.service("web")
        if method == "a rollback" {
            try live.perform(.rollbackService(web.id, version: web.meta.version))
        } else {
            try live.update("web") { $0.task.forceUpdate = 1 }
        }
        live.run(.seconds(120))
        #expect(try live.service("web").updateStatus?.state.isActive == false)
        #expect(live.text.contains("complete"), "\(live.text)")
    }

    @Test func `a task that was starting after the update ended does not stay in progress`() throws
    {
        var live = try cluster(attached: false, replicas: 1)
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(100))
        let task = try #require(live.store.allTasks.first { $0.state == .running })
        try live.perform(.removeContainer(task.id))
        live.run(.seconds(2))
        live.attachAgain()
        live.command("rollout web")
        #expect(live.text.contains("0/1 updated, 1 in progress"))
        live.run(.seconds(30))
        #expect(live.text.contains("1/1 updated") && !live.text.contains("in progress"))
    }

    @Test(arguments: [false, true], [5, nil] as [UInt64?])
    func `why and status report a stalled update as the rollout screen does`(
        attached: Bool,
        replicas: UInt64?
    ) throws {
        var live = try cluster(attached: attached, replicas: replicas) {
            $0.update?.order = .startFirst
            $0.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: 9002, publishMode: .host)
            ])
        }
        try live.update("web") { $0.task.container.image = "myapp:v2" }
        live.run(.seconds(20))
        let variants =
            "possible fixes: roll back, \(replicas == nil ? "" : "add a node, ")or use stop-first"
        live.command("why web")
        #expect(live.text.contains(variants) && live.text.contains("9002/tcp is used by web"))
        #expect(!live.text.contains("The task would run on"))
        let finding = try #require(live.findings.first)
        #expect(
            finding.reason.contains("port already in use") && finding.reason.hasSuffix(variants)
        )
    }
}
