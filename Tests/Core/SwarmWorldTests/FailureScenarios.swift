import Basics
import ClusterSession
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests failure scenarios, from one lost manager to a network partition.
@Suite struct FailureScenarios {
    private static func onWorkers(_ replicas: UInt64) -> ServiceSpec {
        plain("web", replicas: replicas) {
            $0.task.placement.constraints = ["node.role == worker"]
        }
    }

    @Test func `containers keep running while all managers are down, and the swarm recovers`()
        throws
    {
        var swarm = try WorldDriver()
        try swarm.create(Self.onWorkers(4))
        for id in swarm.world.managers.voters { try swarm.perform(.fault(.powerOff(id))) }
        let victim = try #require(swarm.running("web").first)
        try swarm.perform(.removeContainer(victim.id))
        swarm.run(.seconds(300))
        #expect(swarm.tasks("web").count == 4, "nobody replaces it")
        let request = swarm.send(.createNetwork(NetworkSpec(name: "n")))
        #expect(swarm.response(to: request).rejection == EngineError.noLeader.message)
        for id in swarm.world.managers.voters { try swarm.perform(.fault(.powerOn(id))) }
        let back = swarm.run(atMost: .seconds(40)) { $0.world.managers.leader != nil }
        #expect((.seconds(9)...Duration.seconds(25)).contains(try #require(back)))
        let repaired = swarm.run(atMost: .seconds(60)) { swarm in
            swarm.store.task(victim.id)?.state == .failed && swarm.running("web").count == 4
        }
        #expect(repaired != nil)
        try swarm.perform(.createNetwork(NetworkSpec(name: "n")))
    }

    /// This matches a real swarm (dockerd 20.10, in 4 of 4 leader changes).
    ///
    /// The dispatcher locks the store while it marks all nodes as unknown, so the scheduler's first
    /// run comes afterward.
    @Test
    func `DIS-3 NSN-3 a new leader with no ready node drops only tasks of an older spec`()
        throws
    {
        var swarm = try WorldDriver(managers: 3, workers: 1)
        for name in ["old", "new"] {
            try swarm.perform(
                .createService(
                    plain(name) { $0.task.placement.constraints = ["node.labels.of == \(name)"] }
                )
            )
        }
        swarm.run(.seconds(2))
        // After this update, the pending task belongs to the previous spec.
        try swarm.update("old") { $0.mode = .replicated(replicas: 2) }
        swarm.run(.seconds(2))
        try swarm.update(node: "node4") { $0.labels["of"] = "old" }
        swarm.run(.seconds(10))
        #expect(swarm.running("old").count == 1)
        try swarm.perform(.fault(.powerOff(try swarm.leader())))
        swarm.run(atMost: .seconds(60)) { $0.world.managers.leader == nil }
        swarm.run(atMost: .seconds(60)) { $0.world.managers.leader != nil }
        swarm.run(.seconds(60))
        let waiting = swarm.tasks("old").filter { $0.state == .pending }
        #expect(waiting.count == 1, "as before, though its node is there")
        #expect(
            waiting.first?.status.error.contains("constraints not satisfied on 4 nodes") == true
        )
        try swarm.update(node: "node4") { $0.labels["of"] = "new" }
        #expect(swarm.run(atMost: .seconds(20)) { $0.running("new").count == 1 } != nil)
    }

    @Test func `a lone follower never becomes leader`() throws {
        var swarm = try WorldDriver()
        let last = try #require(swarm.followers.first)
        for id in swarm.world.managers.voters where id != last {
            try swarm.perform(.fault(.powerOff(id)))
        }
        #expect(swarm.run(atMost: .seconds(600)) { $0.world.managers.leader != nil } == nil)
        #expect(swarm.member(last)?.standing != .leader)
        #expect(swarm.world.readingRejection(by: last) == .noLeader)
    }

    @Test func `(j) RFT-22 two managers lose their quorum when one fails`() throws {
        var swarm = try WorldDriver(managers: 2, workers: 1)
        try swarm.create(Self.onWorkers(2))
        let other = try #require(swarm.followers.first)
        try swarm.perform(.fault(.powerOff(other)))
        let hanging = swarm.send(.createNetwork(NetworkSpec(name: "n")))
        swarm.run(.seconds(22))
        #expect(swarm.response(to: hanging).rejection == EngineError.lostLeaderText)
        let next = swarm.send(.createNetwork(NetworkSpec(name: "n")))
        swarm.run(.seconds(20))
        #expect(
            swarm.response(to: next).rejection
                == "rpc error: code = DeadlineExceeded desc = context deadline exceeded"
        )
        #expect(
            swarm.rejection(of: .createNetwork(NetworkSpec(name: "n")))
                == EngineError.noLeader.message
        )
        #expect(swarm.running("web").count == 2, "the application does not notice")
        try swarm.perform(.fault(.powerOn(other)))
        let back = swarm.run(atMost: .seconds(60)) { $0.world.managers.leader != nil }
        #expect(try #require(back) <= .seconds(21))
        #expect(swarm.store.network(named: "n") != nil, "it was in the log, whatever was said")
        try swarm.perform(.createNetwork(NetworkSpec(name: "m")))
    }

    @Test func `(k) the leader leaves with force, and a worker is promoted to replace it`() throws {
        var swarm = try WorldDriver()
        let first = try swarm.leader()
        let rejection = swarm.rejection(of: .leaveSwarm(first, force: false))
        #expect(
            try #require(rejection).hasPrefix(
                "You are attempting to leave the swarm on a node that is"
            )
        )
        try swarm.perform(.leaveSwarm(first, force: true))
        #expect(swarm.store.node(first)?.manager?.reachability == .unreachable, "at once")
        swarm.run(atMost: .seconds(60)) { $0.world.managers.leader != nil }
        try swarm.update(node: "node5") { $0.role = .manager }
        swarm.run(.seconds(40))
        #expect(swarm.world.managers.voters.count == 4, "it stays in the list until it is demoted")
        #expect(swarm.store.node(first)?.status.state == .down)
        let name = try #require(swarm.store.node(first)).description.hostname
        try swarm.update(node: name) { $0.role = .worker }
        swarm.run(.seconds(1))
        try swarm.perform(.removeNode(first, force: false))
        #expect(swarm.world.managersSummary.total == 3)
        #expect(swarm.world.managersSummary.reachable == 3)
    }

    @Test func `managers on slow links between data centers repeatedly lose their leader`() throws {
        var swarm = try WorldDriver(workers: 0, zones: ["a", "b", "c"])
        let quality = LinkQuality(latency: .milliseconds(950), jitter: .milliseconds(120))
        for (one, other) in [("a", "b"), ("a", "c"), ("b", "c")] {
            try swarm.perform(.fault(.link(.zone(one), .zone(other), quality)))
        }
        let term = swarm.world.managers.term
        var losses = 0
        for _ in 1...40 {
            guard
                swarm.run(atMost: .seconds(900), until: { $0.world.managers.leader == nil }) != nil,
                swarm.run(atMost: .seconds(900), until: { $0.world.managers.leader != nil }) != nil
            else { break }
            losses += 1
        }
        #expect(losses >= 3)
        #expect(swarm.world.managers.term > term + 2)
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(60))
        let steady = try swarm.leader()
        swarm.run(.seconds(600))
        #expect(try swarm.leader() == steady)
    }

    @Test func `DIS-10 workers behind a slow link are marked down while their containers run`()
        throws
    {
        var swarm = try WorldDriver(managers: 3, workers: 0)
        for number in 1...2 {
            for zone in ["b", "c"] {
                try swarm.perform(
                    .addNode(NewNode(hostname: "\(zone)\(number)", role: .worker, zone: zone))
                )
            }
        }
        swarm.run(.seconds(10))
        try swarm.create(Self.onWorkers(8))
        let far = [try swarm.node("b1").id, try swarm.node("b2").id]
        let old = swarm.running("web").filter { $0.nodeID.map(far.contains) ?? false }.map(\.id)
        #expect(old.count == 4)
        let slow = LinkQuality(latency: .seconds(3))
        try swarm.perform(.fault(.link(.zone("dc1"), .zone("b"), slow)))
        try swarm.perform(.fault(.link(.zone("b"), .zone("c"), slow)))
        #expect(swarm.world.networkTopology.strayed == far)
        let down = swarm.run(atMost: .seconds(30)) { swarm in
            far.allSatisfy { swarm.store.node($0)?.status.state == .down }
        }
        #expect((.seconds(8)...Duration.seconds(16.5)).contains(try #require(down)))
        swarm.run(.seconds(20))
        #expect(swarm.running("web").count == 8)
        #expect(swarm.running("web").allSatisfy { !far.contains($0.nodeID ?? far[0]) })
        #expect(old.allSatisfy { swarm.isContainerRunning(of: $0) }, "unseen")
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(30))
        #expect(far.allSatisfy { swarm.store.node($0)?.status.state == .ready })
        #expect(old.allSatisfy { !swarm.isContainerRunning(of: $0) }, "the surplus ends")
        #expect(swarm.running("web").count == 8)
        #expect(old.compactMap { swarm.store.task($0)?.state }.allSatisfy { $0 == .shutdown })
    }

    @Test(arguments: [UInt64](1...4))
    func `DIS-7 DIS-9 a partitioned swarm continues on one side and reunites when healed`(
        seed: UInt64
    ) throws {
        var swarm = try WorldDriver(managers: 0, workers: 0, seed: seed)
        for (name, role, zone) in [
            ("m1", NodeRole.manager, "a"), ("m2", .manager, "b"), ("m3", .manager, "b"),
            ("w1", .worker, "a"), ("w2", .worker, "b"), ("w3", .worker, "b"),
        ] {
            try swarm.perform(.addNode(NewNode(hostname: name, role: role, zone: zone)))
        }
        swarm.run(.seconds(10))
        try swarm.create(Self.onWorkers(6))
        let old = try swarm.leader()
        let lonely = try swarm.node("w1").id
        let cutOff = swarm.running("web").filter { $0.nodeID == lonely }.map(\.id)
        #expect(try swarm.node("m1").id == old)
        try swarm.perform(.fault(.cut(.zone("a"), .zone("b"))))
        let hanging = swarm.send(.createNetwork(NetworkSpec(name: "lost")), via: old)
        var leaders: [UInt64: NodeID] = [:]
        let elected = swarm.run(atMost: .seconds(60)) { swarm in
            for member in swarm.world.managersSummary.members where member.standing == .leader {
                if let known = leaders[member.term] { #expect(known == member.node) }
                leaders[member.term] = member.node
            }
            return swarm.world.managers.leader.map { $0 != old } ?? false
        }
        #expect((.seconds(9)...Duration.seconds(45)).contains(try #require(elected)))
        #expect(leaders.count >= 2)
        try swarm.perform(.createNetwork(NetworkSpec(name: "kept")))
        swarm.run(.seconds(60))
        #expect(swarm.response(to: hanging).rejection == EngineError.lostLeaderText)
        #expect(swarm.store.node(lonely)?.status.state == .down)
        #expect(swarm.running("web").count == 6)
        #expect(cutOff.allSatisfy { swarm.isContainerRunning(of: $0) })
        #expect(swarm.world.store(seenBy: old)?.network(named: "kept") == nil)
        try swarm.perform(.fault(.heal))
        swarm.run(.seconds(90))
        #expect(cutOff.allSatisfy { !swarm.isContainerRunning(of: $0) })
        #expect(swarm.running("web").count == 6)
        #expect(swarm.store.nodes.allSatisfy { $0.status.state == .ready })
        #expect(swarm.store.network(named: "lost") == nil)
        for id in swarm.world.managers.voters {
            #expect(swarm.world.store(seenBy: id)?.network(named: "kept") != nil)
        }
        #expect(swarm.store.nodes.allSatisfy { $0.status.state != .disconnected })
    }
}
