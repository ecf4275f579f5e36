import Basics
import SwarmModel
import Testing

@testable import EngineClient

@Suite struct ReadScheduleTests {
    private let start = ContinuousClock.now
    private let service = ServiceID("pz12cv589znvtmstl8yfmcqhe")
    private let node = NodeID("0cnwi3r00kuz28e6uted988wt")

    /// Returns a schedule in which every list has been read once.
    private func settled() -> ReadSchedule {
        var schedule = ReadSchedule(now: start)
        for read in schedule.due(at: start) {
            schedule.wasRead(read, at: start, took: .milliseconds(1), differs: true)
        }
        return schedule
    }

    @Test func `polls an idle cluster's short lists, and all lists once a minute`() {
        var schedule = settled()
        var now = start
        var counts: [EngineRead: Int] = [:]
        while now < start + .seconds(120) {
            now = max(now, schedule.next)
            for read in schedule.due(at: now) {
                counts[read, default: 0] += 1
                schedule.wasRead(read, at: now, took: .milliseconds(1), differs: false)
            }
        }
        #expect(counts[.list(.tasks)] == 2)
        #expect(counts[.list(.configs)] == 2)
        #expect((20...26).contains(counts[.list(.nodes)] ?? 0))
        #expect((295...305).contains(counts[.list(.services)] ?? 0))
        #expect(counts.keys.allSatisfy { $0 != .tasksOf([]) })
    }

    @Test func `reads volumes after a create or remove, at most once a second`() {
        var schedule = settled()
        func reads(at time: ContinuousClock.Instant) -> Bool {
            schedule.due(at: time).contains(.list(.volumes))
        }
        let now = start + .milliseconds(100)
        let isReported = schedule.record(EngineEventHint(type: "volume", action: "mount"), at: now)
        #expect(!isReported)
        #expect(reads(at: start + .seconds(2)) == false)
        _ = schedule.record(EngineEventHint(type: "volume", action: "create"), at: now)
        #expect(reads(at: now) == false)
        #expect(schedule.next <= start + .seconds(1))
        let later = start + .seconds(1)
        #expect(reads(at: later))
        schedule.wasRead(.list(.volumes), at: later, took: .milliseconds(1), differs: true)
        #expect(reads(at: later + .seconds(5)) == false)
    }

    @Test func `polls fast-restarting services in turn, within a per-minute task budget`() throws {
        var generator = SeededGenerator(seed: 1)
        let ids = (0..<3).map { _ in ServiceID(using: &generator) }
        func reads(of sizes: [Int]) -> (turns: [[ServiceID]], tasks: Int) {
            var schedule = settled()
            let services = Dictionary(uniqueKeysWithValues: zip(ids, sizes))
            schedule.watch(quick: services)
            var now = start
            var turns: [[ServiceID]] = []
            while now < start + .seconds(60) {
                now = max(now, schedule.next)
                for read in schedule.due(at: now) {
                    if case .tasksOf(let some) = read { turns.append(some) }
                    schedule.wasRead(read, at: now, took: .milliseconds(1), differs: false)
                }
            }
            return (turns, turns.joined().reduce(0) { $0 + (services[$1] ?? 0) })
        }
        let few = reads(of: [4, 4, 4])
        #expect((10...12).contains(few.turns.count))
        #expect(few.turns.allSatisfy { $0 == ids.sorted() })
        let many = reads(of: [200, 200, 200])
        #expect(many.turns.allSatisfy { $0.count == 1 })
        #expect(Set(many.turns.joined()) == Set(ids))
        #expect(many.tasks <= 1_200)
        #expect(reads(of: []).turns.isEmpty)
    }

    @Test func `an event triggers immediate and repeated reads of a service and its tasks`() throws
    {
        var schedule = settled()
        let id = try #require(service)
        let now = start + .milliseconds(100)
        #expect(schedule.due(at: now).isEmpty)
        let isNoted = schedule.record(EngineEventHint(type: "service", id: "\(id)"), at: now)
        #expect(isNoted)
        #expect(schedule.due(at: now) == [.list(.services), .tasksOf([id])])
        schedule.wasRead(.list(.services), at: now, took: .zero, differs: true)
        schedule.wasRead(.tasksOf([id]), at: now, took: .zero, differs: false)
        #expect(schedule.next == now + ReadSchedule.busyPace)
        #expect(schedule.due(at: now + ReadSchedule.busyPace) == [.tasksOf([id])])
        let later = now + ReadSchedule.warmth
        let reads = schedule.due(at: later)
        #expect(!reads.contains(.tasksOf([id])))
    }

    @Test func `a node event triggers a read of the node's tasks`() throws {
        var schedule = settled()
        let id = try #require(node)
        let isNoted = schedule.record(EngineEventHint(type: "node", id: "\(id)"), at: start)
        #expect(isNoted)
        #expect(
            schedule.due(at: start) == [.list(.nodes), .list(.services), .tasksOn([id])]
        )
    }

    @Test func `relists standalone containers on events but ignores health checks`() {
        var schedule = settled()
        let check = EngineEventHint(
            type: "container",
            action: "exec_start: wget",
            service: "pz12cv589znvtmstl8yfmcqhe"
        )
        let isHeard = schedule.record(check, at: start)
        #expect(!isHeard)
        #expect(schedule.due(at: start).isEmpty)
        _ = schedule.record(EngineEventHint(type: "container", action: "die"), at: start)
        #expect(schedule.due(at: start + .seconds(1)).contains(.list(.containers)))
    }

    @Test func `polls unchanged tasks less and less often`() throws {
        var schedule = settled()
        let id = try #require(service)
        schedule.settle(restless: [id], orphans: [])
        var now = start + .milliseconds(150)
        var waits: [Duration] = []
        for _ in 0..<8 {
            schedule.wasRead(.tasksOf([id]), at: now, took: .zero, differs: false)
            for list in [EngineRead.list(.services), .list(.nodes)] {
                schedule.wasRead(list, at: now + .seconds(60), took: .zero, differs: false)
            }
            waits.append(schedule.next - now)
            now = schedule.next
        }
        #expect(waits.first == .milliseconds(300))
        #expect(waits.last == ReadSchedule.longestPace)
        #expect(zip(waits, waits.dropFirst()).allSatisfy { $0 <= $1 })
    }

    @Test func `reads all tasks at once for many services, less often if that is slow`() {
        var schedule = settled()
        var generator = SeededGenerator(seed: 1)
        let many = Set((0...ReadSchedule.mostNamed).map { _ in ServiceID(using: &generator) })
        schedule.settle(restless: many, orphans: [])
        let now = start + .seconds(1)
        #expect(schedule.due(at: now).contains(.list(.tasks)))
        schedule.wasRead(.list(.tasks), at: now, took: .seconds(2), differs: true)
        #expect(!schedule.due(at: now + .seconds(6)).contains(.list(.tasks)))
        #expect(schedule.due(at: now + .seconds(7)).contains(.list(.tasks)))
    }

    @Test func `polls a slow engine less often, but pauses for at most five seconds`() {
        var schedule = settled()
        schedule.wasRead(.list(.services), at: start, took: .seconds(1), differs: false)
        #expect(!schedule.due(at: start + .seconds(5)).contains(.list(.services)))
        #expect(schedule.due(at: start + .seconds(6)).contains(.list(.services)))
    }

    @Test func `backs off after failures, up to five seconds`() {
        var schedule = settled()
        var waits: [Duration] = []
        for _ in 0..<6 {
            schedule.failed(at: start)
            waits.append(schedule.next - start)
            #expect(schedule.due(at: start).isEmpty)
        }
        #expect(waits.first == .milliseconds(500))
        #expect(waits.last == .seconds(5))
    }

    @Test func `changes without matching events mark the event stream as suspect`() {
        var schedule = settled()
        func saw(_ seconds: Int) -> Bool { schedule.sawChange(at: start + .seconds(seconds)) }
        #expect(!saw(10))
        #expect(!saw(11))
        #expect(saw(13))
        _ = schedule.record(EngineEventHint(type: "service"), at: start + .seconds(14))
        #expect(!saw(15))
        #expect(!saw(17))
    }
}
