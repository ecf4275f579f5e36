import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Compares estimates with exact forecasts.
///
/// Task data that an engine does not expose must not change the result.
struct EstimateTests {
    private static let hostPort = EndpointSpec(ports: [
        PortConfig(targetPort: 80, publishedPort: 9000, publishMode: .host)
    ])
    private static let meshPort = PortConfig(targetPort: 81, publishedPort: 9001)

    @Test func `a task does not move if its port is in use on all other nodes`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 5) { $0.endpoint = Self.hostPort }
        let estimate = stage.estimate(try stage.drain("node4"))
        #expect(estimate.services.map(\.after) == [4])
        let replica = try #require(estimate.replicas.first)
        #expect("\(replica.outcome)".contains("host-mode port already in use on 4 nodes"))
    }

    @Test func `a node rejects a task whose port is in use there`() throws {
        var stage = try Stage()
        let web = try stage.create("web", replicas: 4) { $0.endpoint = Self.hostPort }
        let report = try PlacementReader(mirror: stage.reportedSnapshot.store).report(
            on: .next(web)
        )
        #expect(report.rows.count { $0.rejection == .hostPorts } == 4)
        #expect(report.rows == (try stage.world.placement(of: .next(web))).rows)
    }

    @Test func `old tasks hold the old port while a port update is in progress`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 5) {
            $0.endpoint = Self.hostPort
            $0.update = UpdateConfig(parallelism: 2, delay: .seconds(600))
        }
        let other = try stage.create("other", replicas: 0) { $0.endpoint = Self.hostPort }
        try stage.perform(try stage.update("web") { $0.endpoint?.ports[0].publishedPort = 9100 })
        stage.run(.seconds(60))
        let report = try PlacementReader(mirror: stage.reportedSnapshot.store).report(
            on: .next(other)
        )
        #expect(report.rows.count { $0.rejection == .hostPorts } == 3)
    }

    @Test(arguments: [nil, hostPort])
    func `adding a port replaces all tasks`(before: EndpointSpec?) throws {
        var stage = try Stage()
        try stage.create("web", replicas: 3) { $0.endpoint = before }
        let command = try stage.update("web") {
            $0.endpoint = EndpointSpec(ports: (before?.ports ?? []) + [Self.meshPort])
        }
        #expect(stage.estimate(command).replicas.map(\.outcome) == [.running, .running, .running])
    }

    @Test func `tasks that the scheduler dropped are not placed when capacity returns`() throws {
        var stage = try Stage()
        try stage.perform(try stage.drain("node5"))
        try stage.create("a", replicas: 2) {
            $0.task.placement.constraints = ["node.hostname == node5"]
        }
        try stage.perform(try stage.update("a") { $0.mode = .replicated(replicas: 3) })
        stage.run(.seconds(30))
        try stage.perform(try stage.drain("node4"))
        let estimate = stage.estimate(try stage.set(.active, of: "node5"))
        #expect(estimate.replicas.map(\.name) == ["a.3"])
    }

    @Test func `a stalled update stops no task before the estimate begins`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 5) { $0.endpoint = Self.hostPort }
        try stage.perform(
            try stage.update("web") { $0.task.placement.constraints = ["node.role == manager"] }
        )
        stage.run(.seconds(60))
        let estimate = stage.estimate(try stage.drain("node1"))
        #expect(estimate.services.map { [$0.before, $0.after] } == [[4, 3]])
    }

    @Test func `a stalled update completes when a node becomes available`() throws {
        var stage = try Stage()
        try stage.perform(try stage.drain("node5"))
        try stage.create("web", replicas: 4) { spec in
            spec.endpoint = Self.hostPort
            spec.update = UpdateConfig(order: .startFirst)
        }
        try stage.perform(try stage.update("web") { $0.task.container.image = "plain:2.0" })
        stage.run(.seconds(60))
        #expect(try stage.service("web").updateStatus?.state == .updating)
        let estimate = stage.estimate(try stage.set(.active, of: "node5"))
        #expect(estimate.services.map(\.after) == [4])
        #expect(estimate.services.map(\.update) == [.completed])
    }

    @Test func `a task rejected under an earlier constraint does not fail again`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 3) { spec in
            spec.task.placement = Placement(constraints: ["node.role == worker"])
            spec.task.restart = RestartPolicy(delay: .seconds(1), maxAttempts: 2)
        }
        let worker = try stage.node("node4")
        var manager = worker.spec
        manager.role = .manager
        try stage.perform(.updateNode(worker.id, version: worker.meta.version, spec: manager))
        stage.run(.seconds(30))
        try stage.perform(try stage.update("web") { $0.task.placement.constraints = [] })
        stage.run(.seconds(30))
        let others = try ["node1", "node2", "node3", "node5"].map(stage.drain)
        let estimate = MirroredWorld.forecast(ForecastRequest(others), of: stage.reportedSnapshot) {
            false
        }
        #expect(estimate.replicas.map(\.outcome) == [.running, .running, .running])
    }

    @Test(arguments: UInt64(41)...64)
    func `the final running count matches the exact forecast`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        var stage = try Stage(managers: 1, workers: 3, seed: seed)
        let replicas = Bool.random(using: &random) ? UInt64.random(in: 2...5, using: &random) : nil
        try stage.create("web", replicas: replicas) { spec in
            if Bool.random(using: &random) { spec.endpoint = Self.hostPort }
            if Bool.random(using: &random) { spec.update = UpdateConfig(order: .startFirst) }
        }
        for _ in 0..<5 {
            let command = try Self.command(in: stage, using: &random)
            let (estimate, forecast) = (stage.estimate(command), stage.forecast(command))
            // Only the leader knows which pending task is tried first and which updates are waiting
            // on it.
            if stage.store.taskTally.waiting == 0 {
                #expect(estimate.services.map(\.after) == forecast.services.map(\.after))
                #expect(estimate.services.map(\.update) == forecast.services.map(\.update))
            }
            try stage.perform(command)
            stage.run(.seconds(120))
        }
    }

    private static func command(
        in stage: Stage,
        using random: inout SeededGenerator
    ) throws -> ClusterCommand {
        let number = UInt64.random(in: 1...6, using: &random)
        let node = "node\(number % 3 + 2)"
        switch Int.random(in: 0..<6, using: &random) {
        case 0: return try stage.drain(node)
        case 1: return try stage.set(.active, of: node)
        case 2: return try stage.update("web") { $0.task.container.image = "plain:\(number).1" }
        case 3:
            return try stage.update("web") {
                $0.task.placement.constraints = ["node.hostname != \(node)"]
            }
        case 4: return try stage.update("web") { $0.labels["round"] = "\(number)" }
        default:
            return try stage.update("web") {
                if $0.mode != .global { $0.mode = .replicated(replicas: number) }
            }
        }
    }
}
