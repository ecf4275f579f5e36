import Basics
import SwarmModel
import Testing

@testable import EngineClient

struct ReadTimesTests {
    private let web: ServiceID
    private var times = ReadTimes()

    init() {
        var random = SeededGenerator(seed: 1)
        web = ServiceID(using: &random)
        times.record(.list(.services), at: Self.second(1), changed: [])
        times.record(.list(.services), at: Self.second(2), changed: [web])
        times.record(.list(.services), at: Self.second(30), changed: [web])
    }

    private static func second(_ number: Int) -> Moment { .zero + .seconds(number) }

    @Test(arguments: [true, false])
    mutating func `a changed service is out of date until its tasks are read`(listsAll: Bool) {
        times.record(.list(.nodes), at: Self.second(31), changed: [])
        #expect(times.oldest == Self.second(1))
        times.record(listsAll ? .list(.tasks) : .tasksOf([web]), at: Self.second(32), changed: [])
        #expect(times.oldest == Self.second(30))
        times.record(.list(.services), at: Self.second(40), changed: [])
        #expect(times.oldest == Self.second(32))
    }

    @Test mutating func `the service list is enough for a service that is no longer polled`() {
        times.keep([web])
        #expect(times.oldest == Self.second(1))
        times.keep([])
        #expect(times.oldest == Self.second(30))
    }
}
