import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests that estimates follow from what an engine reports, and from nothing else.
struct ObservationTests {
    private static func scale(_ name: String, to count: UInt64, _ stage: Stage) throws
        -> ClusterCommand
    {
        try stage.update(name) { $0.mode = .replicated(replicas: count) }
    }

    @Test(arguments: ["host", "bridge"])
    func `tasks start on a network that the engine does not list`(name: String) throws {
        var stage = try Stage(managers: 1, workers: 2)
        let networks = [
            NetworkAttachmentSpec(target: try #require(stage.store.network(named: name)).id)
        ]
        var spec = ServiceSpec(
            name: "new",
            task: TaskSpec(container: ContainerSpec(image: "plain:1"))
        )
        spec.task.networks = networks
        #expect(stage.estimate(.createService(spec)).replicas.map(\.outcome) == [.running])
        try stage.create("h", replicas: 3) { $0.task.networks = networks }
        #expect(stage.reportedSnapshot.store.network(named: name) == nil)
        #expect(
            stage.estimate(try Self.scale("h", to: 4, stage)).replicas.map(\.outcome) == [.running]
        )
        #expect(stage.estimate(try stage.drain("node2")).services.map(\.after) == [3])
    }

    @Test func `the command of a running replica is not interpreted`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 2, image: "busybox") {
            $0.task.container.command = ["sh", "-c", #"test -n "$A" || exit 1; exec sleep 900"#]
            $0.task.container.environment = ["A=1"]
        }
        let estimate = stage.estimate(try Self.scale("web", to: 3, stage))
        #expect(estimate.services.map { [$0.before, $0.lowest, $0.after] } == [[2, 2, 3]])
    }

    @Test func `the wait for a drained node is no start time`() throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("db", replicas: 1) {
            $0.task.placement.constraints = ["node.role==worker"]
        }
        func restartTime() throws -> Duration {
            stage.estimate(try stage.update("db") { $0.task.forceUpdate += 1 }).duration
        }
        let before = try restartTime()
        for availability in [NodeAvailability.drain, .active] {
            try stage.perform(try stage.set(availability, of: "node2"))
            stage.run(.seconds(80))
        }
        #expect(try restartTime() < before + .seconds(5))
    }

    @Test(arguments: 0..<4)
    func `a container that has never run is assumed to work`(kind: Int) throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("web", replicas: 1)
        let command = try stage.update("web") {
            switch kind {
            case 0: $0.task.container.command = ["false"]
            case 1: $0.task.container.command = ["/nonexistent"]
            case 2: $0.task.container.image = "other:bad"
            default: $0.task.container.healthCheck = HealthConfig(test: ["CMD-SHELL", "exit 1"])
            }
        }
        #expect(stage.estimate(command).services.map(\.update) == [.completed])
    }

    @Test func `crashes do not count against other commands or variables of the same image`() throws
    {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("good", replicas: 1, image: "busybox") {
            $0.task.container.command = ["sleep", "900"]
        }
        try stage.create("bad", replicas: 1, image: "busybox") {
            $0.task.container.command = ["sh", "-c", #"test -n "$A" || exit 3; exec sleep 900"#]
        }
        func update(_ name: String, _ change: (inout TaskSpec) -> Void) throws -> UpdateStatus
            .State?
        {
            stage.estimate(try stage.update(name) { change(&$0.task) }).services.first?.update
        }
        #expect(try update("bad") { $0.forceUpdate = 1 } == .paused)
        #expect(try update("bad") { $0.container.environment = ["A=1"] } == .completed)
        #expect(try update("good") { $0.forceUpdate = 1 } == .completed)
    }

    @Test(arguments: [
        ("other:bad", "", "No such image"),
        ("plain:1", "/nonexistent", "starting container failed"),
        ("other:unhealthy", "", "unhealthy container"),
    ])
    func `a new replica fails like the earlier replicas`(
        image: String,
        command: String,
        error: String
    ) throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("web", replicas: 1, image: image) {
            $0.task.container.command = command.isEmpty ? [] : [command]
        }
        let estimate = stage.estimate(try Self.scale("web", to: 2, stage))
        let outcome = try #require(estimate.replicas.last?.outcome)
        #expect("\(outcome)".hasPrefix("failing") && "\(outcome)".contains(error), "\(outcome)")
    }

    @Test func `the wait for the first health check counts once`() throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("web", replicas: 2) {
            $0.task.container.healthCheck = HealthConfig(
                test: ["CMD", "true"],
                interval: .seconds(20)
            )
        }
        let time = try #require(
            stage.estimate(try Self.scale("web", to: 3, stage)).replicas.first?.after
        )
        #expect(time > .seconds(20) && time < .seconds(23), "\(time)")
    }

    @Test func `a slot that has used its restart attempts stays empty`() throws {
        var stage = try Stage(managers: 1, workers: 1)
        let web = try stage.create("web", replicas: 1) {
            $0.task.restart = RestartPolicy(maxAttempts: 1)
        }
        try stage.perform(.removeContainer(try #require(stage.store.tasks(of: web).last).id))
        stage.run(.seconds(60))
        let home = try #require(
            stage.store.tasks(of: web).last?.nodeID.flatMap { stage.store.node($0) }
        )
        let drain = try stage.drain(home.description.hostname)
        #expect(stage.forecast(drain).services.map(\.after) == [0])
        #expect(stage.estimate(drain).services.map(\.after) == [0])
    }

    @Test(arguments: [(3, 1), (4, 1), (5, 1), (5, 2)])
    func `unreachable managers count toward the quorum`(managers: Int, lost: Int) throws {
        var stage = try Stage(managers: managers, workers: 0)
        for number in 0..<lost {
            try stage.perform(.fault(.powerOff(try stage.node("node\(managers - number)").id)))
        }
        stage.run(.seconds(60))
        try stage.create("web", replicas: 6)
        func demote(_ name: String) throws -> ClusterCommand {
            let node = try stage.node(name)
            var spec = node.spec
            spec.role = .worker
            return .updateNode(node.id, version: node.meta.version, spec: spec)
        }
        let powerOff = ClusterCommand.fault(.powerOff(try stage.node("node2").id))
        for command in [try demote("node2"), try demote("node\(managers)"), powerOff] {
            let (estimate, exact) = (stage.estimate(command), stage.forecast(command))
            #expect(estimate.rejections == exact.rejections)
            #expect(estimate.managersAfter.total == exact.managersAfter.total)
            #expect(estimate.managersAfter.reachable == exact.managersAfter.reachable)
            #expect(estimate.services.map(\.after) == exact.services.map(\.after))
        }
    }
}
