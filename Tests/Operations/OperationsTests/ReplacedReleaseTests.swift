import Basics
import ClusterSession
import Operations
import Stacks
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

    private func target() throws -> String {
        try Rollback(of: cluster.service(), in: cluster.store, now: cluster.now)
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

    @Test(arguments: [(0, 0, "plain:1.0"), (30, 20, "plain:1.0"), (30, 120, "plain:2.0")])
    mutating func `a release is not good if it had no time to reach the slots that Swarm forgot`(
        delay: Int,
        seconds: Int,
        good: String
    ) throws {
        try cluster.create(replicas: 3) {
            $0.update = .standard
            $0.update?.delay = .seconds(delay)
        }
        try cluster.skep(cluster.update { $0.task.container.image = "plain:2.0" })
        cluster.run(.seconds(seconds))
        try cluster.docker(
            cluster.update { spec in
                spec.task.container.image = "crash"
                spec.update?.parallelism = 0
            }
        )
        cluster.run(.seconds(120))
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

    @Test mutating func `a failed deployment passes over a release that runs in only some slots`()
        throws
    {
        let deploy = "replicas: 3, update_config: {parallelism: 0}"
        let onePerNode = "{constraints: [node.hostname == node2], max_replicas_per_node: 1}"
        try cluster.deployWithDocker("web: {image: plain:1, deploy: {\(deploy)}}")
        try cluster.deployWithDocker(
            "web: {image: plain:2, deploy: {\(deploy), placement: \(onePerNode)}}"
        )
        try #require(cluster.tags() == "2")

        var request = try cluster.request(["web: {image: plain:crash, deploy: {\(deploy)}}"])
        request.rollout.isAtomic = true
        cluster.run(try cluster.deployment(of: request))
        #expect(try cluster.service("s_web").spec.task.container.image == "plain:1")
    }

    @Test(arguments: [(true, "2"), (true, "3"), (false, "3")])
    mutating func `a failed deployment returns to the releases that Swarm was still monitoring`(
        isAtomic: Bool,
        api: String
    ) throws {
        func stack(web: String, api: String) -> [String] {
            let deploy = "{replicas: 3, update_config: {parallelism: 0, monitor: 120s}}"
            return [
                "web: {image: plain:\(web), deploy: \(deploy)}",
                "api: {image: plain:\(api), deploy: \(deploy)}",
            ]
        }
        try cluster.deployWithDocker(cluster.request(stack(web: "1", api: "1")))
        try cluster.deployWithDocker(cluster.request(stack(web: "2", api: "2")))
        try #require(try cluster.service("s_web").updateStatus?.state == .updating)

        var request = try cluster.request(
            stack(web: "crash", api: api),
            steps: isAtomic ? nil : "1,100%",
            bake: isAtomic ? nil : 30
        )
        request.rollout.isAtomic = isAtomic
        cluster.run(try cluster.deployment(of: request))
        try cluster.superviseAll(60)
        #expect([cluster.tags("web"), cluster.tags("api")] == ["222", "222"])
    }
}
