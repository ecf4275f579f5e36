import SuiteKit
import UncheckedWrites
import ClusterSession
import ProgramKit
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import EngineClient

/// Tests API version negotiation.
@Suite(.optIn(.system)) struct APIVersionTests {
    @Test(
        arguments: [
            ("1.41", nil, "1.41"), ("1.47", nil, "1.47"), ("1.52", "1.44", "1.52"),
            ("1.56", "1.40", "1.56"), ("1.70", "1.44", "1.56"), ("1.70", "1.60", "1.60"),
            ("2.0", "1.56", "1.56"), ("1.40", nil, nil), ("1.24", nil, nil),
        ] as [(String, String?, String?)]
    )
    func `uses the newest version that both sides support`(
        newest: String,
        oldest: String?,
        spoken: String?
    )
        throws
    {
        let common = EngineVersion.common(
            newest: try #require(EngineVersion(newest)),
            oldest: oldest.flatMap { EngineVersion($0) }
        )
        #expect(common?.description == spoken)
    }

    @Test(arguments: ["", "1", "1.", "one.two", "1.44.1"])
    func `rejects an invalid version`(text: String) { #expect(EngineVersion(text) == nil) }

    @Test(arguments: [("1.52", "1.44", "v1.52", false), ("1.99", "1.60", "v1.60", true)])
    func `every request uses the negotiated version`(
        newest: String,
        oldest: String,
        spoken: String,
        isOdd: Bool
    ) async throws {
        let engine = try await FakeEngine.start()
        engine.state.withLock { $0.versions = (newest, oldest) }
        let session = try await EngineSession.attach(to: engine.target)
        let caution = await session.snapshot().caution
        #expect((caution != nil) == isOdd)
        #expect(caution?.contains("1.60") != false)
        let versions = Set(engine.calls.compactMap(\.version))
        #expect(versions == [spoken])
        await session.close()
        await engine.stop()
    }

    @Test func `renegotiates when the engine returns with another version`()
        async throws
    {
        let engine = try await FakeEngine.start()
        engine.state.withLock { $0.versions = ("1.51", "1.24") }
        let session = try await EngineSession.attach(
            to: engine.target,
            timeout: .seconds(2)
        )
        await engine.goAway()
        try await session.await("the loss") { $0.lostContact != nil }
        engine.state.withLock {
            $0.versions = ("1.52", "1.44")
            $0.calls = []
        }
        try await engine.listen()
        try await session.await("the engine") { $0.lostContact == nil }
        let service = try #require(await session.snapshot().store.services.first)
        _ = try await session.perform(.removeService(service.id))
        #expect(engine.calls("DELETE", "/services/\(service.id)").map(\.version) == ["v1.52"])
        await session.close()
        await engine.stop()
    }
}

extension EngineSession {
    /// Waits for a matching snapshot.
    func await(
        _ what: String,
        _ isSeen: (ClusterSnapshot) -> Bool
    ) async throws {
        try await Wait.polling(for: what) { await isSeen(snapshot()) }
    }
}
