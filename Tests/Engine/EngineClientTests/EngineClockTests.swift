import Basics
import ClusterSession
import SuiteKit
import Synchronization
import Testing

@testable import EngineClient

/// Times in a connected swarm follow the manager's clock.
@Suite(.optIn(.system)) struct EngineClockTests {
    private let start = ContinuousClock.now
    private let noon = WallTime(nanoseconds: 1_800_000_000_000_000_000)

    @Test(arguments: [
        (-382_000, -382_000), (-1, -1), (0, 0), (120, 0), (200, 0), (201, 1), (382_200, 382_000),
    ])
    func `a reading adjusts the clock only by the provable offset`(lead: Int, moved: Int) {
        var clock = EngineClock(showing: noon, at: start)
        let responded = start + .milliseconds(200)
        clock.set(by: .init(time: noon + .milliseconds(lead), asked: start, responded: responded))
        #expect(clock.time(at: start + .seconds(9)) - noon == .seconds(9) + .milliseconds(moved))
    }

    @Test func `an observed event is never in the future`() {
        var clock = EngineClock(showing: noon, at: start)
        clock.hear(of: noon + .seconds(-60), at: start)
        #expect(clock.time(at: start) == noon)
        clock.hear(of: noon + .seconds(60), at: start)
        #expect(clock.time(at: start) == noon + .seconds(60))
    }

    @Test(arguments: [Int64.min, -1, 0, .max])
    func `ignores implausible timestamps`(nanoseconds: Int64) {
        var clock = EngineClock(showing: noon, at: start)
        let time = WallTime(nanoseconds: nanoseconds)
        clock.set(by: .init(time: time, asked: start, responded: start))
        clock.hear(of: time, at: start)
        #expect(clock.time(at: start) == noon)
    }

    @Test(.timeLimit(.minutes(5)), arguments: [86_400, -86_400])
    func `a session follows its engine's clock, even after an outage`(lead: Int) async throws {
        let state = Mutex((lead: Duration.seconds(lead), isAway: false))
        let engine = try await FakeEngine.start { call in
            let (lead, isAway) = state.withLock { $0 }
            if isAway { return .cut }
            guard call.location == "/info" else { return nil }
            return .json(
                #"{"SystemTime":"\#((EngineSession.wallNow + lead).rfc3339)","Swarm":"#
                    + #"{"LocalNodeState":"active","ControlAvailable":true}}"#
            )
        }
        func snapshot(_ snapshot: ClusterSnapshot, leadsBy seconds: Int) -> Bool {
            let seen = snapshot.wallTime(of: snapshot.now) - EngineSession.wallNow
            return (Duration.seconds(seconds - 60)..<Duration.seconds(seconds + 60)).contains(seen)
        }
        let session = try await EngineSession.attach(to: engine.target)
        #expect(snapshot(await session.snapshot(), leadsBy: lead))

        state.withLock { $0 = (.zero, true) }
        for await seen in await session.snapshots() where seen.lostContact != nil { break }
        state.withLock { $0.isAway = false }
        for await seen in await session.snapshots() where snapshot(seen, leadsBy: 0) { break }
        #expect(snapshot(await session.snapshot(), leadsBy: 0))
        await session.close()
        await engine.stop()
    }
}
