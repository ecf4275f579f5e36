import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests the explanations of why a task is pending or was placed on its node.
struct PlacementTests {
    private func rows(
        _ stage: Stage,
        _ question: PlacementQuestion
    ) throws -> [String: PlacementReport.Row] {
        let report = try stage.world.placement(of: question)
        var rows: [String: PlacementReport.Row] = [:]
        for row in report.rows {
            rows[stage.store.node(row.node)?.displayName ?? ""] = row
        }
        return rows
    }

    @Test func `reports the first failing filter for each node, with the reason`() throws {
        var stage = try Stage(managers: 1, workers: 3)
        try stage.create("filler", replicas: 1) {
            $0.task.placement.constraints = ["node.hostname == node2"]
            $0.task.resources.reservations.nanoCPUs = 3_000_000_000
        }
        let node = try stage.node("node3")
        var paused = node.spec
        paused.availability = .pause
        try stage.perform(.updateNode(node.id, version: node.meta.version, spec: paused))
        try stage.create("big", replicas: 1) {
            $0.task.placement.constraints = ["node.role == worker", "node.hostname != node4"]
            $0.task.resources.reservations.nanoCPUs = 2_000_000_000
        }
        let task = try #require(stage.store.tasks(of: try stage.service("big").id).first)
        #expect(task.nodeID == nil)
        let rows = try rows(stage, .task(task.id))
        #expect(rows["node1"]?.rejection == .constraints)
        #expect(rows["node1"]?.reason == "needs node.role == worker, has manager")
        #expect(rows["node2"]?.rejection == .resources)
        #expect(rows["node2"]?.reason == "needs 2 CPU, 1 left")
        #expect(rows["node3"]?.rejection == .ready)
        #expect(rows["node3"]?.reason == "availability is pause")
        #expect(rows["node4"]?.reason == "needs node.hostname != node4")
    }

    @Test func `a global service's own tasks do not block their nodes`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("proxy", replicas: nil) {
            $0.task.placement.constraints = ["node.role == worker"]
            $0.endpoint = EndpointSpec(ports: [
                PortConfig(targetPort: 80, publishedPort: 80, publishMode: .host)
            ])
        }
        let rows = try rows(stage, .next(try stage.service("proxy").id))
        #expect(rows["node1"]?.rejection == .constraints)
        #expect(rows["node2"]?.rejection == nil && rows["node2"]?.serviceTasks == 1)
        #expect(rows["node3"]?.rejection == nil && rows["node3"]?.reason == "")
    }

    @Test func `a global service's pending task is not reported as its own blocker`() throws {
        var stage = try Stage(managers: 1, workers: 0)
        for (name, replicas) in [("stats", 1), ("proxy", nil)] as [(String, UInt64?)] {
            try stage.create(name, replicas: replicas) {
                $0.endpoint = EndpointSpec(ports: [
                    PortConfig(targetPort: 80, publishedPort: 80, publishMode: .host)
                ])
            }
        }
        let rows = try rows(stage, .next(try stage.service("proxy").id))
        #expect(rows["node1"]?.reason == "80/tcp is used by stats.1")
    }

    @Test func `names the tasks that block a host port or the per-node limit`() throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("web", replicas: 2) {
            $0.endpoint = EndpointSpec(
                ports: [PortConfig(targetPort: 80, publishedPort: 8_080, publishMode: .host)]
            )
        }
        let rows = try rows(stage, .next(try stage.service("web").id))
        let holders = rows.values.map(\.reason).sorted()
        #expect(holders == ["8080/tcp is used by web.1", "8080/tcp is used by web.2"])
        #expect(rows.values.allSatisfy { $0.rejection == .hostPorts })
        try stage.create("one", replicas: 2) { $0.task.placement.maxReplicas = 1 }
        let limited = try self.rows(stage, .next(try stage.service("one").id))
        #expect(limited.values.allSatisfy { $0.reason == "has 1, max 1 per node" })
    }

    @Test func `a mirror's placement report matches the cluster's own`() throws {
        var stage = try Stage(managers: 1, workers: 3)
        try stage.create("web", replicas: 5)
        let task = try #require(stage.store.tasks(of: try stage.service("web").id).first)
        let own = try stage.world.placement(of: .task(task.id))
        var mirrored = try PlacementReader(mirror: stage.store).report(on: .task(task.id))
        #expect(mirrored.isEstimate)
        mirrored.isEstimate = false
        #expect(mirrored == own)
        #expect(own.rows.first { $0.node == task.nodeID }?.rejection == nil)
    }

    @Test func `reports an unknown task as not found`() throws {
        let stage = try Stage(managers: 1, workers: 0)
        var random = SeededGenerator(seed: 3)
        let id = TaskID(using: &random)
        #expect(throws: EngineError.notFound("task", "\(id)")) {
            try stage.world.placement(of: .task(id))
        }
    }
}
