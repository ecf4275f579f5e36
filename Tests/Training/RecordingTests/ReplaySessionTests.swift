import UncheckedWrites
import Basics
import ClusterSession
import POSIX
@testable import Recording
import SwarmModel
import SwarmStore
import Synchronization
import Testing

/// Tests a session that replays a recording, on a clock that the test controls.
struct ReplaySessionTests {
    private final class HandClock: Sendable {
        private let time = Mutex(Duration.zero)
        var now: Duration { time.withLock { $0 } }
        func pass(_ span: Duration) { time.withLock { $0 += span } }
    }

    private let clock = HandClock()

    private func session(_ bytes: [UInt8]) throws -> ReplaySession {
        try ReplaySession(
            BytesInMemory(bytes),
            name: "night.skep",
            describe: { snapshot, _ in "at \(snapshot.now.nanoseconds)" },
            clock: { [clock] in clock.now }
        )
    }

    private func step(_ session: ReplaySession, _ scenario: RecordedScenario) async -> String {
        await session.snapshot().store.label(of: scenario.node)
    }

    @Test func `plays, pauses and changes speed`() async throws {
        let scenario = try RecordedScenario.counting(20)
        let session = try session(scenario.bytes)
        #expect(await step(session, scenario) == "")
        clock.pass(.seconds(3))
        #expect(await step(session, scenario) == "3")
        try await session.setClock(ClockState(isPaused: true, speed: 1))
        clock.pass(.seconds(30))
        #expect(await step(session, scenario) == "3")
        try await session.setClock(ClockState(speed: 4))
        clock.pass(.seconds(2))
        #expect(await step(session, scenario) == "11")
        let status = try #require(await session.snapshot().replay)
        #expect(status.isPlaying && status.speed == 4 && status.position == .seconds(11))
        #expect(status.length == .seconds(21) && status.name == "night.skep")
        #expect(status.events.count == 20 && status.events.count(where: \.isBad) == 4)
    }

    @Test func `stops at the end and restarts from the beginning on play`() async throws {
        let scenario = try RecordedScenario.counting(5)
        let session = try session(scenario.bytes)
        clock.pass(.seconds(60))
        #expect(await step(session, scenario) == "5")
        #expect(await session.snapshot().replay?.isPlaying == false)
        try await session.setClock(ClockState(speed: 1))
        clock.pass(.seconds(2))
        #expect(await step(session, scenario) == "2")
    }

    @Test func `seeks to every kind of target`() async throws {
        let scenario = try RecordedScenario.counting(20)
        let session = try session(scenario.bytes)
        try await session.setClock(ClockState(isPaused: true, speed: 1))
        for (target, expected) in [
            (ReplaySeek.to(.seconds(12)), "12"), (.by(.seconds(-4)), "8"), (.changes(1), "9"),
            (.changes(-2), "7"), (.event(forward: true), "8"), (.event(forward: false), "7"),
            (.part(0.5), "10"), (.wall(RecordedScenario.start + .seconds(4)), "4"),
            (.to(.seconds(999)), "20"), (.changes(9), "20"), (.to(.zero), ""), (.changes(-1), ""),
        ] {
            try await session.seek(target)
            #expect(await step(session, scenario) == expected, "\(target)")
        }
        await #expect(throws: EngineError.self) {
            try await session.seek(.event(forward: false))
        }
        try await session.step(.event)
        #expect(await step(session, scenario) == "1")
        try await session.step(.time(.seconds(2)))
        #expect(await step(session, scenario) == "3")
    }

    @Test func `seeking backward starts a new timeline, and seeking forward does not`() async throws
    {
        let scenario = try RecordedScenario.counting(20)
        let session = try session(scenario.bytes)
        try await session.seek(.to(.seconds(5)))
        let first = await session.snapshot().era
        try await session.seek(.to(.seconds(9)))
        #expect(await session.snapshot().era == first)
        try await session.seek(.to(.seconds(2)))
        #expect(await session.snapshot().era == first + 1)
    }

    @Test func `rejects changes and marks the snapshot as read-only`() async throws {
        let session = try session(RecordedScenario.counting(2).bytes)
        #expect(await session.snapshot().readOnlyReason == ReplaySession.rejection)
        await #expect(throws: EngineError.self) {
            try await session.perform(.createConfig(ConfigSpec(name: "x", data: [])))
        }
        #expect(await session.json(of: .stack("x"))?.hasPrefix("at ") == true)
    }

    @Test func `forecasts the displayed state as an estimate without changing it`() async throws {
        var scenario = try RecordedScenario()
        let (node, service) = (scenario.node, scenario.service)
        try scenario.write(at: .zero) { store in
            var manager = store.node(node)
            manager?.description.resources = Resources(
                nanoCPUs: 4_000_000_000,
                memoryBytes: 8_589_934_592
            )
            manager?.manager = ManagerStatus(
                isLeader: true,
                reachability: .reachable,
                address: "10.0.0.1:2377"
            )
            if let manager { store.put(manager) }
            let spec = ServiceSpec(
                name: "web",
                task: TaskSpec(container: ContainerSpec(image: "nginx:1.27")),
                mode: .replicated(replicas: 0)
            )
            store.put(Service(id: service, spec: spec))
        }
        let session = try session(scenario.bytes)
        let shown = try #require(await session.snapshot().store.service(service))
        #expect(await session.snapshot().forecasts == .estimate)
        var spec = shown.spec
        spec.mode = .replicated(replicas: 2)
        let forecast = try await session.forecast(
            ForecastRequest([
                .updateService(service, version: shown.meta.version, spec: spec)
            ])
        )
        #expect(forecast.basis == .estimate)
        #expect(forecast.services.map(\.after) == [2])
        #expect(await session.snapshot().store.service(service)?.spec == shown.spec)
        let report = try await session.placement(of: .next(service))
        #expect(report.rows.map(\.node) == [node] && report.isEstimate)
    }

    @Test func `rejects a forecast when the managers had lost their quorum`() async throws {
        var scenario = try RecordedScenario()
        scenario.snapshot.managers = ManagersSummary(total: 3, reachable: 1, leader: nil)
        try scenario.write(at: .zero)
        let session = try session(scenario.bytes)
        await #expect(throws: EngineError.self) { try await session.forecast(ForecastRequest([])) }
    }

    @Test func `preserves how long the cluster had been unreachable`() async throws {
        var scenario = try RecordedScenario()
        try scenario.write(at: .zero)
        scenario.snapshot.lostContact = LostContact(
            since: RecordedScenario.start + .seconds(8),
            reason: "refused"
        )
        try scenario.write(at: .seconds(10))
        let session = try session(scenario.bytes)
        try await session.seek(.to(.seconds(10)))
        let contact = try #require(await session.snapshot().lostContact)
        let age = WallTime.now - contact.since
        #expect(age >= .seconds(2) && age < .seconds(62))
    }

    @Test func `replays log lines at their recorded times`() async throws {
        var scenario = try RecordedScenario()
        var random = SeededGenerator(seed: 4)
        let task = TaskID(using: &random)
        func line(_ text: String) -> LogLine {
            LogLine(moment: .zero, task: task, node: nil, text: text)
        }
        try scenario.write(at: .zero)
        try scenario.write(lines: [line("a"), line("b")], at: .seconds(1))
        try scenario.write(lines: [line("b"), line("c")], at: .seconds(2))
        let node = scenario.node
        try scenario.write(at: .seconds(5)) { $0.label(node, "x") }
        let session = try session(scenario.bytes)
        try await session.setClock(ClockState(isPaused: true, speed: 1))
        try await session.seek(.to(.seconds(1)))
        let follow = await session.logs(LogRequest(target: .task(task)))
        let all = await session.logs(LogRequest(target: .task(task), follow: false))
        var lines: [String] = []
        for await batch in all { lines += batch.map(\.text) }
        #expect(lines == ["a", "b"])
        try await session.seek(.to(.seconds(4)))
        await session.close()
        lines = []
        for await batch in follow { lines += batch.map(\.text) }
        #expect(lines == ["a", "b", "c"])
    }
}
