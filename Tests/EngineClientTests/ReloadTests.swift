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
}
