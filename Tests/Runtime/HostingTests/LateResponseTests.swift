import Basics
import ClusterSession
import Hosting
import SuiteKit
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests managers with network latency, whose responses are delayed but still arrive.
@Suite(.optIn(.system)) struct LateResponseTests {
    private let links = LinkDefaults(
        withinZone: LinkQuality(latency: .milliseconds(20)),
        betweenZones: LinkQuality(latency: .milliseconds(20))
    )

    /// Opens a swarm of three managers with its clock paused.
    private func openSwarm(_ kit: HostKit) async throws -> ClusterHost {
        let host = try await kit.open(clockState: ClockState(isPaused: true), links: links)
        for number in 1...3 { try await host.addNode("node\(number)", .manager) }
        await host.skip(.seconds(5))
        return host
    }

    @Test func `a paused clock advances just long enough for the managers to agree`() async throws {
        let host = try await openSwarm(HostKit())
        let start = await host.now
        try await host.createService("web")
        let took = await host.now - start
        #expect(took == .milliseconds(40))
        #expect(await host.store.service(named: "web") != nil)
        #expect(await host.snapshot().clock.isPaused)
    }

    @Test func `replays a command through the node that originally received it`() async throws {
        let directory = try TemporaryDirectory()
        let kit = HostKit(directory)
        var host: ClusterHost? = try await openSwarm(kit)
        let follower = try #require(await host?.store.nodes.last?.id)
        let network = ClusterCommand.createNetwork(NetworkSpec(name: "n"))
        _ = try await host?.perform(network, via: follower)
        #expect(await host?.store.network(named: "n") != nil)
        let alive = try await host?.bytes()
        host = nil
        let reopened = try await kit.reopen()
        #expect(try await reopened.bytes() == alive)
    }

    @Test func `traffic between managers alone publishes no snapshots`() async throws {
        let kit = HostKit()
        let host = try await kit.openSwarm(managers: 3)
        for node in await host.store.nodes
        where node.role == .manager && node.manager?.isLeader != true {
            _ = try await host.perform(.fault(.powerOff(node.id)))
        }
        await kit.run(host, .seconds(200))
        let stream = await host.snapshots()
        let before = await host.publishedCount
        await kit.run(host, .seconds(300))
        #expect(await host.publishedCount == before)
        _ = stream
    }
}
