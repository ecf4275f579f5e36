import SuiteKit
import UncheckedWrites
import ClusterSession
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import EngineClient

@Suite(.optIn(.system)) struct ClusterIdentityTests {
    private static func fixture(_ name: String) -> String {
        String(decoding: (try? Fixture.bytes(name)) ?? [], as: UTF8.self)
    }

    /// The swarm of the fixtures, with its managers at 127.0.9.1 and 127.0.9.2.
    private static let ownSwarm: FakeEngine.Script = { call in
        guard call.location == "/nodes" else { return nil }
        return .json(fixture("nodes").replacing("192.168.99.", with: "127.0.9."))
    }

    /// A swarm with another ID and no services.
    private static let otherSwarm: FakeEngine.Script = { call in
        switch call.location {
        case "/swarm": .json(fixture("swarm").replacing("vq424cjck", with: "000000000"))
        case "/services", "/nodes", "/tasks": .json("[]")
        default: nil
        }
    }

    private let creation = ClusterCommand.createNetwork(NetworkSpec(name: "net"))

    @Test func `failover skips a manager that joined a different swarm`() async throws {
        let first = try await FakeEngine.start(Self.ownSwarm)
        let second = try await FakeEngine.start(Self.otherSwarm)
        let port = try await first.listen(on: "127.0.9.1")
        _ = try await second.listen(on: "127.0.9.2", port: port)
        let address = EngineAddress.tcp(host: "127.0.9.1", port: port, path: "")
        let session = try await EngineSession.attach(to: EngineTarget(address: address, name: "p"))
        let services = await session.snapshot().store.services.map(\.id)
        first.state.withLock { $0.script = { _ in .cut } }

        let skipped = "skipping tcp://127.0.9.2:\(port) (different swarm)"
        try await session.await("the report") { $0.lostContact?.reason.contains(skipped) == true }
        await #expect(throws: EngineError.self) { try await session.perform(creation) }
        #expect(await session.snapshot().store.services.map(\.id) == services)
        #expect(second.calls.allSatisfy { $0.method == "GET" })

        // The manager rejoins. Both checks must carry over to the new connection.
        _ = await session.restricted(by: WriteGate { "read-only" })
        second.state.withLock { $0.script = Self.ownSwarm }
        try await session.await("the failover") { $0.lostContact == nil }
        let rejection = await #expect(throws: EngineError.self) {
            try await session.perform(creation)
        }
        #expect(rejection?.message == "read-only")
        _ = await session.restricted(by: .open)
        second.state.withLock { $0.script = Self.otherSwarm }
        await #expect(throws: EngineError.self) { try await session.perform(creation) }
        #expect(second.calls.allSatisfy { $0.method == "GET" })
        await session.close()
        await first.stop()
        await second.stop()
    }

    @Test(arguments: [false, true])
    func `does not show or modify a different swarm at the same address`(
        afterOutage: Bool
    ) async throws {
        let engine = try await FakeEngine.start()
        let session = try await EngineSession.attach(to: engine.target)
        let services = await session.snapshot().store.services.map(\.id)
        if afterOutage {
            engine.state.withLock { $0.script = { _ in .cut } }
            try await session.await("the outage") { $0.lostContact != nil }
        }
        engine.state.withLock { $0.script = Self.otherSwarm }
        // Without an outage, this write comes before any poll has noticed the change.
        await #expect(throws: EngineError.self) { try await session.perform(creation) }
        await #expect(throws: EngineError.self) { try await session.unlock(key: "key") }
        #expect(await session.swarmJSON() == nil)
        try await session.await("the report") {
            $0.lostContact?.reason.hasPrefix("wrong swarm") == true
        }
        #expect(await session.snapshot().store.services.map(\.id) == services)
        #expect(engine.calls.allSatisfy { $0.method == "GET" })

        engine.state.withLock { $0.script = { _ in nil } }
        try await session.await("the recovery") { $0.lostContact == nil }
        _ = try await session.perform(creation)
        await session.close()
        await engine.stop()
    }

    @Test func `another swarm's lists are never merged`() async throws {
        let engine = try await FakeEngine.start()
        let session = try await EngineSession.attach(to: engine.target)
        let services = await session.snapshot().store.services.map(\.id)
        engine.state.withLock { $0.script = Self.otherSwarm }
        try await session.await("the report") { $0.lostContact != nil }
        #expect(await session.snapshot().store.services.map(\.id) == services)
        await session.close()
        await engine.stop()
    }
}
