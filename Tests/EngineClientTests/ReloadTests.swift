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
}
