import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Recording

/// Tests that a recording reads back as it was written.
struct RecordingTests {
    @Test func `shows every moment of a recording in any order`() throws {
        let scenario = try RecordedScenario.counting(40)
        var playback = try RecordingPlayback(BytesInMemory(scenario.bytes))
        #expect(playback.index.flaw == nil)
        #expect(playback.index.length == .seconds(41))
        #expect(playback.index.header.startedAt == RecordedScenario.start)
        for step in [0, 1, 2, 40, 39, 7, 8, 31, 3, 40, 0] {
            let shown = try playback.snapshot(at: .seconds(Int64(step)) + .milliseconds(300))
            let expected = scenario.written[step].snapshot
            #expect(shown.store.nodes == expected.store.nodes)
            #expect(shown.now == expected.now)
            #expect(shown.managers == expected.managers)
            #expect(shown.source == .live(context: "prod"))
        }
    }

    @Test func `replays the creation and removal of all kinds of objects`() throws {
        var scenario = try RecordedScenario()
        var random = SeededGenerator(seed: 9)
        let service = Service(
            id: scenario.service,
            spec: ServiceSpec(
                name: "web",
                task: TaskSpec(container: ContainerSpec(image: "nginx")),
                mode: .replicated(replicas: 2)
            )
        )
        let tasks = (1...2).map { slot in
            SwarmTask(
                id: TaskID(using: &random),
                service: service,
                slot: slot,
                now: .zero
            )
        }
        let config = Config(
            id: ConfigID(using: &random),
            spec: ConfigSpec(name: "nginx", data: [1, 2])
        )
        let volume = Volume(name: "data", node: scenario.node, createdAt: .zero)
        try scenario.write(at: .zero)
        try scenario.write(at: .seconds(1)) { store in
            store.put(service)
            for task in tasks { store.create(task) }
            store.put(config)
            store.create(volume)
        }
        let (first, second, serviceID) = (tasks[0].id, tasks[1].id, scenario.service)
        try scenario.write(at: .seconds(2)) { store in
            store.remove(first)
            store.remove(config.id)
            store.removeVolume(named: volume.name, on: volume.node)
        }
        try scenario.write(at: .seconds(3)) { store in
            store.remove(second)
            store.remove(serviceID)
        }
        var playback = try RecordingPlayback(BytesInMemory(scenario.bytes))
        for (time, expected) in scenario.written {
            let store = try playback.snapshot(at: time).store
            #expect(store.services == expected.store.services)
            #expect(store.tasks(of: service.id) == expected.store.tasks(of: service.id))
            #expect(store.configs == expected.store.configs)
            #expect(store.volumes == expected.store.volumes)
            #expect(store.taskCount == expected.store.taskCount)
        }
        #expect(scenario.written[1].snapshot.store.taskCount == 2)
    }

    @Test func `writes no secrets to the file`() throws {
        var scenario = try RecordedScenario()
        try scenario.write(at: .zero)
        try scenario.write(at: .seconds(1)) { store in
            for var secret in store.secrets {
                secret.spec.labels["a"] = "b"
                store.put(secret)
            }
        }
        let file = scenario.bytes
        for word in ["hunter2", "SWMTKN", "SWMKEY"] {
            #expect(file.firstRange(of: Array(word.utf8)) == nil, "\(word) is in the file")
        }
        #expect(file.firstRange(of: Array("password".utf8)) != nil)
        var playback = try RecordingPlayback(BytesInMemory(file))
        let shown = try playback.snapshot(at: .seconds(1)).store
        #expect(shown.secrets.map(\.spec.data) == [.withheld])
        #expect(shown.secrets.first?.spec.labels == ["a": "b"])
        #expect(shown.cluster.joinTokens == nil && shown.cluster.unlockKey == nil)
    }

    @Test func `does not write an unchanged snapshot`() throws {
        var scenario = try RecordedScenario()
        try scenario.write(at: .zero)
        let size = scenario.bytes.count
        try scenario.write(at: .seconds(1))
        #expect(scenario.bytes.count == size)
        scenario.snapshot.readOnlyReason = "locked"
        try scenario.write(at: .seconds(2))
        #expect(scenario.bytes.count > size)
    }

    @Test func `does not duplicate the lines of a reopened log`() throws {
        var scenario = try RecordedScenario()
        var random = SeededGenerator(seed: 5)
        let tasks = [TaskID(using: &random), TaskID(using: &random)]
        func line(_ task: Int, _ second: Int64, _ text: String) -> LogLine {
            LogLine(moment: .zero + .seconds(second), task: tasks[task], node: nil, text: text)
        }
        try scenario.write(at: .zero)
        let first = [line(0, 1, "a"), line(0, 2, "b"), line(1, 1, "x")]
        try scenario.write(lines: first, at: .seconds(1))
        let size = scenario.bytes.count
        try scenario.write(lines: first, at: .seconds(2))
        #expect(scenario.bytes.count == size)
        try scenario.write(lines: first + [line(0, 2, "b2"), line(0, 3, "b")], at: .seconds(3))
        let playback = try RecordingPlayback(BytesInMemory(scenario.bytes))
        func texts(_ last: Int) throws -> [String] {
            let request = LogRequest(target: .task(tasks[0]))
            return try playback.lines(of: request, to: .seconds(9), last: last).map(\.text)
        }
        #expect(try texts(Int.max) == ["a", "b", "b2", "b"])
        #expect(try texts(3) == ["b", "b2", "b"])
    }

    @Test func `writes full snapshots at a bounded frequency`() throws {
        let scenario = try RecordedScenario.counting(400)
        let index = try RecordingIndex(BytesInMemory(scenario.bytes))
        let keys = index.locations.filter(\.isKey).count
        #expect(keys > 2 && keys < 200)
        #expect(index.times.count == 401)
    }

    @Test func `reads a truncated recording up to the truncation`() throws {
        let whole = try RecordedScenario.counting(10).bytes
        var lengths: Set<Int> = []
        for count in stride(from: whole.count - 1, to: 60, by: -7) {
            do {
                let index = try RecordingIndex(BytesInMemory(Array(whole.prefix(count))))
                #expect(index.flaw == "truncated: showing the part that was saved")
                lengths.insert(index.times.count)
            } catch {
                #expect(error as? RecordingError == .empty)
            }
        }
        #expect(lengths.contains(11) && lengths.contains(1))
    }

    @Test func `reads a corrupted recording up to the corruption`() throws {
        let whole = try RecordedScenario.counting(10).bytes
        for seed in 1...300 as ClosedRange<UInt64> {
            var random = SeededGenerator(seed: seed)
            var bytes = whole
            let index = Int.random(in: 17..<bytes.count, using: &random)
            bytes[index] ^= UInt8.random(in: 1...255, using: &random)
            do {
                var playback = try RecordingPlayback(BytesInMemory(bytes))
                #expect(playback.index.flaw != nil, "seed \(seed)")
                for time in playback.index.times { _ = try playback.snapshot(at: time) }
            } catch {
                #expect(error as? RecordingError == .empty, "seed \(seed)")
            }
        }
    }

    @Test func `rejects a file that is not a recording`() {
        func failure(_ bytes: [UInt8]) -> RecordingError? {
            do {
                _ = try RecordingIndex(BytesInMemory(bytes))
                return nil
            } catch {
                return error as? RecordingError
            }
        }
        #expect(failure([]) == .noRecording)
        #expect(failure(Array("services:\n  web:\n    image: nginx\n".utf8)) == .noRecording)
        #expect(failure(Array("skep recording 4\nxxxxxxxx".utf8)) == .otherVersion("4"))
        #expect(failure(Array("skep recording 1\n".utf8)) == .empty)
    }

    @Test func `finds events and keystrokes by time`() throws {
        var scenario = try RecordedScenario()
        try scenario.write(at: .zero)
        try scenario.write(event: "a", at: .seconds(2))
        try scenario.write(typed: ":scale", at: .seconds(3))
        try scenario.write(typed: "<enter>", at: .seconds(5))
        try scenario.write(event: "b", at: .seconds(8), isBad: true)
        let index = try RecordingIndex(BytesInMemory(scenario.bytes))
        #expect(index.event(after: .seconds(2), forward: true) == .seconds(8))
        #expect(index.event(after: .seconds(2), forward: false) == nil)
        #expect(index.event(after: .seconds(9), forward: false) == .seconds(8))
        #expect(index.event(after: .seconds(8), forward: true) == nil)
        #expect(index.typed(before: .seconds(6), within: .seconds(4)) == ":scale<enter>")
        #expect(index.typed(before: .seconds(6), within: .seconds(2)) == "<enter>")
        #expect(index.typed(before: .seconds(20), within: .seconds(2)) == "")
    }
}
