import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct HeldReleaseTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster()
        try cluster.create { $0.update = UpdateConfig(parallelism: 1, delay: .seconds(10)) }
    }

    private func plan(_ kind: ServiceRequest.Kind, accepting risk: RiskKind? = nil) throws
        -> ChangePlan
    {
        let accepted = risk.map { [RiskAcceptance($0)] } ?? []
        return ServiceRequest(kind, of: try cluster.service().id)
            .plan(in: cluster.snapshot, accepting: accepted)
    }

    private mutating func send(_ kind: ServiceRequest.Kind) throws {
        try cluster.skep(#require(plan(kind).admitted().first).command)
    }

    private var verdict: ReleaseVerdict {
        get throws {
            try ReleaseVerdict(of: cluster.service(), in: cluster.store, now: cluster.now)
        }
    }

    @Test mutating func `a scale-down finishes an update that waits for room`() throws {
        try cluster.docker(
            cluster.update {
                $0.task.container.image = "plain:2.0"
                $0.task.placement.maxReplicas = 1
                $0.update?.order = .startFirst
            }
        )
        cluster.run(.seconds(30))
        #expect(try verdict == .waiting)
        #expect(try plan(.scale(5)).warnings.contains { $0.message.contains("waiting for a node") })
        try send(.scale(3))
        cluster.run(.seconds(120))
        #expect(cluster.images() == Array(repeating: "plain:2.0", count: 3))
        #expect(try verdict == .working)
    }

    @Test mutating func `a scale-up may not stop the last old task for one that has no node`()
        throws
    {
        try send(.scale(2))
        cluster.run(.seconds(30))
        try cluster.docker(cluster.update { $0.task.resources.reservations.memoryBytes = 1 << 40 })
        cluster.run(.seconds(30))
        #expect(try verdict == .waiting)
        #expect(try plan(.scale(6)).refusal != nil)

        let accepted = try plan(.scale(6), accepting: .release)
        try cluster.skep(#require(accepted.admitted().first).command)
        cluster.run(.seconds(30))
        #expect(try !cluster.store.tasks(of: cluster.service().id).contains(where: \.isServing))
    }

    @Test(arguments: [(2, 0), (3, 1)] as [(UInt64, Int)])
    mutating func `a pause needs consent if it replaces the last old task`(
        replicas: UInt64,
        oldTasksAfterward: Int
    ) throws {
        try send(.scale(replicas))
        cluster.run(.seconds(30))
        try send(.image("plain:2.0"))
        cluster.run(.seconds(8))
        #expect(try (plan(.pause).refusal == nil) == (oldTasksAfterward > 0))

        try cluster.skep(#require(plan(.pause, accepting: .release).admitted().first).command)
        cluster.run(.seconds(60))
        #expect(cluster.images().count { $0 == "plain:1.0" } == oldTasksAfterward)
    }

    @Test mutating func `a canary can be scaled while an old task remains`() throws {
        var options = RolloutOptions()
        options.steps = "1"
        try send(.image("plain:2.0", options.canaryPlan(labels: [:]), with: ["web"]))
        cluster.run(.seconds(30))
        #expect(try verdict == .unproven)
        let refused = try [1, 2, 3, 6].map { try plan(.scale($0)).refusal != nil }
        #expect(refused == [true, true, false, false])
        try send(.scale(3))
        cluster.run(.seconds(60))
        #expect(cluster.images().contains("plain:1.0"))
    }

    enum Unfinished: CaseIterable { case updating, paused, failing, canary }

    private mutating func begin(_ state: Unfinished) throws {
        var options = RolloutOptions()
        options.steps = state == .canary ? "1" : nil
        try send(
            .image(
                state == .failing ? "plain:crash" : "plain:2.0",
                options.canaryPlan(labels: [:]),
                with: ["web"]
            )
        )
        cluster.run(.seconds(5))
        if state == .paused { try send(.pause) }
        if state != .updating { cluster.run(.seconds(40)) }
    }

    @Test(arguments: Unfinished.allCases, [false, true])
    mutating func `a start returns from an unfinished release, unless the user accepts it`(
        state: Unfinished,
        isAccepted: Bool
    ) throws {
        try begin(state)
        let unfinished = try cluster.service().spec.task.container.image
        #expect(
            try cluster.service().approvedRelease(in: cluster.store, now: cluster.now)?.spec.task
                .container.image == "plain:1.0"
        )
        try send(.stop)
        cluster.run(.seconds(60))
        try cluster.skep(
            #require(plan(.start, accepting: isAccepted ? .release : nil).admitted().first).command
        )
        let spec = try cluster.service().spec
        #expect(
            spec.task.container.image == (isAccepted ? unfinished : "plain:1.0")
                && spec.mode.replicas == 4
        )
        #expect(isAccepted || spec.marker == nil && spec.update?.delay == .seconds(10))
    }

    @Test mutating func `a stop during a restart keeps the release`() throws {
        try send(.image("plain:2.0"))
        cluster.run(.seconds(120))
        try send(.restart)
        cluster.run(.seconds(3))
        try send(.stop)
        cluster.run(.seconds(60))
        try send(.start)
        #expect(try cluster.service().spec.task.container.image == "plain:2.0")
    }

    @Test mutating func `a paused update can be scaled while an old task remains`() throws {
        try begin(.paused)
        #expect(cluster.images().count { $0 == "plain:1.0" } == 2)
        #expect(try plan(.scale(6)).warnings.contains { $0.message.contains("up to 5 of 6 tasks") })
        try send(.scale(6))
        cluster.run(.seconds(60))
        #expect(cluster.images().count { $0 == "plain:1.0" } == 1)
        #expect(try plan(.scale(7)).refusal?.override.kind == .release)
    }

    @Test mutating func `only a release that may fix a failing one needs no consent`() throws {
        try begin(.failing)
        #expect(
            try plan(.environment([KeyEdit(name: "A", value: "1")])).refusal?.override.kind
                == .release
        )
        #expect(try plan(.image("plain:3.0")).refusal == nil)
    }

    @Test mutating func `a restart that fails is failing, although its release has worked`() throws
    {
        try send(.restart)
        cluster.run(.seconds(4))
        let task = try #require(cluster.running().first { $0.spec.value.forceUpdate == 1 })
        try cluster.docker(.stopContainer(task.id, grace: .zero))
        cluster.run(.seconds(3))
        #expect(try verdict == .failing)
    }

    @Test mutating func `a failing update refuses other changes, unless they stop it`() throws {
        try cluster.docker(cluster.update { $0.task.container.image = "plain:crash" })
        cluster.run(.seconds(30))
        let label = ServiceRequest.Kind.labels([try #require(KeyEdit("a=1"))])
        for kind in [label, .scale(3), .scale(5), .restart] {
            #expect(try plan(kind).refusal?.override.description == "release:web")
            #expect(try plan(kind, accepting: .release).refusal == nil)
        }
        for kind in [ServiceRequest.Kind.scale(0), .rollback(to: nil), .image("plain:3.0")] {
            #expect(try plan(kind).refusal == nil)
        }
    }

    @Test(arguments: [0, 10])
    mutating func `a change must not take the last old task before a new one has lasted`(delay: Int)
        throws
    {
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 3) })
        cluster.run(.seconds(30))
        try cluster.docker(
            cluster.update {
                $0.task.container.image = "plain:2.0"
                $0.update?.delay = .seconds(delay)
            }
        )
        cluster.run(.milliseconds(500))
        let variable = ServiceRequest.Kind.environment([KeyEdit(name: "A", value: "1")])
        for kind in [.scale(4), .restart, variable] {
            #expect(try (plan(kind).refusal != nil) == (delay == 0))
        }
        for kind in [ServiceRequest.Kind.pause, .stop, .rollback(to: nil), .image("plain:3.0")] {
            #expect(try plan(kind).refusal == nil)
        }
    }

    @Test mutating func `a healthy update allows a scale`() throws {
        try send(.image("plain:2.0"))
        cluster.run(.seconds(8))
        #expect(try plan(.scale(5)).refusal == nil)
    }

    @Test mutating func `a new release ends a pause, and has the service's own update config`()
        throws
    {
        let config = try cluster.service().spec.update
        try send(.image("plain:2.0"))
        cluster.run(.seconds(2))
        try send(.pause)
        cluster.run(.seconds(30))
        try send(.image("plain:3.0"))
        cluster.run(.seconds(120))
        #expect(cluster.images() == Array(repeating: "plain:3.0", count: 4))
        #expect(try cluster.service().spec.update == config)
    }

    @Test mutating func `a new release does not inherit the config of a rollback`() throws {
        try send(.image("plain:2.0"))
        cluster.run(.seconds(120))
        try send(.scale(5))
        try send(.rollback(to: nil))
        try #require(try cluster.service().spec.marker?.kind == .rollback)
        let spec = try #require(try plan(.image("plain:3.0")).commands.first?.spec)
        #expect(spec.marker == nil && spec.update?.delay == .seconds(10))
    }
}
