import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

/// When a wait ends, although Swarm would keep trying.
struct WaitLimitTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func start(_ name: String, _ change: (inout ServiceSpec) -> Void) throws
        -> ServiceWatch
    {
        var spec = ServiceSpec(
            name: name,
            task: TaskSpec(container: ContainerSpec(image: "plain:1.0")),
            mode: .replicated(replicas: 1)
        )
        change(&spec)
        try cluster.docker(.createService(spec))
        return try watch(name)
    }

    private func watch(_ name: String = "web", after occasion: ServiceWatch.WaitPurpose = .change)
        throws -> ServiceWatch
    {
        ServiceWatch(try cluster.service(name), after: occasion, now: cluster.now, describedBy: nil)
    }

    /// Returns the time at which the watch has ended, or `nil` if it still waits after half an hour.
    private mutating func seconds(of watch: inout RolloutWatch) -> Int? {
        var runner = OperationRunner(watch)
        defer { watch = runner.operation }
        for second in stride(from: 0, to: 1_800, by: 2) {
            cluster.step(&runner)
            if runner.isOver { return second }
            cluster.run(.seconds(2))
        }
        return nil
    }

    @Test(arguments: [0, 200])
    mutating func `a new service may crash until two minutes after the others are ready`(
        runTime: Int
    ) throws {
        let job = try start("setup") {
            $0.labels["skep.workload"] = "one-shot"
            $0.task.restart = RestartPolicy(condition: .none)
            $0.task.container.command = ["sleep", "\(runTime)"]
        }
        var watch = RolloutWatch([
            job, try start("web") { $0.task.container.image = "plain:crash" },
        ])
        let end = try #require(seconds(of: &watch))
        #expect(watch.outcome == .failed && !watch.hasTimedOut)
        #expect((runTime + 120...runTime + 150).contains(end))
    }

    @Test(arguments: [true, false])
    mutating func
        `a task without a node ends the wait after five minutes, unless the user has set a limit`(
            endsWhenIdle: Bool
        ) throws
    {
        var watch = RolloutWatch([
            try start("web") { $0.task.placement.constraints = ["node.hostname == gone"] }
        ])
        watch.endsWhenIdle = endsWhenIdle
        let end = seconds(of: &watch)
        #expect(endsWhenIdle ? (300...310).contains(end ?? 0) : end == nil)
        #expect(watch.hasTimedOut == endsWhenIdle)
    }

    @Test mutating func `the time since the last read is no stall`() throws {
        var watch = RolloutWatch([try start("web") { _ in }])
        var snapshot = cluster.snapshot
        snapshot.readAt = snapshot.now
        _ = watch.look(at: snapshot)
        snapshot.now = snapshot.now + .seconds(1_000)
        _ = watch.look(at: snapshot)
        #expect(!watch.hasTimedOut)
    }

    @Test mutating func `the delay of an update counts as progress`() throws {
        try cluster.create(replicas: 2) {
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(480))
        }
        try cluster.docker(cluster.update { $0.task.container.image = "plain:2.0" })
        var watch = RolloutWatch([try watch()])
        let end = try #require(seconds(of: &watch))
        #expect(watch.outcome == .done && end > 1_440)
    }

    @Test mutating func `an unchanged service that is down fails the wait only at its end`() throws
    {
        try cluster.create("broken", replicas: 1) { $0.task.container.image = "plain:crash" }
        try cluster.create(replicas: 3) {
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(30))
        }
        try cluster.docker(cluster.update { $0.task.container.image = "plain:2.0" })
        var broken = try watch("broken", after: .presence)
        broken.role = .unchanged
        var watch = RolloutWatch([broken, try watch()])
        _ = seconds(of: &watch)
        #expect(watch.outcome == .failed && !watch.hasTimedOut)
        #expect(cluster.images() == Array(repeating: "plain:2.0", count: 3))
    }
}
