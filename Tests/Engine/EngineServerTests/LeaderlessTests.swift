import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import ServerAPI
import Hosting
import SwarmModel
import SwarmStore
import Testing

@testable import EngineServer

/// Tests managers that cannot read the swarm's state because they have no leader.
@Suite(.optIn(.system)) struct LeaderlessTests {
    private func nodes(_ kit: ServerKit, _ numbers: [Int]) async -> [NodeID] {
        let store = await kit.host.snapshot().store
        return numbers.compactMap { number in
            store.nodes.first { $0.description.hostname == "node\(number)" }?.id
        }
    }

    private func switchOff(_ kit: ServerKit, _ numbers: [Int]) async throws {
        for node in await nodes(kit, numbers) {
            _ = try await kit.session.perform(.fault(.powerOff(node)))
        }
    }

    /// Advances time until the first node detects that the swarm has no leader.
    private func loseLeader(_ kit: ServerKit) async {
        let node = await nodes(kit, [1]).first
        for _ in 0..<60 where await kit.session.readingRejection(by: node) == nil {
            await kit.host.skip(.milliseconds(500))
        }
    }

    @Test func `RFT-6 a manager without quorum rejects reads`() async throws {
        let kit = try await ServerKit(nodes: 3, managers: 3)
        // Time advances only when the test advances it.
        try await kit.host.setClock(ClockState(isPaused: true))
        try await switchOff(kit, [2, 3])
        await loseLeader(kit)
        for path in ["/services", "/nodes", "/swarm", "/tasks"] {
            let soon = try await kit.send("GET", path, to: "node1")
            #expect(soon.status == 500)
            #expect(soon.message == EngineError.deadlineExceeded.message)
        }
        await kit.host.skip(.seconds(40))
        let late = try await kit.send("GET", "/services", to: "node1")
        #expect(late.message == EngineError.noLeader.message)
        let swarm = try await kit.send("GET", "/info", to: "node1").json["Swarm"]
        #expect(swarm?["ControlAvailable"]?.flag == true)
        #expect(swarm?["Error"]?.text == EngineError.noLeader.message)
        #expect(swarm?["RemoteManagers"]?.elements.count == 3)
        #expect(swarm?["Cluster"]?["ID"]?.text == "" && swarm?["Nodes"] == nil)
        let ingress = try await kit.send("GET", "/networks/ingress", to: "node1")
        #expect(ingress.json["Peers"]?.elements.count == 1)
        // Node-local requests still work.
        #expect(try await kit.send("GET", "/containers/json", to: "node1").status == 200)
    }

    @Test func `RFT-6 a read waits for a leader and then succeeds`() async throws {
        var kit = try await ServerKit(nodes: 3, managers: 3)
        // Disable the timeout, so that a response arrives only once there is a leader.
        kit.pause = Pause { _ in
            let (nothing, source) = AsyncStream<Void>.makeStream()
            for await _ in nothing {}
            return withExtendedLifetime(source) { !Task.isCancelled }
        }
        // Time advances only when the test advances it.
        try await kit.host.setClock(ClockState(isPaused: true))
        try await switchOff(kit, [2, 3])
        await loseLeader(kit)
        let waiting = kit
        async let result = waiting.send("GET", "/nodes", to: "node1")
        for node in await nodes(kit, [2, 3]) {
            _ = try await kit.session.perform(.fault(.powerOn(node)))
        }
        await kit.host.skip(.seconds(15))
        #expect(try await result.json.elements.count == 3)
    }
}
