import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests that a rebalance uses the fewest moves and never reduces the running replicas.
struct RebalanceTests {
    @Test func `spreads a service over all nodes after a node recovers`() throws {
        var stage = try RebalanceStage(nodes: 3)
        try stage.create("web", replicas: 6)
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node3")
        #expect(try stage.count(of: "web", on: "node3") == 0)
        let before = try stage.service("web").spec
        let plan = try stage.begin()
        #expect(plan.moves.count == 2)

        #expect(try stage.follow(atMost: 120))
        #expect(stage.rebalance?.moved == 2)
        for node in ["node1", "node2", "node3"] {
            #expect(try stage.count(of: "web", on: node) == 2)
        }
        #expect(stage.short == [])
        #expect(try stage.service("web").spec == before)
        #expect(RebalancePlan(stage.store).isEmpty)
    }

    @Test func `moves single-replica tasks from full nodes to the recovered node`() throws {
        var stage = try RebalanceStage(nodes: 3)
        for number in 1...6 { try stage.create("app\(number)", replicas: 1) }
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node3")
        let specs = stage.store.services.map(\.spec)
        let plan = try stage.begin()
        #expect(plan.moves.count == 2)
        #expect(try stage.follow(atMost: 120))
        #expect(stage.loads == ["node1": 2, "node2": 2, "node3": 2])
        #expect(stage.short == [])
        #expect(stage.store.services.map(\.spec) == specs)
        #expect(RebalancePlan(stage.store).isEmpty)
    }

    @Test func `skips tasks that must not run twice and gives the reason`() throws {
        var stage = try RebalanceStage(nodes: 2)
        try stage.create("agent", replicas: nil)
        try stage.create("db", replicas: 1) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        try stage.create("proxy", replicas: 1) {
            let port = PortConfig(targetPort: 80, publishedPort: 80, publishMode: .host)
            $0.endpoint = EndpointSpec(ports: [port])
        }
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node2")
        let plan = RebalancePlan(stage.store)
        #expect(plan.moves == [])
        #expect(
            plan.rejections.map { "\($0.name): \($0.obstacle.message)" } == [
                "db: its volume data would stay behind",
                "proxy: it publishes port 80 in host mode on its current node",
            ]
        )
        let agent = RebalancePlan(stage.store, only: try stage.service("agent").id)
        #expect(
            agent.rejections.map(\.obstacle.message) == [
                "a global service runs one task on each node"
            ]
        )
    }

    @Test func `respects constraints, per-node limits and paused nodes`() throws {
        var stage = try RebalanceStage(nodes: 4)
        try stage.create("one", replicas: 2) {
            $0.task.placement.constraints = ["node.hostname != node4"]
        }
        try stage.create("two", replicas: 3) { $0.task.placement.maxReplicas = 1 }
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node4")
        try stage.set(.pause, of: "node3")
        let plan = try stage.begin()
        let closed = try ["node3", "node4"].map { try stage.node($0).id }
        #expect(!plan.moves.contains { $0.name == "one" && closed.contains($0.to) })
        #expect(!plan.moves.contains { $0.to == closed[0] || $0.from == closed[0] })
        #expect(try stage.follow(atMost: 120))
        #expect(stage.short == [])
    }

    @Test func `canceling restores the service that is being moved`() throws {
        var stage = try RebalanceStage(nodes: 3)
        try stage.create("web", replicas: 6)
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node3")
        let spec = try stage.service("web").spec
        try stage.begin()
        #expect(try stage.follow(atMost: 30) { $0.items.first?.state == .moving })
        #expect(try stage.service("web").spec.marker?.kind == .rebalance)
        stage.cancel()
        #expect(try stage.follow(atMost: 30))
        #expect(stage.rebalance?.phase == .canceled)
        #expect(try stage.service("web").spec == spec)
        stage.run(.seconds(30))
        #expect(stage.short == [])
    }

    @Test func `a new rebalance restores services left by an unfinished one`() throws {
        var stage = try RebalanceStage(nodes: 3)
        try stage.create("web", replicas: 6)
        stage.run(.seconds(40))
        try stage.emptyAndReturn("node3")
        let spec = try stage.service("web").spec
        try stage.begin()
        #expect(try stage.follow(atMost: 30) { $0.items.first?.state == .moving })
        // The console exits here. A new console knows only the cluster's state.
        let plan = try stage.begin()
        #expect(plan.leftovers == [try stage.service("web").id] && !plan.isEmpty)
        #expect(try stage.follow(atMost: 60))
        #expect(try stage.service("web").spec == spec)
    }

    @Test func `reverts a failed replacement and leaves the service unchanged`() throws {
        var builder = ClusterBuilder()
        let nodes = ["node1", "node2"].map { builder.node($0, role: .worker) }
        let web = builder.service("web", replicas: 2)
        for slot in 1...2 { builder.task(web, slot: slot, on: nodes[0]) }
        let spec = builder.store.service(web)?.spec
        var rebalance = OperationRunner(Rebalance(RebalancePlan(builder.store)))
        #expect(rebalance.items.count == 1)
        func follow(_ builder: inout ClusterBuilder) {
            for command in rebalance.step(ClusterSnapshot(of: builder.store, now: builder.now)) {
                builder.apply(command.command)
                rebalance.receive(.success(CommandOutcome()), now: builder.now)
            }
            builder.pass(.seconds(1))
        }
        for _ in 0..<2 { follow(&builder) }
        #expect(builder.store.service(web)?.spec.marker?.node == nodes[0])
        builder.task(web, slot: 2, on: nodes[1], .failed, error: "task: non-zero exit (1)")
        for _ in 0..<5 { follow(&builder) }
        #expect(builder.store.service(web)?.spec == spec)
        #expect(
            rebalance.blocked.map(\.obstacle) == [.replacementFailed("task: non-zero exit (1)")]
        )
        #expect(rebalance.phase == .done)
    }
}

extension ClusterBuilder {
    /// Applies the spec of a service or node update.
    mutating func apply(_ command: ClusterCommand) {
        switch command {
        case .updateService(let id, _, let spec): change(id) { $0.spec = spec }
        case .updateNode(let id, _, let spec): change(id) { $0.spec = spec }
        default: Issue.record("unexpected command \(command)")
        }
    }
}
