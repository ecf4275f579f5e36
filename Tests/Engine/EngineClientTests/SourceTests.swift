import SuiteKit
import UncheckedWrites
import ClusterSession
import Hosting
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Tests what a connected engine reports about itself.
@Suite(.optIn(.system)) struct SourceTests {
    @Test func `recognizes a cluster served by skep as simulated`() async throws {
        let engine = try await ServedEngine.start()
        let session = try await EngineSession.attach(to: engine.target)
        let source = await session.snapshot().source
        #expect(source == .served(context: "test"))
        #expect(source.isSimulated && !source.isEmbedded)
        await session.close()
        await engine.stop()
    }

    @Test func `lists and removes the volumes of the engine's node`() async throws {
        let engine = try await ServedEngine.start()
        let session = try await EngineSession.attach(to: engine.target)
        let own = try #require(
            await session.snapshot().store.nodes.first { $0.description.hostname == "node1" }
        )
        let other = try #require(await session.snapshot().store.nodes.first { $0.id != own.id })
        for node in [own.id, other.id] {
            _ = try await engine.session.perform(
                .createVolume(NewVolume(name: "data", node: node))
            )
        }
        for await snapshot in await session.snapshots() where !snapshot.store.volumes.isEmpty {
            #expect(snapshot.store.volumes.map(\.node) == [own.id])
            break
        }
        _ = try await session.perform(.removeVolume(name: "data", node: own.id, force: false))
        for await snapshot in await session.snapshots() where snapshot.store.volumes.isEmpty {
            break
        }
        await session.close()
        await engine.stop()
    }

    @Test(arguments: [
        ("28.2.2", false), ("20.10.24+dfsg1", false), ("skep-0.1-simulated", true), ("", false),
    ])
    func `detects a simulated engine from its version string`(version: String, isSimulated: Bool) {
        #expect(EngineStatus.isSimulated(["ServerVersion": .string(version)]) == isSimulated)
    }
}
