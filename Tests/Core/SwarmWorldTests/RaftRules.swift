import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests the consensus rules in a World whose managers communicate over simulated links.
@Suite struct RaftRules {
    /// Links with a round-trip time of 100 ms.
    private static let slow = LinkDefaults(
        withinZone: LinkQuality(latency: .milliseconds(50)),
        betweenZones: LinkQuality(latency: .milliseconds(50))
    )

    @Test func `STO-4 STO-6 a change is not visible until a majority has stored it`() throws {
        var swarm = try WorldDriver(links: Self.slow)
        let request = swarm.send(.createNetwork(NetworkSpec(name: "later")))
        let second = swarm.send(.createNetwork(NetworkSpec(name: "second")))
        swarm.run(.milliseconds(99))
        #expect(swarm.response(to: request) == nil)
        #expect(swarm.store.network(named: "later") == nil)
        swarm.run(.milliseconds(1))
        #expect(try swarm.response(to: request)?.get().createdID != nil)
        #expect(swarm.store.network(named: "later") != nil)
        #expect(swarm.store.network(named: "second") == nil, "one writer at a time")
        swarm.run(.milliseconds(100))
        #expect(try swarm.response(to: second)?.get().createdID != nil)
        let follower = try #require(swarm.followers.first)
        swarm.run(.seconds(1))
        #expect(swarm.world.store(seenBy: follower)?.network(named: "second") != nil)
    }

    @Test func `STO-6 a write that a lost leader had replicated can still commit`() throws {
        var swarm = try WorldDriver(links: Self.slow)
        let leader = try swarm.leader()
        let request = swarm.send(.createNetwork(NetworkSpec(name: "kept")))
        swarm.run(.milliseconds(60))
        try swarm.perform(.fault(.powerOff(leader)))
        #expect(
            swarm.response(to: request).rejection
                == "rpc error: code = Unknown desc = raft: failed to process the request: node lost "
                + "leader status"
        )
        #expect(swarm.store.network(named: "kept") == nil)
        #expect(swarm.run(atMost: .seconds(30)) { $0.world.managers.leader != nil } != nil)
        #expect(swarm.store.network(named: "kept") != nil)
    }

    @Test func `STO-6 a write that a lost leader could not replicate is discarded`() throws {
        var swarm = try WorldDriver(links: Self.slow)
        let leader = try swarm.leader()
        try swarm.perform(.fault(.isolate(leader)))
        let request = swarm.send(.createNetwork(NetworkSpec(name: "gone")), via: leader)
        swarm.run(.seconds(22))
        #expect(
            swarm.response(to: request).rejection
                == "rpc error: code = Unknown desc = raft: failed to process the request: node lost "
                + "leader status"
        )
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(60))
        #expect(swarm.world.managers.leader != nil)
        #expect(swarm.store.network(named: "gone") == nil)
        try swarm.perform(.createNetwork(NetworkSpec(name: "gone")))
        swarm.run(.seconds(2))
        for id in swarm.world.managers.voters {
            #expect(swarm.world.store(seenBy: id)?.network(named: "gone") != nil)
        }
    }

    @Test func `RFT-2 a message with a round trip of over two seconds is lost`() throws {
        var swarm = try WorldDriver(workers: 0)
        let within = LinkEnd.zone(NewNode.standardZone)
        try swarm.perform(
            .fault(.link(within, within, LinkQuality(latency: .milliseconds(900))))
        )
        let leader = try swarm.leader()
        let request = swarm.send(.createNetwork(NetworkSpec(name: "n")))
        let took = swarm.run(atMost: .seconds(5)) { $0.response(to: request) != nil }
        #expect(try #require(took) == .milliseconds(1_800))
        swarm.run(.seconds(120))
        #expect(swarm.world.managers.leader == leader)
        try swarm.perform(
            .fault(.link(within, within, LinkQuality(latency: .milliseconds(1_001))))
        )
        let lost = swarm.run(atMost: .seconds(60)) { $0.world.managers.leader == nil }
        #expect((.seconds(10)...Duration.seconds(21)).contains(try #require(lost)))
        #expect(swarm.run(atMost: .seconds(300)) { $0.world.managers.leader != nil } == nil)
    }

    @Test func `RFT-2 packet loss slows a link because lost messages are resent`() throws {
        var swarm = try WorldDriver(workers: 1)
        let within = LinkEnd.zone(NewNode.standardZone)
        let quality = LinkQuality(
            latency: .milliseconds(20),
            jitter: .milliseconds(60),
            loss: 0.2,
            duplication: 0.3
        )
        try swarm.perform(.fault(.link(within, within, quality)))
        for number in 1...40 {
            try swarm.perform(.createNetwork(NetworkSpec(name: "n\(number)")))
        }
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(5))
        for id in swarm.world.managers.voters {
            let view = try #require(swarm.world.store(seenBy: id))
            #expect(view.networks.count == 43)
        }
        let indexes = swarm.world.managersSummary.members.map(\.appliedIndex)
        #expect(Set(indexes).count == 1)
    }

    @Test func `RFT-3 a follower forwards requests to the leader`() throws {
        var swarm = try WorldDriver(links: Self.slow)
        let follower = try #require(swarm.followers.first)
        let request = swarm.send(.createNetwork(NetworkSpec(name: "n")), via: follower)
        let took = swarm.run(atMost: .seconds(5)) { $0.response(to: request) != nil }
        #expect(try #require(took) == .milliseconds(200), "there, agreed on, and back")
        #expect(swarm.store.network(named: "n") != nil)
    }

    @Test func `RFT-4 LDR-1 a new leader starts with all committed writes`() throws {
        var swarm = try WorldDriver(links: Self.slow)
        let request = swarm.send(.createService(plain("web", replicas: 4)))
        swarm.run(atMost: .seconds(1)) { $0.response(to: request) != nil }
        #expect(swarm.tasks("web").isEmpty, "nothing but the service is there yet")
        let old = try swarm.leader()
        try swarm.perform(.fault(.powerOff(old)))
        swarm.run(.seconds(9))
        #expect(swarm.tasks("web").isEmpty, "nobody makes tasks while nobody leads")
        #expect(swarm.run(atMost: .seconds(60)) { $0.running("web").count == 4 } != nil)
        #expect(try swarm.leader() != old)
    }

    @Test func `RFT-6 without a leader, requests first wait and are later rejected immediately`()
        throws
    {
        var swarm = try WorldDriver(managers: 2, workers: 0)
        let follower = try #require(swarm.followers.first)
        try swarm.perform(.fault(.powerOff(swarm.leader())))
        swarm.run(.seconds(1))
        let first = swarm.send(.createNetwork(NetworkSpec(name: "n")), via: follower)
        swarm.run(.seconds(20))
        #expect(
            swarm.response(to: first).rejection
                == "rpc error: code = DeadlineExceeded desc = context deadline exceeded"
        )
        swarm.run(.seconds(25))
        let second = swarm.send(.createNetwork(NetworkSpec(name: "n")), via: follower)
        #expect(swarm.response(to: second).rejection == EngineError.noLeader.message)
        #expect(swarm.world.readingRejection(by: follower) == .noLeader)
    }

    @Test func `RFT-7 force-new-cluster keeps everything except the other managers`() throws {
        var swarm = try WorldDriver()
        try swarm.create(
            plain("web", replicas: 4) { $0.task.placement.constraints = ["node.role == worker"] }
        )
        let tasks = swarm.running("web").map(\.id)
        let survivor = try #require(swarm.followers.first)
        for id in swarm.world.managers.voters where id != survivor {
            try swarm.perform(.fault(.powerOff(id)))
        }
        swarm.run(.seconds(60))
        #expect(swarm.world.managers.leader == nil)
        try swarm.perform(.forceNewCluster(survivor))
        #expect(swarm.world.managers.leader == survivor)
        #expect(swarm.world.managers.voters == [survivor])
        let others = swarm.store.nodes.filter { $0.role == .manager && $0.id != survivor }
        #expect(others.count == 2)
        #expect(others.allSatisfy { $0.manager == nil }, "they keep the role only")
        let down = swarm.run(atMost: .seconds(60)) { swarm in
            others.allSatisfy { swarm.store.node($0.id)?.status.state == .down }
        }
        #expect((.seconds(25)...Duration.seconds(31)).contains(try #require(down)))
        #expect(swarm.running("web").map(\.id) == tasks, "workers go on")
        try swarm.perform(.createNetwork(NetworkSpec(name: "n")))
        try swarm.perform(.fault(.powerOn(others[0].id)))
        swarm.run(.seconds(60))
        #expect(swarm.world.managers.voters == [survivor], "nobody comes back by himself")
    }

    @Test func `RFT-7 a survivor with an older state lists no former manager`() throws {
        var swarm = try WorldDriver()
        let survivor = try swarm.leader()
        let others = swarm.followers
        try swarm.perform(.fault(.isolate(survivor)))
        swarm.run(.seconds(60))
        try swarm.perform(.createNetwork(NetworkSpec(name: "lost")))
        for id in others { try swarm.perform(.fault(.powerOff(id))) }
        swarm.run(.seconds(60))
        try swarm.perform(.forceNewCluster(survivor))
        swarm.run(.seconds(10))
        #expect(swarm.store.network(named: "lost") == nil)
        #expect(swarm.store.nodes.filter { $0.manager != nil }.map(\.id) == [survivor])
    }

    @Test func `RFT-8 ROL-8 a removed member causes no disruption and rejoins as a new member`()
        throws
    {
        var swarm = try WorldDriver()
        let gone = try #require(swarm.followers.last)
        let name = try #require(swarm.store.node(gone)).description.hostname
        let index = try #require(swarm.member(gone)).appliedIndex
        try swarm.perform(.fault(.isolate(gone)))
        try swarm.update(node: name) { $0.role = .worker }
        swarm.run(.seconds(60))
        #expect(!swarm.world.managers.voters.contains(gone))
        let (leader, term) = (try swarm.leader(), swarm.world.managers.term)
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(60))
        #expect(try swarm.leader() == leader)
        #expect(swarm.world.managers.term == term)
        try swarm.update(node: name) { $0.role = .manager }
        swarm.run(.seconds(2))
        #expect(swarm.world.managers.voters.last == gone, "the last to join")
        #expect(try #require(swarm.member(gone)).appliedIndex > index)
    }

    @Test func `RFT-20 RFT-21 the last state stays readable without a quorum`() throws {
        var swarm = try WorldDriver()
        try swarm.create(
            plain("web", replicas: 4) { $0.task.placement.constraints = ["node.role == worker"] }
        )
        let leader = try swarm.leader()
        for id in swarm.followers { try swarm.perform(.fault(.powerOff(id))) }
        let request = swarm.send(.createNetwork(NetworkSpec(name: "n")))
        #expect(swarm.world.readingRejection(by: leader) == nil, "a leader still answers")
        #expect(
            swarm.followers.allSatisfy {
                swarm.store.node($0)?.manager?.reachability == .unreachable
            }
        )
        swarm.run(.seconds(300))
        #expect(swarm.response(to: request).rejection == EngineError.lostLeaderText)
        #expect(swarm.world.store(seenBy: leader)?.service(named: "web") != nil)
        #expect(swarm.running("web").count == 4)
        #expect(swarm.store.nodes.allSatisfy { $0.status.state == .ready }, "nobody is missed")
    }

    @Test func `STO-9 a manager that was down for a long time catches up from a snapshot`() throws {
        var swarm = try WorldDriver(workers: 0)
        let away = try #require(swarm.followers.first)
        try swarm.perform(.fault(.powerOff(away)))
        for number in 1...2_100 {
            let data = ConfigSpec(name: "c\(number)", data: [1])
            try swarm.perform(.createConfig(data))
        }
        #expect(swarm.world.store(seenBy: away)?.configs.isEmpty == true)
        try swarm.perform(.fault(.powerOn(away)))
        swarm.run(.seconds(30))
        #expect(swarm.world.store(seenBy: away)?.configs.count == 2_100)
        let members = swarm.world.managersSummary.members
        #expect(Set(members.map(\.lastIndex)).count == 1)
    }

    @Test func `OBJ-34 a change in manager reachability does not change the node's version`()
        throws
    {
        var swarm = try WorldDriver(workers: 0)
        let follower = try #require(swarm.followers.first)
        let before = try #require(swarm.store.node(follower))
        #expect(before.manager?.reachability == .reachable)
        let copy = swarm.store
        try swarm.perform(.fault(.powerOff(follower)))
        let after = try #require(swarm.store.node(follower))
        #expect(after.manager?.reachability == .unreachable)
        #expect(after.meta.version == before.meta.version)
        #expect(swarm.store.differences(from: copy).nodes.count == 1, "readers see it all the same")
    }

    @Test func `a partition scenario is deterministic, with or without restarts`() throws {
        func report(_ restarts: Bool) throws -> [UInt8] {
            var swarm = try WorldDriver(links: .ordinary, zones: ["a", "b", "c"])
            let request = swarm.send(.createService(plain("web", replicas: 6)))
            if restarts { try swarm.restart() }
            swarm.run(.milliseconds(15))
            if restarts { try swarm.restart() }
            swarm.run(.seconds(3))
            #expect(try swarm.response(to: request)?.get() != nil)
            try swarm.perform(.fault(.isolate(swarm.leader())))
            try swarm.perform(.fault(.link(.zone("b"), .zone("c"), LinkQuality(loss: 0.3))))
            for _ in 1...40 {
                swarm.run(.milliseconds(1_013))
                if restarts { try swarm.restart() }
            }
            try swarm.perform(.fault(.heal))
            swarm.run(.seconds(30))
            #expect(swarm.running("web").count == 6)
            return try BinaryCoder.encode(swarm.world)
        }
        let once = try report(false)
        #expect(try report(false) == once)
        #expect(try report(true) == once)
    }
}

extension EngineError {
    /// The error message when a leader steps down during a request.
    static let lostLeaderText =
        "rpc error: code = Unknown desc = raft: failed to process the request: node lost leader "
        + "status"
}
