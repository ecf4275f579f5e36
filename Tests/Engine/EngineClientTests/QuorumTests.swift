import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import Foundation
import Hosting
import NIOCore
import NIOPosix
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import EngineClient

/// Tests sessions that start or run while their manager has no leader.
@Suite(.optIn(.system), .timeLimit(.minutes(5))) struct QuorumTests {
    /// Starts three managers and a global service, with a paused clock.
    private func threeManagers() async throws -> ServedEngine {
        let served = try await ServedEngine.start(managers: 3)
        var spec = ServiceSpec(name: "agent")
        spec.task.container.image = "nginx:1.27"
        spec.mode = .global
        _ = try await served.session.perform(.createService(spec))
        await served.host.skip(.seconds(10))
        try await served.host.setClock(ClockState(isPaused: true))
        return served
    }

    private func inject(
        _ error: (NodeID) -> Fault,
        on names: [String],
        of served: ServedEngine,
        for time: Duration = .seconds(60)
    ) async throws {
        for node in await served.session.snapshot().store.nodes
        where names.contains(node.displayName) {
            _ = try await served.session.perform(.fault(error(node.id)))
        }
        await served.host.skip(time)
    }

    private func report(of target: EngineTarget) async throws -> QuorumReport {
        let failure = await #expect(throws: AttachError.self) {
            await (try await EngineSession.attach(to: target)).close()
        }
        guard case .noLeader(let report)? = failure else { throw try #require(failure) }
        return report
    }

    private func first(
        of session: EngineSession,
        where condition: (ClusterSnapshot) -> Bool
    ) async throws -> ClusterSnapshot {
        for await snapshot in await session.snapshots() where condition(snapshot) {
            return snapshot
        }
        throw CancellationError()
    }

    @Test(arguments: [false, true])
    func `names the managers that are off or cut off`(isPartition: Bool) async throws {
        let served = try await threeManagers()
        let error: (NodeID) -> Fault = { isPartition ? .isolate($0) : .powerOff($0) }
        try await inject(error, on: ["node2", "node3"], of: served)
        let report = try await report(of: served.target)
        let others = await served.session.snapshot().store.nodes { $0.displayName != "node1" }
        #expect(report.isQuorumLost)
        #expect(Set(report.managers(.unreachable).map(\.id)) == Set(others.map { "\($0.id)" }))
        #expect(report.managers(.reachable).map(\.name) == ["node1"])
        #expect(report.description.contains("run skep recover"))
        await served.stop()
    }

    @Test func `a console session starts without a quorum and recovers`() async throws {
        let served = try await threeManagers()
        try await inject(Fault.powerOff, on: ["node1", "node2"], of: served)
        let session = try await EngineSession.attach(to: served.target, needsState: false)
        let lost = try await first(of: session) { $0.managers.total == 3 }
        #expect(lost.lostContact?.reason.hasPrefix("no quorum: node3 cannot reach") == true)
        #expect(lost.managers.reachable == 1)
        let rejection = await #expect(throws: EngineError.self) {
            try await session.perform(.createService(ServiceSpec(name: "web")))
        }
        #expect(rejection?.isTransient == true)

        try await inject(Fault.powerOn, on: ["node2"], of: served)
        // The first current snapshot is complete.
        let recovered = try await first(of: session) { $0.lostContact == nil }
        #expect(recovered.store.nodeCount == 3)
        #expect(recovered.store.service(named: "agent") != nil)
        await session.close()
        await served.stop()
    }

    @Test func `a running session reports the lost managers by hostname`() async throws {
        let served = try await threeManagers()
        let session = try await EngineSession.attach(to: served.target)
        try await inject(Fault.powerOff, on: ["node2", "node3"], of: served)
        let lost = try await first(of: session) {
            $0.lostContact?.reason.contains("quorum") == true
        }
        let start = "no quorum: node1 cannot reach managers node2, node3"
        #expect(lost.lostContact?.reason.hasPrefix(start) == true)
        #expect(!lost.managers.hasQuorum && lost.managers.leader == nil)
        await session.close()
        await served.stop()
    }

    @Test func `a later run knows the hostnames, also during the election`() async throws {
        let served = try await threeManagers()
        var target = served.target
        target.environment = ["XDG_CACHE_HOME": served.directory.path]
        await (try await EngineSession.attach(to: target)).close()
        try await inject(Fault.powerOff, on: ["node2", "node3"], of: served, for: .zero)
        while await served.session.readingRejection(by: nil) == nil {
            await served.host.skip(.milliseconds(500))
        }
        let session = try await EngineSession.attach(
            to: target,
            needsState: false
        )
        let electing = try await first(of: session) {
            $0.lostContact?.reason.contains("no contact with managers node2, node3") == true
        }
        #expect(electing.lostContact?.reason.contains("quorum") == false)
        await session.close()

        await served.host.skip(.seconds(60))
        let report = try await report(of: target)
        #expect(report.headline == "no quorum: node1 cannot reach managers node2, node3")
        await served.stop()
    }

    @Test func `finds only the manager's own containers without a quorum`() async throws {
        let served = try await threeManagers()
        try await inject(Fault.powerOff, on: ["node2", "node3"], of: served)
        let report = try await report(of: served.target)
        let store = await served.session.snapshot().store
        let task = try #require(report.node.flatMap { store.tasks(on: $0).first })
        for word in ["agent", "agent@node1", "\(task.id)"] {
            let found = try await report.container(word, gate: .open)
            #expect(found.id == task.status.container?.id.description)
            await found.engine.close()
        }
        for word in ["agent@node2", "age", "agent.1"] {
            await #expect(throws: EngineError.self) {
                try await report.container(word, gate: .open)
            }
        }
        await served.stop()
    }

    // MARK: - Timing and probes of a real engine

    private static func error(_ error: EngineError) -> FakeEngine.Response {
        .json(#"{"message":"\#(error.message)"}"#, status: 500)
    }

    /// Responds as a restarted dockerd without a leader does.
    ///
    /// The first address is its own.
    private static func leaderless(
        _ call: FakeEngine.Call,
        _ addresses: [String]
    ) -> FakeEngine.Response? {
        let ids = ["a", "b", "c"].map { String(repeating: $0, count: 25) }
        let peers = zip(ids, addresses).map { #"{"NodeID":"\#($0)","Addr":"\#($1)"}"# }
        return switch call.location {
        case "/_ping", "/version": nil
        case "/info":
            .json(
                #"{"Name":"m1","Swarm":{"NodeID":"\#(ids[0])","LocalNodeState":"pending","#
                    + #""ControlAvailable":true,"Error":"\#(EngineError.noLeader.message)","#
                    + #""RemoteManagers":[\#(peers.joined(separator: ","))]}}"#
            )
        default: error(.noLeader)
        }
    }

    @Test(
        arguments: [
            ([true, false, false], ["reachable", "unreachable", "unreachable"], true),
            ([true, true, false], ["reachable", "reachable", "unreachable"], false),
            // The manager's own port is closed too, so the probe proves nothing.
            ([false, false, false], ["reachable", "unknown", "unknown"], false),
        ]
    )
    func `probes the Raft ports`(isOpen: [Bool], expected: [String], isLost: Bool) async throws {
        var ports: [any Channel] = []
        for _ in isOpen {
            let bootstrap = ServerBootstrap(group: MultiThreadedEventLoopGroup.singleton)
            ports.append(try await bootstrap.bind(host: "127.0.0.1", port: 0).get())
        }
        // A parallel test could reuse a closed port, so use an address that the port is not bound to.
        let addresses = zip(ports, isOpen).map {
            "127.0.0.\($1 ? 1 : 2):\($0.localAddress?.port ?? 0)"
        }
        let engine = try await FakeEngine.start { Self.leaderless($0, addresses) }
        let report = try await report(of: engine.target)
        #expect(report.managers.sorted { $0.id < $1.id }.map(\.status.rawValue) == expected)
        #expect(report.isQuorumLost == isLost)
        #expect(report.headline.hasPrefix("no quorum") == isLost)
        for port in ports { try? await port.close() }
        await engine.stop()
    }

    @Test func `does not wait for a request that was sent during the election`() async throws {
        let isElecting = Atomic(true)
        let engine = try await FakeEngine.start { call in
            if call.location == "/info", isElecting.exchange(false, ordering: .relaxed) {
                return .silence
            }
            return Self.leaderless(call, [])
        }
        #expect(try await report(of: engine.target).name == "m1")
        await engine.stop()
    }

    @Test func `waits for an election and reports the delay once`() async throws {
        let delays = Mutex<[String]>([])
        let engine = try await FakeEngine.start { call in
            call.location == "/swarm" && delays.withLock { $0.isEmpty }
                ? Self.error(.deadlineExceeded) : nil
        }
        let session = try await EngineSession.attach(
            to: engine.target,
            onDelay: { reason in delays.withLock { $0.append(reason) } }
        )
        let messages = delays.withLock { $0 }
        #expect(messages.count == 1 && messages[0].hasPrefix("waiting for the manager"))
        let snapshot = await session.snapshot()
        #expect(snapshot.lostContact == nil && snapshot.store.serviceCount > 0)
        await session.close()
        await engine.stop()
    }
}
