import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// The drain without `--safe`, which stops what cannot move.
struct DefaultDrainTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster(workers: 2) }

    private func drain(of node: Node, accepting accepted: [RiskKind] = []) -> SafeDrain {
        let options = SafeDrain.Options(
            for: node,
            parallelism: nil,
            isStrict: false,
            accepted: accepted.map { RiskAcceptance($0) }
        )
        return SafeDrain(node, options, owner: .named("test"), in: cluster.store)
    }

    @Test mutating func `starts a replacement first, and stops a replica that has no room`() throws
    {
        try cluster.create(replicas: 1)
        try cluster.create("spread", replicas: 3) { $0.task.placement.maxReplicas = 1 }
        var drain = drain(of: try cluster.home(of: "web"))
        try cluster.follow(&drain)
        #expect(drain.phase == .done && drain.obstacles.isEmpty)
        #expect(cluster.fewestRunning["web"] == 1 && cluster.running("spread").count == 2)

        var watch = RolloutWatch(placing: cluster.store.services, in: cluster.snapshot)
        try cluster.follow(&watch)
        #expect(watch.outcome == .done)
    }

    @Test(arguments: [false, true])
    mutating func `leaves a service without a task only with consent`(isAccepted: Bool) throws {
        try cluster.create(replicas: 1) {
            $0.task.placement.constraints = ["node.hostname == node2"]
        }
        var drain = drain(of: try cluster.node("node2"), accepting: isAccepted ? [.constraint] : [])
        try cluster.follow(&drain)
        #expect(drain.phase == (isAccepted ? .done : .canceled))
        #expect(cluster.running().count == (isAccepted ? 0 : 1))
    }

    @Test(arguments: [false, true])
    mutating func `waits for a migration, unless the user accepts stopping it`(isAccepted: Bool)
        throws
    {
        try cluster.create(replicas: 1) {
            $0.labels["skep.workload"] = "one-shot"
            $0.task.restart = RestartPolicy(condition: .onFailure)
            $0.task.container.command = ["sleep", "90"]
        }
        let task = try #require(cluster.running().first)
        var drain = drain(of: try cluster.home(of: "web"), accepting: isAccepted ? [.job] : [])
        try cluster.follow(&drain)
        #expect(drain.phase == .done)
        #expect(cluster.store.task(task.id)?.state == (isAccepted ? .shutdown : .complete))
    }

    @Test mutating func `the last old task of a failed update needs consent`() throws {
        try cluster.create(replicas: 2) {
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(20))
        }
        try cluster.docker(cluster.update { $0.task.container.image = "plain:crash" })
        cluster.run(.seconds(60))
        let old = try #require(cluster.running().first { $0.image == "plain:1.0" }?.nodeID)
        let others = Set(cluster.store.nodes.map(\.id)).subtracting([old])
        #expect(try cluster.service().loss(draining: [old], in: cluster.store)?.kind == .release)
        #expect(try cluster.service().loss(draining: others, in: cluster.store) == nil)
    }

    @Test mutating func `a wait after an activation covers the new task of a global service`()
        throws
    {
        try cluster.set(.drain, of: "node3")
        try cluster.create { $0.mode = .global }
        var watch = RolloutWatch(placing: cluster.store.services, in: cluster.snapshot)
        try cluster.set(.active, of: "node3")
        try cluster.follow(&watch)
        #expect(watch.outcome == .done && cluster.running().count == 3)
    }
}
