import Basics
import CLI
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

/// Tests when a node that was asked to restart counts as back.
struct NodeReturnTests {
    /// Returns the seconds until the node is back, or `nil` if that takes over two minutes.
    private func seconds(_ swarm: inout TestSwarm, _ back: inout NodeReturn) -> Int? {
        for second in 0..<120 {
            if back.read(swarm.snapshot, at: swarm.now) { return second }
            swarm.run(.seconds(1))
        }
        return nil
    }

    @Test func `an untouched node counts as back once an outage would have been detected`() throws {
        var swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id)
        #expect(seconds(&swarm, &back) == 30)
        #expect(!back.wasAway && !back.hasRestarted)
    }

    @Test func `a powered-off node does not count as back until it returns`() throws {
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

    @Test func `detects a fast restart from the node's new registration`() throws {
        var swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id)
        _ = back.read(swarm.snapshot, at: swarm.now)
        // A user's change to the node does not indicate a restart.
        try swarm.set(.drain, of: "node2")
        _ = back.read(swarm.snapshot, at: swarm.now)
        #expect(!back.hasRestarted)
        var snapshot = swarm.snapshot
        // SwarmKit's dispatcher rewrites a node when it registers, even if nothing changed.
        snapshot.store.beginTransaction()
        snapshot.store.put(try swarm.node("node2"), isAsked: true)
        _ = back.read(snapshot, at: swarm.now)
        #expect(back.hasRestarted && !back.wasAway)
    }

    @Test func `a manager is back when it is reachable again`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 0)
        var back = NodeReturn(try swarm.node("node3").id)
        try swarm.power(false, "node3")
        #expect(seconds(&swarm, &back) == nil)
        try swarm.power(true, "node3")
        _ = try #require(seconds(&swarm, &back))
        #expect(try swarm.node("node3").manager?.reachability == .reachable)
    }

    @Test func `draws no conclusion about the node while the cluster is unreachable`() throws {
        let swarm = try TestSwarm()
        var back = NodeReturn(try swarm.node("node2").id, steadiness: .seconds(2))
        var silent = swarm.snapshot
        silent.lostContact = LostContact(since: swarm.now, reason: "connection refused")
        let looks = [(0, swarm.snapshot), (9, silent), (10, swarm.snapshot), (12, swarm.snapshot)]
        let responses = looks.map { back.read($1, at: swarm.now + .seconds($0)) }
        #expect(responses == [false, false, false, true])
        // An unreachable cluster does not imply a restart either, because the network may have
        // failed.
        var leader = NodeReturn(try swarm.node("node1").id)
        for (_, look) in looks { _ = leader.read(look, at: swarm.now) }
        #expect(!leader.hasRestarted)
    }
}
