import Agents
import Basics
import ClusterSession
import EngineClient
import Hosting
import SuiteKit
import UncheckedWrites
@testable import NodeAccess
import NodeCalls
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@Suite(.optIn(.system)) struct NodeEnginesTests {
    @Test func `connects to each simulated node as it does to a real node`() async throws {
        try await withCluster { session, engines in
            for node in await session.snapshot().store.nodes {
                let engine = try await engines.engine(of: node.id)
                let response = try await engine.send(EngineRequest(.get, "/info"))
                let info = try JSONValue(bytes: response)
                #expect(info["Name"]?.text == node.description.hostname)
                #expect(info["Swarm"]?["NodeID"]?.text == "\(node.id)")
            }
        }
    }

    @Test func `reports an unknown node as not found`() async throws {
        try await withCluster { _, engines in
            let error = await #expect(throws: EngineError.self) {
                _ = try await engines.engine(of: try #require(NodeID("dxejbanocfdxxti1h3x074rt8")))
            }
            #expect(error?.message.contains("not found") == true)
        }
    }

    @Test(arguments: [false, true])
    func `reports a powered-off simulated node without mentioning a socket`(wasReached: Bool)
        async throws
    {
        try await withCluster { session, engines in
            let node = try #require(await session.snapshot().store.nodes.last)
            if wasReached { _ = try await engines.engine(of: node.id) }
            _ = try await session.perform(.fault(.powerOff(node.id)))
            let result = await engines.test(node.id)
            let failure = #expect(throws: UnreachedNode.self) { try result.get() }
            let name = node.description.hostname
            #expect(failure?.description == "the machine \(name) is powered off (simulated)")
        }
    }

    private func withCluster(
        _ body: (HostSession, NodeEngines) async throws -> Void
    ) async throws {
        try await Cluster.with { try await body($0.session, $0.engines) }
    }
}
