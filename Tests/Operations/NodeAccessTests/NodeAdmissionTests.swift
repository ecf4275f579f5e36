import ClusterSession
import EngineClient
import Hosting
@testable import NodeAccess
import SuiteKit
import SwarmModel
import SwarmStore
import Testing

@Suite(.optIn(.system)) struct NodeAdmissionTests {
    private let creation = EngineRequest(.post, "/volumes/create", body: ["Name": "data"])

    @Test func `read-only mode applies to the engines of all nodes`() async throws {
        try await Cluster.with { cluster in
            let attached = try await EngineSession.attach(
                to: try await cluster.simulated.target(of: "node1")
            )
            let session = await attached.restricted(by: WriteGate { "read-only" })
            let engines = NodeEngines(session: session, version: "test")
            for node in await session.snapshot().store.nodes {
                let engine = try await engines.engine(of: node.id)
                _ = try await engine.send(EngineRequest(.get, "/volumes"))
                let error = await #expect(throws: EngineError.self) {
                    try await engine.send(creation)
                }
                #expect(error?.message == "read-only")
            }
            await engines.close()
            await session.close()
        }
    }

    @Test func `an open connection does not write to a different node`() async throws {
        try await Cluster.with { cluster in
            let nodes = await cluster.session.snapshot().store.nodes
            let link = try await cluster.engines.engine(of: nodes[0].id)
            // Simulates an address that now leads to another machine.
            var moved = try await cluster.engines.engine(of: nodes[1].id)
            moved.identityCheck = link.identityCheck
            let error = await #expect(throws: EngineError.self) { try await moved.send(creation) }
            #expect(error?.message.hasSuffix("this address belongs to a different node") == true)
            _ = try await link.send(creation)
        }
    }
}
