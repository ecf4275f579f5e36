import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// Tests rollbacks after retries with docker, which erase the previous spec and the old tasks.
struct ForgottenReleaseTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func deployWithDocker(web: String, api: String) throws {
        for (name, tag) in [("s_web", web), ("s_api", api)] {
            try cluster.docker(
                try cluster.update(name) { $0.task.container.image = "plain:" + tag }
            )
        }
        cluster.run(.seconds(300))
    }

    @Test(arguments: [("plain:2.0", true, "plain:2.0"), ("other:crash", false, "plain:1.0")])
    mutating func `a service returns to skep's last release only if that was seen to converge`(
        image: String,
        converges: Bool,
        expected: String
    ) throws {
        try cluster.create(replicas: 1)
        try cluster.skep(try cluster.update { $0.task.container.image = image })
        cluster.run(.seconds(60))
        if converges {
            let id = try cluster.service().id
            try cluster.skep(try #require(ReleaseRecord.confirming(id, in: cluster.store)))
        }
        for _ in 1...2 {
            try cluster.docker(try cluster.update { $0.task.container.image = "plain:crash" })
            cluster.run(.seconds(120))
        }
        try #require(!cluster.store.allTasks.contains { $0.image == image })
        try cluster.rollBack()
        #expect(cluster.images() == [expected])
    }

    @Test mutating func `Swarm's rollback is no repair, although docker has cleared its status`()
        throws
    {
        func web(_ tag: String) -> String {
            "web: {image: 'plain:\(tag)', deploy: {update_config: {failure_action: rollback}}}"
        }
        try cluster.deploy(web("1"), "api: {image: 'plain:1'}")
        try cluster.deploy(web("crash"), "api: {image: 'plain:2'}")
        cluster.run(.seconds(300))
        try cluster.deployWithDocker(web("1"), "api: {image: 'plain:3'}")
        try cluster.undoStack()
        #expect(cluster.tags("api") == "1")
    }

    @Test mutating func `another client's release does not confirm skep's`() throws {
        try cluster.create(replicas: 1)
        try cluster.skep(try cluster.update { $0.task.container.image = "plain:crash" })
        try cluster.docker(try cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(60))
        #expect(ReleaseRecord.confirming(try cluster.service().id, in: cluster.store) == nil)
    }

    @Test(arguments: [("2", "+s_web -s_api"), ("1", "")])
    mutating func `a stack undo asks about the services that the first attempt may have changed`(
        api: String,
        choices: String
    ) throws {
        try cluster.deploy("web: {image: \"plain:1\"}", "api: {image: \"plain:1\"}")
        try cluster.deploy("web: {image: \"plain:2\"}")
        let id = try cluster.service("s_web").id
        try cluster.skep(try #require(ReleaseRecord.confirming(id, in: cluster.store)))
        for _ in 1...2 { try deployWithDocker(web: "crash", api: api) }
        #expect(cluster.undoRejection == choices)
    }

    @Test(arguments: [false, true])
    mutating func `skep's forgotten change comes before docker's previous spec`(isRollback: Bool)
        throws
    {
        try cluster.create(replicas: 1)
        try cluster.skep(try cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(60))
        let id = try cluster.service().id
        try cluster.skep(try #require(ReleaseRecord.confirming(id, in: cluster.store)))
        if isRollback { try cluster.rollBack() }
        let repeated = isRollback ? "plain:2.0" : "plain:1.0"
        for image in [repeated, "plain:crash"] {
            try cluster.docker(try cluster.update { $0.task.container.image = image })
            cluster.run(.seconds(120))
        }
        try cluster.rollBack()
        #expect(cluster.images() == [repeated])
    }

    @Test mutating func `remembers a repair after docker has deployed the crash again`() throws {
        try cluster.create(replicas: 1) { $0.task.container.image = "plain:crash" }
        try cluster.skep(try cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(60))
        let id = try cluster.service().id
        try cluster.skep(try #require(ReleaseRecord.confirming(id, in: cluster.store)))
        for _ in 1...2 {
            try cluster.docker(try cluster.update { $0.task.container.image = "plain:crash" })
            cluster.run(.seconds(120))
        }
        try cluster.rollBack()
        #expect(cluster.images() == ["plain:2.0"])
    }

    @Test(arguments: ["1", "2"])
    mutating func `remembers the release of a service that skep created or left unchanged`(
        tag: String
    ) throws {
        try cluster.deploy("web: {image: \"plain:1\"}", "api: {image: \"plain:1\"}")
        if tag == "2" { try deployWithDocker(web: tag, api: "1") }
        let web = try cluster.service("s_web")
        let record = ReleaseBookkeeping(remembering: web, in: cluster.store, now: cluster.now)
        try cluster.skep(try #require(record.write))
        #expect(
            ReleaseBookkeeping(remembering: web, in: cluster.store, now: cluster.now).write == nil
        )
        for _ in 1...2 { try deployWithDocker(web: "crash", api: "2") }
        #expect(cluster.undoRejection == "+s_web -s_api")
        let rollback = try Rollback(
            of: try cluster.service("s_web"),
            in: cluster.store,
            now: cluster.now
        )
        #expect(rollback.spec.task.container.image == "plain:" + tag)
    }

    @Test(arguments: [(false, "plain:1"), (true, "plain:crash")])
    mutating func `a removed service returns to the stack's record only if that is the latest`(
        hasLaterDeployment: Bool,
        expected: String
    ) throws {
        try cluster.deploy("web: {image: \"plain:1\"}", "api: {image: \"plain:1\"}")
        let record = try #require(cluster.store.config(named: StackEntry.name(1, of: "s")))
        var labels = record.spec.labels
        labels[StackEntry.outcomeLabel] = ReleaseOutcome.succeeded.rawValue
        try cluster.docker(.updateConfig(record.id, version: record.meta.version, labels: labels))
        if hasLaterDeployment { try deployWithDocker(web: "2", api: "2") }
        try cluster.docker(.removeService(try cluster.service("s_web").id))
        try cluster.deploy("web: {image: \"plain:crash\"}", "api: {image: \"plain:3\"}")
        if hasLaterDeployment {
            #expect(cluster.undoRejection.hasSuffix("skep rollout undo s --to 1"))
        } else {
            try cluster.undoStack()
        }
        #expect(try cluster.service("s_web").spec.task.container.image == expected)
    }
}
