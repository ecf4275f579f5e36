import Basics
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing
import Upkeep

/// When a node that was told to restart counts as back.
struct NodeReturnTests {
    /// Seconds until the node was back; `nil` if it was not within two minutes.
    private func seconds(_ swarm: inout TestSwarm, _ back: inout NodeReturn) -> Int? {
        for second in 0..<120 {
            if back.read(swarm.snapshot, at: swarm.now) { return second }
            swarm.run(.seconds(1))
        }
        return nil
    }

    @Test func `a node that was not touched is back once it would have been missed`() throws {
        var swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id)
        #expect(seconds(&swarm, &back) == 30)
        #expect(!back.wasAway && !back.hasRestarted)
    }

    @Test func `a machine that loses its power is not back before it is`() throws {
        var swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id)
        try swarm.power(false, "node2")
        #expect(seconds(&swarm, &back) == nil)
        #expect(back.wasAway)
        try swarm.power(true, "node2")
        let time = try #require(seconds(&swarm, &back))
        #expect(time < 20)
        #expect(try swarm.node("node2").status.state == .ready)
    }

    @Test func `a machine that is back before it is missed has registered anew`() throws {
        var swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id)
        _ = back.read(swarm.snapshot, at: swarm.now)
        // What somebody changes meanwhile is no sign of it.
        try swarm.set(.drain, of: "node2")
        _ = back.read(swarm.snapshot, at: swarm.now)
        #expect(!back.hasRestarted)
        var snapshot = swarm.snapshot
        // As SwarmKit's dispatcher writes a node that registers, whether anything is new or not.
        snapshot.store.beginTransaction()
        snapshot.store.put(try swarm.node("node2"), isAsked: true)
        _ = back.read(snapshot, at: swarm.now)
        #expect(back.hasRestarted && !back.wasAway)
    }

    @Test func `a manager is back when it takes part again`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 0)
        var back = NodeReturn(try swarm.node("node3").id)
        try swarm.power(false, "node3")
        #expect(seconds(&swarm, &back) == nil)
        try swarm.power(true, "node3")
        _ = try #require(seconds(&swarm, &back))
        #expect(try swarm.node("node3").manager?.reachability == .reachable)
    }

    @Test func `a cluster that does not answer says nothing of the node`() throws {
        let swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id, steadiness: .seconds(2))
        var silent = swarm.snapshot
        silent.lostContact = LostContact(since: swarm.now, reason: "connection refused")
        let looks = [(0, swarm.snapshot), (9, silent), (10, swarm.snapshot), (12, swarm.snapshot)]
        let answers = looks.map { back.read($1, at: swarm.now + .seconds($0)) }
        #expect(answers == [false, false, false, true])
        // Nor does it say that the node has restarted: the network may be the one that failed.
        var leader = NodeReturn(try swarm.node("node1").id)
        for (_, look) in looks { _ = leader.read(look, at: swarm.now) }
        #expect(!leader.hasRestarted)
    }
}
