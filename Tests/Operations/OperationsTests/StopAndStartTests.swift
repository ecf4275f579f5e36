import ClusterSession
import Basics
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct StopAndStartTests {
    private var cluster: TestCluster

    init() throws { cluster = try TestCluster() }

    private mutating func createStore(replicas: UInt64) throws {
        try cluster.create(replicas: replicas) {
            $0.task.container.mounts = [
                Mount(kind: .volume, source: "data-{{.Task.Slot}}", target: "/data")
            ]
        }
    }

    private var homes: [Int: NodeID?] {
        Dictionary(uniqueKeysWithValues: cluster.running().map { (Int($0.slot), $0.nodeID) })
    }

    private func plan(_ kind: ServiceRequest.Kind) throws -> ChangePlan {
        ServiceRequest(kind, of: try cluster.service().id).plan(in: cluster.snapshot)
    }

    private mutating func send(_ kind: ServiceRequest.Kind) throws {
        for admitted in try plan(kind).admitted() { try cluster.skep(admitted) }
    }

    private mutating func wait(for replicas: UInt64) throws {
        let service = try cluster.service()
        var watch = RolloutWatch([
            ServiceWatch(
                service,
                after: .change,
                replicas: replicas,
                now: cluster.now,
                describedBy: nil
            )
        ])
        try cluster.follow(&watch)
        #expect(watch.outcome == .done)
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>, [3, 4] as [UInt64])
    mutating func `starts each slot on its own volume, also after an interruption`(
        seed: UInt64,
        replicas: UInt64
    ) throws {
        cluster = try TestCluster(seed: seed)
        try createStore(replicas: replicas)
        let before = homes
        let spec = try cluster.service().spec
        try send(.stop)
        try wait(for: 0)

        try send(.start)
        if seed % 2 == 0 {
            cluster.run(.seconds(60))
            try cluster.supervise()
            try send(.start)
        }
        try wait(for: replicas)

        #expect(homes == before)
        #expect(try cluster.service().spec.pinned(by: nil).isSameSpec(as: spec))
    }

    @Test
    mutating func `a scale through 0 returns each slot to its volume, even if docker interferes`()
        throws
    {
        try createStore(replicas: 3)
        let before = homes
        try send(.scale(0))
        try wait(for: 0)
        try send(.scale(3))
        cluster.run(.seconds(10))
        try cluster.docker(cluster.update { $0.mode = .replicated(replicas: 3) })
        cluster.run(.seconds(10))

        try send(.start)
        try wait(for: 3)
        #expect(homes == before)
    }

    @Test mutating func `refuses a stop after which the slots could be mixed up`() throws {
        try createStore(replicas: 6)
        #expect(try plan(.stop).refusals.map(\.override.kind) == [.data])
        #expect(try plan(.scale(0)).refusals.map(\.override.kind) == [.data])
    }

    @Test mutating func `counts a service as stopped when its container has exited`() throws {
        try cluster.create(replicas: 1) {
            $0.task.container.image = "plain:stubborn"
            $0.task.container.stopGracePeriod = .seconds(40)
            $0.task.container.mounts = [Mount(kind: .volume, source: "data", target: "/data")]
        }
        try send(.stop)
        let stop = cluster.now
        cluster.run(.seconds(1))
        #expect(
            try cluster.store.exitingWriter(before: plan(.scale(1)).commands[0], now: cluster.now)
                == "web"
        )

        // This update deletes the task, although its container still runs.
        try cluster.docker(cluster.update { $0.labels["team"] = "a" })
        try wait(for: 0)
        #expect(cluster.now - stop >= .seconds(40))
    }
}
