import Basics
import Testing

@testable import EngineClient

struct ReloadTests {
    @Test(arguments: [(0, true), (2, false)])
    func `a list is read again if it changed during the read`(second: Int, isDue: Bool) {
        let start = ContinuousClock.now
        var schedule = ReadSchedule(now: start)
        schedule.reload(.configs, changedAt: start + .seconds(1))
        schedule.wasRead(
            .list(.configs),
            at: start + .seconds(second),
            took: .seconds(2),
            differs: false
        )
        #expect(schedule.due(at: start + .seconds(5)).contains(.list(.configs)) == isDue)
    }

    @Test func `an event during a read causes another read of the service and its tasks`() {
        let start = ContinuousClock.now
        var random = SeededGenerator(seed: 1)
        let id = ServiceID(using: &random)
        var schedule = ReadSchedule(now: start)
        let reads = schedule.due(at: start)
        let later = start + .milliseconds(1)
        _ = schedule.record(EngineEventHint(type: "service", id: "\(id)"), at: later)
        for read in reads { schedule.wasRead(read, at: start, took: .seconds(1), differs: false) }
        #expect(schedule.due(at: later) == [.list(.services), .tasksOf([id])])
    }

    @Test(arguments: [(1_000, true, 0), (1_000_000, false, 0), (1_000_000, true, 1_000)])
    func `only a large list that keeps changing is read less often`(
        bytes: Int,
        hasChanged: Bool,
        pause: Int
    ) {
        let (start, took) = (ContinuousClock.now, Duration.milliseconds(100))
        var schedule = ReadSchedule(now: start)
        if hasChanged { schedule.reload(.services, changedAt: start + took / 2) }
        schedule.wasRead(.list(.services), at: start, took: took, differs: true)
        schedule.rest(after: .list(.services), bytes: bytes, took: took, at: start + took)
        let end = start + took + .milliseconds(pause)
        #expect(schedule.due(at: end - .milliseconds(1)).isEmpty == (pause > 0))
        #expect(schedule.due(at: end).contains(.list(.services)) == hasChanged)
    }
}
