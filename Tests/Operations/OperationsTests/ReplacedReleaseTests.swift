import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

/// A release that the next one replaces before it has an outcome.
struct ReplacedReleaseTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func release(_ tag: String, bySkep: Bool = false, waiting seconds: Int) throws
    {
        let update = try cluster.update { spec in
            spec.task.container.image = "plain:\(tag)"
            spec.mode = .replicated(replicas: 1)
        }
        if bySkep { try cluster.skep(update) } else { try cluster.docker(update) }
        cluster.run(.seconds(seconds))
    }

    private func target(of name: String = "web") throws -> String {
        try Rollback(of: cluster.service(name), in: cluster.store, now: cluster.now)
            .spec.task.container.image
    }

    @Test(arguments: [true, false])
    mutating func `a release that never got a node is not good`(bySkep: Bool) throws {
        try cluster.create(replicas: 1)
        for node in cluster.store.nodes { try cluster.set(.drain, of: node.displayName) }
        cluster.run(.seconds(20))
        try release("2.0", bySkep: bySkep, waiting: 45)
        try release("3.0", waiting: 45)
        #expect(try target() == "plain:1.0")
    }

    @Test(arguments: [(0, "plain:1.0"), (60, "plain:2.0")])
    mutating func `a forgotten release is good if it had time to run`(seconds: Int, good: String)
        throws
    {
        try cluster.create(replicas: 1)
        try release("2.0", bySkep: true, waiting: seconds)
        try release("crash", waiting: 120)
        #expect(try target() == good)
    }

    @Test mutating func `a release stays good after a stop has deleted its task`() throws {
        try cluster.create(replicas: 1)
        try release("2.0", waiting: 60)
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 0) })
        cluster.run(.seconds(20))
        try release("3.0", waiting: 60)
        #expect(try target() == "plain:2.0")
    }

    @Test(arguments: ["1", nil])
    mutating func `an undo returns to a working release that Swarm was still monitoring`(
        steps: String?
    ) throws {
        func web(_ tag: Int) -> String {
            "web: {image: plain:\(tag), deploy: {replicas: 3, update_config: {monitor: 40s}}}"
        }
        try cluster.deploy(web(1))
        try cluster.skep(cluster.update("s_web") { $0.task.container.image = "plain:2" })
        cluster.run(.seconds(20))
        try #require(cluster.tags() == "222")
        try #require(try cluster.service("s_web").updateStatus?.state == .updating)
        try cluster.deploy(web(3), steps: steps)
        #expect(try target(of: "s_web") == "plain:2")
        try cluster.undoStack()
        #expect(cluster.tags() == "222")
    }
}
