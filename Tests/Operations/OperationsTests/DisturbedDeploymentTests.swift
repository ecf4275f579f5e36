import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Operations
@testable import Stacks

/// Tests deployments and undos that meet an election, an engine restart or another client.
struct DisturbedDeploymentTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster(workers: 1)
        try cluster.set(.drain, of: "node1")
    }

    private static func file(_ web: String, _ api: String = "1") -> [String] {
        ["web: {image: 'plain:\(web)'}", "api: {image: 'plain:\(api)'}", "db: {image: 'plain:1'}"]
    }

    private mutating func deploy(_ web: String, _ api: String = "1") throws {
        try cluster.deploy(cluster.request(Self.file(web, api)))
    }

    @Test mutating func `an election does not make a later label part of a deployment`() throws {
        for tag in ["1", "2"] { try cluster.deployWithDocker(cluster.request(Self.file(tag))) }
        try cluster.docker(cluster.update("s_api") { $0.labels["route"] = "off" })
        let before = try cluster.service("s_db").meta
        try cluster.restart("node1")
        try #require(try cluster.service("s_db").meta.updatedAt > before.updatedAt)
        try cluster.undoStack()
        #expect(cluster.tags() == "1")
        #expect(try cluster.service("s_api").spec.labels["route"] == "off")
    }

    @Test mutating func `an engine restart does not turn a crash into a good release`() throws {
        var settings = cluster.store.cluster.spec
        settings.taskHistoryRetentionLimit = 10
        try cluster.docker(
            .updateCluster(version: cluster.store.cluster.meta.version, spec: settings)
        )
        try cluster.create(replicas: 1) { $0.task.restart = RestartPolicy(delay: .seconds(3_600)) }
        for (image, seconds) in [("plain:crash", 15), ("plain:3.0", 600)] {
            try cluster.docker(cluster.update { $0.task.container.image = image })
            cluster.run(.seconds(seconds))
        }
        let time = cluster.now
        try cluster.restart("node2")
        try #require(
            cluster.store.allTasks.contains {
                $0.image == "plain:crash" && $0.status.timestamp > time
            }
        )
        let history = try ReleaseHistory(of: cluster.service(), in: cluster.store, now: cluster.now)
        #expect(history.previousGood?.spec.task.container.image == "plain:1.0")
    }

    @Test(arguments: [-900, 900])
    mutating func `a node's clock does not change an outcome`(offset: Int) throws {
        try cluster.docker(
            .fault(.skewClock(cluster.node("node2").id, permille: 0, offset: .seconds(offset)))
        )
        for tag in ["1", "crash", "3"] { try deploy(tag) }
        #expect(cluster.log.entries.map(\.outcome) == [.succeeded, .failed, .succeeded])
    }

    @Test mutating func `Swarm's rollback restores the earlier registry credentials`() throws {
        try cluster.create(replicas: 1)
        let id = try cluster.service().id
        try cluster.docker(.setRegistryAuth(id, checksum: 1))
        try cluster.docker(cluster.update { $0.task.container.image = "plain:2.0" })
        try cluster.docker(.setRegistryAuth(id, checksum: 2))
        try cluster.docker(.rollbackService(id, version: cluster.service().meta.version))
        #expect(cluster.world.store.service(id)?.registryAuth?.checksum == 1)
    }

    @Test(arguments: [(1, "222", nil), (2, "111", "the same settings (replicas)")])
    mutating func `a deployment merges a concurrent scale, or explains the conflict`(
        replicas: Int,
        tags: String,
        conflict: String?
    ) throws {
        try deploy("1")
        let request = try cluster.request([
            "web: {image: 'plain:2', deploy: {replicas: \(replicas)}}"
        ])
        let scale = try cluster.update("s_web") { $0.mode = .replicated(replicas: 3) }
        let result = try cluster.run(cluster.deployment(of: request)) { cluster, command in
            if command.spec != nil { _ = cluster.send(scale) }
            return cluster.recorded(command)
        }
        cluster.run(.seconds(90))
        #expect(cluster.tags() == tags)
        #expect(conflict.map { result.failure?.contains($0) == true } ?? (result.outcome == .done))
    }

    @Test(arguments: [("2", "s_front"), ("crash", "s_web")])
    mutating func `an atomic deployment renames a service that has a port`(
        tag: String,
        name: String
    ) throws {
        try cluster.deploy("web: {image: 'plain:1', ports: ['80:80']}")
        var request = try cluster.request(
            ["front: {image: 'plain:\(tag)', ports: ['80:80']}"],
            prune: true
        )
        request.rollout.isAtomic = true
        try cluster.run(cluster.deployment(of: request))
        #expect(cluster.store.services.map(\.name) == [name])
        #expect(cluster.running(name).count == 1)
    }

    @Test
    mutating func `an undo after a deployment that changed nothing keeps the healthy release`()
        throws
    {
        for tag in ["1", "2"] { try deploy(tag) }
        try cluster.run(cluster.deployment(of: cluster.request(Self.file("3")))) {
            cluster,
            command in
            command.spec == nil
                ? cluster.recorded(command) : .failure(EngineError(status: 403, message: "denied"))
        }
        #expect(cluster.undoRejection.contains("nothing to restore"))
    }

    @Test mutating func `the next undo completes one that was killed`() throws {
        for tag in ["1", "2", "3"] { try deploy(tag, tag) }
        let web = try cluster.service("s_web").id
        try cluster.run(cluster.undo()) { $1.service == web ? nil : $0.recorded($1) }
        cluster.run(.seconds(60))
        try cluster.undoStack()
        #expect([cluster.tags("web"), cluster.tags("api")] == ["2", "2"])
    }

    @Test mutating func `a message does not make a deployment an undo`() throws {
        for tag in ["1", "2"] { try deploy(tag) }
        var request = try cluster.request(Self.file("3"))
        request.message = "back to deploy 1"
        try cluster.deploy(request)
        #expect(cluster.log.entries.map(\.restores) == [nil, nil, nil])
    }

    @Test mutating func `a lost response does not write an entry twice`() throws {
        try cluster.run(cluster.deployment(of: cluster.request(Self.file("1")))) {
            cluster,
            command in
            _ = cluster.recorded(command)
            return .failure(EngineError(status: 0, message: "lost"))
        }
        #expect(cluster.log.entries.map(\.number) == [1])
        #expect(cluster.store.services.map(\.previousSpec) == [nil, nil, nil])
    }

    @Test mutating func `a wait ends after Swarm's rollback of a job`() throws {
        try cluster.create { spec in
            spec.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1)
            spec.task.container.image = "plain:exit0"
        }
        try cluster.docker(cluster.update { $0.task.container.hostname = "other" })
        let job = try cluster.service()
        try cluster.docker(.rollbackService(job.id, version: job.meta.version))
        var watch = try RolloutWatch([
            ServiceWatch(cluster.service(), after: .change, now: cluster.now, describedBy: nil)
        ])
        try cluster.follow(&watch)
        #expect(watch.outcome == .done)
    }
}
