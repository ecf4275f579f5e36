import Basics
import ClusterSession
import Hosting
import SuiteKit
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

@testable import EngineClient

@Suite(.optIn(.system)) struct ReadTimesTests {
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

    @Test func `polls a restarted task until it has survived the monitor period`() async throws {
        let served = try await ServedEngine.start()
        var spec = ServiceSpec(name: "web")
        spec.task.container.image = "nginx:1.27"
        var config = UpdateConfig.standard
        config.monitor = .seconds(3_600)
        spec.update = config
        _ = try await served.session.perform(.createService(spec))
        await served.host.skip(.seconds(30))
        let task = try #require(await served.session.snapshot().store.allTasks.first)
        _ = try await served.session.perform(.signalContainer(task.id, signal: "KILL"))
        for (seconds, isPolled) in [(30, true), (3_600, false)] {
            await served.host.skip(.seconds(seconds))
            let session = try await EngineSession.attach(to: served.target)
            var schedule = await session.schedule
            // Every service is polled for a moment after the first read.
            _ = schedule.due(at: .now + ReadSchedule.warmth)
            schedule.wasRead(.list(.tasks), at: .now, took: .zero, differs: false)
            #expect(schedule.polled.contains(task.serviceID) == isPolled)
            await session.close()
        }
        await served.stop()
    }
}
