import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

struct CanaryTests {
    private var cluster: TestCluster
    private var supervisor = RolloutSupervisor()

    init() throws { cluster = try TestCluster(managers: 3, workers: 2) }

    private var newTasks: Int { cluster.images().count { $0 != "plain:1.0" } }
    private var canary: Canary? {
        try? Canary(of: cluster.service(), in: cluster.store, now: cluster.now)
    }

    private mutating func start(
        _ images: [String: String] = ["web": "plain:2.0"],
        _ plan: CanaryPlan
    ) throws {
        for (name, image) in images.sorted(by: { $0.key < $1.key }) {
            let service = try cluster.service(name)
            var spec = service.spec
            spec.task.container.image = image
            try cluster.skep(
                service.updating(
                    to: spec.startingCanary(
                        plan,
                        with: Array(images.keys),
                        replacing: service,
                        in: cluster.store
                    )
                )
            )
        }
    }

    /// Supervises all services for a while, as a console does.
    private mutating func supervise(_ seconds: Int) throws {
        for service in cluster.store.services { supervisor.add(service) }
        var left = seconds * 2
        try cluster.follow(&supervisor) { _ in
            left -= 1
            return left <= 0
        }
    }

    @Test(arguments: [
        ("1", 8, 1), ("25%", 8, 2), ("25%", 9, 3), ("99%", 4, 3), ("50%", 1, 1), ("9", 4, 4),
    ])
    func `rounds a step up, but keeps an old replica below 100 percent`(
        step: String,
        total: Int,
        replicas: Int
    ) throws {
        #expect(try CanaryPlan(steps: step).replicas(at: 0, of: total) == replicas)
    }

    @Test(arguments: ["", "0", "101%", "2,1", "100%,1", "1,,2", "half", "-1", "1 2", "1,2 5%"])
    func `rejects invalid steps`(steps: String) {
        #expect(throws: CanaryPlan.Invalid.self) { try CanaryPlan(steps: steps) }
    }

    /// Returns the commands that a state causes a minute from now.
    private func commands(for store: Store, isReadAgain: Bool) -> [ClusterCommand] {
        var snapshot = cluster.snapshot
        (snapshot.store, snapshot.now) = (store, cluster.now + .seconds(60))
        snapshot.readAt = isReadAgain ? snapshot.now : cluster.now
        var supervisor = RolloutSupervisor()
        for service in store.services { supervisor.add(service) }
        return supervisor.step(snapshot)
    }

    @Test mutating func `a batch is repeated only after a later read has found no new task`() throws
    {
        try cluster.create(replicas: 4)
        var withOldTasks = cluster.store
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1"))
        withOldTasks.mirror(services: Array(cluster.store.services))
        #expect(commands(for: withOldTasks, isReadAgain: false).isEmpty)
        #expect(commands(for: withOldTasks, isReadAgain: true).count == 1)
    }

    @Test mutating func `the time since the last read does not count as bake time`() throws {
        try cluster.create(replicas: 4)
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1,100%", bake: .seconds(50)))
        try supervise(20)
        #expect(newTasks == 1)
        #expect(commands(for: cluster.store, isReadAgain: false).isEmpty)
        #expect(commands(for: cluster.store, isReadAgain: true).count == 1)
    }

    @Test mutating func `the update that starts a canary also stores that it needs a probe`() throws
    {
        try cluster.create(replicas: 4)
        var options = RolloutOptions()
        (options.steps, options.bake, options.hasProbe) = ("1,100%", .seconds(5), true)
        try start(["web": "plain:2.0"], try #require(try options.canaryPlan(labels: [:])))
        try supervise(60)
        #expect(newTasks == 1 && canary?.conditions == [.probe])
    }

    @Test mutating func `a large step keeps the parallelism, and an election then adds one task`()
        throws
    {
        try cluster.create(replicas: 12) {
            $0.update = UpdateConfig(parallelism: 2)
            $0.task.placement.constraints = ["node.role == worker"]
        }
        try start(["web": "plain:2.0"], CanaryPlan(steps: "50%"))
        try supervise(60)
        #expect(newTasks == 6 && cluster.fewestRunning["web"] == 10 && canary?.phase == .baked)
        try cluster.docker(.fault(.powerOff(try #require(cluster.snapshot.managers.leader))))
        cluster.run(.seconds(60))
        #expect(canary?.members.first?.updated == 7)
    }

    @Test(arguments: [UpdateConfig.FailureAction.pause, .rollback])
    mutating func `steps pass after their bake time, and the spec ends as the user wrote it`(
        action: UpdateConfig.FailureAction
    ) throws {
        try cluster.create(replicas: 8) { $0.update = UpdateConfig(failureAction: action) }
        var expected = try cluster.service().spec
        expected.task.container.image = "plain:2.0"
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1,50%", bake: .seconds(40)))
        try supervise(35)
        #expect(newTasks == 1)
        supervisor = RolloutSupervisor()
        try supervise(30)
        #expect(newTasks == 4)
        try supervise(120)
        #expect(try newTasks == 8 && cluster.service().spec == expected && supervisor.isOver)
    }

    @Test
    mutating func
        `an abort after a promotion and a scale restores the old release and keeps the scale`()
        throws
    {
        try cluster.create(replicas: 6)
        var expected = try cluster.service().spec
        expected.mode = .replicated(replicas: 7)
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1,2"))
        try supervise(15)
        for command in try #require(canary).promotion() { try cluster.skep(command) }
        try supervise(15)
        try cluster.docker(try cluster.update { $0.mode = expected.mode })
        try supervise(15)
        #expect(newTasks == 4)
        supervisor.canaries.abort(try #require(canary), because: "a test")
        try supervise(60)
        #expect(try newTasks == 0 && cluster.service().spec == expected)
    }

    @Test
    mutating func `a failure in one service aborts the others, and does not fail the next attempt`()
        throws
    {
        for name in ["api", "web"] { try cluster.create(name) }
        try start(
            ["api": "plain:crash", "web": "plain:2.0"],
            CanaryPlan(steps: "1", bake: .seconds(30))
        )
        try supervise(60)
        #expect(Set(cluster.images("api") + cluster.images()) == ["plain:1.0"] && supervisor.isOver)
        try start(["api": "plain:crash"], CanaryPlan(steps: "1"))
        #expect(
            try Canary(of: cluster.service("api"), in: cluster.store, now: cluster.now)?.phase
                == .updating
        )
    }

    @Test mutating func `a step with gates waits for a skep that runs them`() throws {
        try cluster.create()
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1,2", hasGates: true))
        try supervise(60)
        #expect(newTasks == 1)
        supervisor.canaries.passGates(of: try #require(supervisor.canaries.dueGates.first).id)
        try supervise(60)
        #expect(newTasks == 2 && supervisor.canaries.dueGates.count == 1)
    }

    @Test mutating func `a canary that was never promoted is not a good release`() throws {
        try cluster.create(replicas: 1)
        try start(["web": "plain:2.0"], CanaryPlan(steps: "1"))
        try supervise(90)
        var spec = try cluster.service().userSpec
        spec.task.container.image = "plain:3.0"
        try cluster.skep(try cluster.service().updating(to: spec))
        cluster.run(.seconds(30))
        try cluster.rollBack()
        #expect(cluster.images() == ["plain:1.0"])
    }
}
