@testable import ClusterFuzzer
import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests machines with slow disks or skewed clocks.
@Suite struct MachineProblems {
    @Test func `STO-6 a slow disk delays the response, and a power loss drops unsynced writes`()
        throws
    {
        var swarm = try WorldDriver(managers: 1, workers: 0)
        let node = try swarm.leader()
        try swarm.perform(.fault(.slowDisk(node, .milliseconds(100))))
        let safe = swarm.send(.createNetwork(NetworkSpec(name: "safe")))
        swarm.run(.milliseconds(99))
        #expect(swarm.response(to: safe) == nil)
        #expect(swarm.store.network(named: "safe") == nil)
        try swarm.restart()
        swarm.run(.milliseconds(1))
        #expect(try swarm.response(to: safe)?.get().createdID != nil)
        swarm.run(.seconds(1))
        let lost = swarm.send(.createNetwork(NetworkSpec(name: "lost")))
        swarm.run(.milliseconds(50))
        try swarm.perform(.fault(.powerOff(node)))
        #expect(swarm.response(to: lost).rejection?.hasSuffix("node lost leader status") == true)
        try swarm.perform(.fault(.powerOn(node)))
        swarm.run(.seconds(30))
        #expect(swarm.store.network(named: "safe") != nil)
        #expect(swarm.store.network(named: "lost") == nil)
        try swarm.perform(.fault(.slowDisk(node, .zero)))
        swarm.run(.seconds(1))
        let quick = swarm.send(.createNetwork(NetworkSpec(name: "quick")))
        #expect(swarm.response(to: quick) != nil)
    }

    @Test func `RFT-3 a majority with fast disks does not wait for a slow disk`() throws {
        var swarm = try WorldDriver()
        let slow = try #require(swarm.followers.first)
        try swarm.perform(.fault(.slowDisk(slow, .seconds(1))))
        let request = swarm.send(.createNetwork(NetworkSpec(name: "quick")))
        #expect(swarm.response(to: request) != nil)
        #expect(swarm.world.store(seenBy: slow)?.network(named: "quick") == nil)
        swarm.run(.seconds(5))
        #expect(swarm.world.store(seenBy: slow)?.network(named: "quick") != nil)
    }

    /// Returns how long the managers have no leader after the leader fails.
    private static func election(seed: UInt64, permille: Int) throws -> Duration {
        var swarm = try WorldDriver(seed: seed)
        for node in swarm.followers {
            try swarm.perform(.fault(.skewClock(node, permille: permille, offset: .zero)))
        }
        try swarm.perform(.fault(.powerOff(try swarm.leader())))
        return try #require(swarm.run(atMost: .seconds(120)) { $0.world.managers.leader != nil })
    }

    @Test func `RFT-1 managers count election ticks on their own clocks`() throws {
        let right = try (1...6).map { try Self.election(seed: $0, permille: 0) }
        let fast = try (1...6).map { try Self.election(seed: $0, permille: 1_000) }
        // An election takes at least ten ticks. On the fast clocks, a tick takes half a second.
        #expect(right.allSatisfy { $0 > .seconds(9) })
        #expect(fast.contains { $0 < .seconds(9) })
    }

    @Test func `STO-6 a stale leader does not revert writes of a newer term`() throws {
        var swarm = try WorldDriver()
        let old = try swarm.leader()
        // With a slow clock, the old leader takes longer to notice that it has lost its quorum.
        try swarm.perform(.fault(.skewClock(old, permille: -500, offset: .zero)))
        try swarm.perform(.fault(.isolate(old)))
        let isReplaced = swarm.run(atMost: .seconds(60)) { driver in
            driver.world.managers.leader.map { $0 != old } ?? false
        }
        #expect(isReplaced != nil)
        try swarm.perform(.createNetwork(NetworkSpec(name: "kept")))
        #expect(swarm.member(old)?.standing == .leader)
        try swarm.perform(.fault(.powerOff(try swarm.leader())))
        swarm.run(.seconds(1))
        #expect(swarm.world.managers.leader == nil)
        #expect(swarm.store.network(named: "kept") != nil)
    }

    @Test func `DIS-23 a node's clock affects only the timestamps that it reports`() throws {
        var swarm = try WorldDriver(managers: 1, workers: 1)
        for node in swarm.store.nodes {
            try swarm.perform(.fault(.skewClock(node.id, permille: 0, offset: .seconds(-3_600))))
        }
        try swarm.create(plain("web", replicas: 2))
        for task in swarm.running("web") {
            #expect(task.status.timestamp < task.meta.createdAt)
            #expect(task.orderingMoment >= task.meta.createdAt)
        }
        let killed = try #require(swarm.running("web").first)
        try swarm.perform(.removeContainer(killed.id))
        #expect(
            swarm.run(atMost: .seconds(30)) { driver in
                driver.running("web").count { $0.id != killed.id } == 2
            } != nil
        )
    }

    @Test func `rejects a negative disk delay and a stopped clock`() throws {
        var swarm = try WorldDriver(managers: 1, workers: 0)
        let node = try swarm.leader()
        let text =
            "invalid fault: the disk delay must not be negative, and the clock rate must "
            + "be from 0.5 to 2"
        #expect(swarm.rejection(of: .fault(.slowDisk(node, .seconds(-1)))) == text)
        #expect(
            swarm.rejection(of: .fault(.skewClock(node, permille: -1_000, offset: .zero))) == text
        )
    }

    @Test func `ALC-6 saving a swarm while a write is replicating loses no allocated address`()
        throws
    {
        let slow = LinkQuality(latency: .milliseconds(50))
        let links = LinkDefaults(withinZone: slow, betweenZones: slow)
        var swarm = try WorldDriver(managers: 3, workers: 0, links: links)
        try swarm.perform(.createNetwork(NetworkSpec(name: "net")))
        swarm.run(.seconds(2))
        let network = try #require(swarm.store.network(named: "net"))
        let request = swarm.send(
            .createService(
                plain("web", replicas: 6) {
                    $0.task.networks = [NetworkAttachmentSpec(target: network.id)]
                    $0.endpoint = EndpointSpec(
                        ports: [PortConfig(targetPort: 80, publishedPort: 0)]
                    )
                }
            )
        )
        // Restart often enough that each of the following rounds is saved while it is replicating.
        for _ in 1...40 {
            swarm.run(.milliseconds(20))
            try swarm.restart()
        }
        #expect(swarm.response(to: request) != nil)
        swarm.run(.seconds(30))
        #expect(swarm.running("web").count == 6)
        #expect(swarm.world.auditMirrors() == [])
    }
}
