import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import Foundation
import Hosting
import ProgramKit
import SwarmModel
import SwarmStore
import Testing

@testable import EngineClient

/// Tests sessions over a slow link and behind a socket proxy.
@Suite(.optIn(.system)) struct RestrictedLinkTests {
    private func attach(
        _ weather: FaultProxy.Weather,
        prepare: (ServedEngine) async throws -> Void = { _ in },
        _ test: (EngineSession) async throws -> Void
    ) async throws {
        let served = try await ServedEngine.start()
        try await prepare(served)
        let proxy = FaultProxy(to: served.socket, seed: 1)
        proxy.set(weather)
        let path = served.directory.appending(path: "proxy.sock").path
        try await proxy.listen(at: path)
        let session = try await EngineSession.attach(
            to: EngineTarget(address: .socket(path: path), name: "test")
        )
        try await test(session)
        await session.close()
        await proxy.stop()
        await served.stop()
    }

    @Test func `works without the lists that a proxy denies, and names them`() async throws {
        try await attach(.init(denied: ["/secrets", "/configs", "/swarm"])) { session in
            #expect(await session.snapshot().deniedKinds == ["config", "secret"])
            var spec = ServiceSpec(name: "web")
            spec.task.container.image = "nginx:1.27"
            let outcome = try await session.perform(.createService(spec))
            #expect(outcome.createdID != nil)
            let error = await #expect(throws: EngineError.self) {
                try await session.perform(.createConfig(ConfigSpec(name: "c", data: [1])))
            }
            #expect(
                error?.message.hasPrefix(
                    "a proxy returned HTTP 403 for POST /configs/create (403 Forbidden)"
                ) == true
            )
        }
    }

    @Test func `sees its own writes over a slow link without events`() async throws {
        try await attach(.init(errors: [.late], odds: 100, deafens: true)) { served in
            _ = try await served.createService("web", replicas: 2)
        } _: { session in
            let first = await session.snapshot()
            #expect(first.concurrentRequests > 1)
            #expect(first.store.nodes.count == 3 && first.store.service(named: "web") != nil)
            for name in ["a", "b", "c"] {
                _ = try await session.perform(.createConfig(ConfigSpec(name: name, data: [1])))
            }
            try await Wait.polling(for: "the configs") {
                await session.snapshot().store.configs.count == 3
            }
        }
    }
}
