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

/// Checks that a session on an unreliable network never reports false information.
@Suite(.optIn(.system), .serialized) struct FaultTests {
    private static let timeout = Duration.milliseconds(400)

    /// A session behind a proxy, with the resources that need to be shut down afterward.
    private struct Stage {
        let served: ServedEngine
        let proxy: FaultProxy
        let session: EngineSession

        static func set(seed: UInt64) async throws -> Stage {
            let served = try await ServedEngine.start(seed: seed)
            let proxy = FaultProxy(to: served.socket, seed: seed)
            let path = served.directory.appending(path: "proxy.sock").path
            try await proxy.listen(at: path)
            let target = EngineTarget(address: .socket(path: path), name: "test")
            let session = try await EngineSession.attach(to: target, timeout: timeout)
            return Stage(served: served, proxy: proxy, session: session)
        }

        func stop() async {
            await session.close()
            await proxy.stop()
            await served.stop()
        }

        /// Waits for a matching snapshot.
        func await(
            _ what: String,
            _ isSeen: @escaping @Sendable (ClusterSnapshot) async -> Bool
        ) async throws {
            try await Wait.polling(for: what) { await isSeen(session.snapshot()) }
        }

        /// Waits until the session's state matches the cluster's.
        func awaitTruth() async throws {
            let host = served.session
            try await `await`("the truth") { seen in
                guard seen.lostContact == nil else { return false }
                let truth = await host.snapshot().store
                return seen.store.services.map(\.meta.version)
                    == truth.services.map(\.meta.version)
                    && seen.store.taskTally == truth.taskTally
                    && seen.store.nodes.map(\.status.state) == truth.nodes.map(\.status.state)
            }
        }
    }

    @Test(arguments: 1...6 as ClosedRange<UInt64>)
    func `a session on an unreliable network reports only accurate results`(seed: UInt64)
        async throws
    {
        let stage = try await Stage.set(seed: seed)
        let service = try await stage.served.createService("web", replicas: 2)
        try await stage.awaitTruth()
        var random = SeededGenerator(seed: seed)
        for step in 0..<6 {
            var errors = FaultProxy.Fault.allCases.filter { $0 != .none }
            errors.shuffle(using: &random)
            errors.removeLast(Int.random(in: 0...4, using: &random))
            let share = Int.random(in: 5...70, using: &random)
            stage.proxy.set(
                .init(errors: errors, odds: share, deafens: Bool.random(using: &random))
            )
            let replicas = UInt64.random(in: 1...5, using: &random)
            try await changeThroughTheStorm(stage, service, replicas, "seed \(seed) step \(step)")
        }
        stage.proxy.set(.calm)
        try await stage.awaitTruth()
        await stage.stop()
    }

    /// Sends a change through the session while the network is failing, and checks the result.
    private func changeThroughTheStorm(
        _ stage: Stage,
        _ id: ServiceID,
        _ replicas: UInt64,
        _ message: Comment
    ) async throws {
        let seen = await stage.session.snapshot()
        let shown = try #require(seen.store.service(id), message)
        // Another client may update the service first.
        if replicas > 3 { try await stage.served.scale(id, to: replicas - 1) }
        let before = try #require(await stage.served.session.snapshot().store.service(id), message)
        var spec = shown.spec
        spec.labels["step"] = "\(message)"
        let request = ClusterCommand.updateService(id, version: shown.meta.version, spec: spec)
        let wasLost = await stage.session.snapshot().lostContact != nil
        do throws(EngineError) {
            _ = try await stage.session.perform(request)
            #expect(before.meta.version == shown.meta.version, "acted on stale data, \(message)")
        } catch {
            let after = try #require(
                await stage.served.session.snapshot().store.service(id),
                message
            )
            if before.spec.labels["step"] != after.spec.labels["step"] {
                // The change was applied and only the response was lost, so the error must not
                // claim that it failed.
                #expect(error.message.contains("is unknown whether"), message)
                #expect(!wasLost || before.meta.version == shown.meta.version, message)
            }
        }
    }

    @Test func `marks data as stale from the last response when the engine is silent`() async throws
    {
        let stage = try await Stage.set(seed: 3)
        let service = try await stage.served.createService("web", replicas: 2)
        try await stage.awaitTruth()
        let before = EngineSession.wallNow
        stage.proxy.set(.dead)
        try await stage.await("the loss") { $0.lostContact != nil }
        let seen = await stage.session.snapshot()
        let lost = try #require(seen.lostContact)
        #expect(lost.since - before < .seconds(1))
        #expect(lost.reason.contains("retrying this socket only"))
        #expect(seen.store.service(service) != nil)
        try await stage.served.scale(service, to: 4)
        await #expect(throws: EngineError.self) {
            try await stage.session.perform(.removeService(service))
        }
        #expect(await stage.served.session.snapshot().store.service(service) != nil)
        stage.proxy.set(.calm)
        try await stage.awaitTruth()
        #expect(await stage.session.snapshot().store.service(service)?.spec.mode.replicas == 4)
        await stage.stop()
    }

    @Test func `an idle session sleeps until the next read is due`() async throws {
        let stage = try await Stage.set(seed: 5)
        let service = try await stage.served.createService("web", replicas: 1)
        for replicas in 2...6 as ClosedRange<UInt64> {
            try await stage.served.scale(service, to: replicas)
            try await stage.awaitTruth()
        }
        // The session wakes only for an event or a request, and there are few events.
        let rounds = await stage.session.rounds
        let requests = await stage.session.requestCount
        #expect(rounds <= requests + 200, "\(rounds) rounds for \(requests) requests")
        await stage.stop()
    }

    @Test func `does not rely on an event stream that has stalled`() async throws {
        let stage = try await Stage.set(seed: 4)
        let service = try await stage.served.createService("web", replicas: 1)
        try await stage.awaitTruth()
        stage.proxy.set(.init(deafens: true))
        for replicas in [3, 2, 5] as [UInt64] {
            try await stage.served.scale(service, to: replicas)
            try await stage.await("\(replicas) replicas") {
                $0.store.tally(of: service).running == Int(replicas)
            }
        }
        await stage.stop()
    }

    @Test func `shows the engine's own error message when contact is lost`() async throws {
        let stage = try await Stage.set(seed: 5)
        stage.proxy.set(.init(errors: [.rejection], odds: 100))
        try await stage.await("the engine's own words") {
            $0.lostContact?.reason.contains("in trouble") == true
        }
        await stage.stop()
    }
}
