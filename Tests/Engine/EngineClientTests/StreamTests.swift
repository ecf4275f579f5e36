import Basics
import ClusterSession
import SwarmModel
import Testing

@testable import EngineClient

@Suite struct LogFramesTests {
    private func frame(_ stream: UInt8, _ text: String) -> [UInt8] {
        let length = UInt32(text.utf8.count)
        let size = (0..<4).reversed().map { UInt8(truncatingIfNeeded: length >> (8 * $0)) }
        return [stream, 0, 0, 0] + size + Array(text.utf8)
    }

    @Test func `reassembles frames from chunks of any size`() {
        let bytes = frame(1, "one\n") + frame(2, "") + frame(1, "three\n")
        for size in 1...bytes.count {
            var frames = LogFrames()
            var read: [LogFrames.Frame] = []
            for start in stride(from: 0, to: bytes.count, by: size) {
                read += frames.feed(bytes[start..<min(start + size, bytes.count)])
            }
            #expect(read.map(\.stream) == [1, 2, 1])
            #expect(
                read.map { String(decoding: $0.payload, as: UTF8.self) } == [
                    "one\n", "", "three\n",
                ]
            )
        }
    }

    @Test func `stops reading at data that is not a frame`() {
        var frames = LogFrames()
        #expect(frames.feed(Array("plain text of a terminal".utf8)).isEmpty)
        #expect(frames.isBroken)
        #expect(frames.feed(frame(1, "late")).isEmpty)
    }

    @Test func `splits lines across chunk boundaries`() {
        var lines = LineCutter()
        #expect(lines.feed(Array("{\"a\":".utf8)).isEmpty)
        #expect(lines.feed(Array("1}\n\n{}".utf8)) == [Array("{\"a\":1}".utf8)])
        #expect(lines.feed(Array("\n".utf8)) == [Array("{}".utf8)])
    }
}

@Suite struct LogBytesTests {
    private let lines = "2026-01-01T00:00:00Z a=b one\r\n2026-01-01T00:00:01Z a=b two\r\n"

    @Test func `splits unframed TTY output into lines across chunk boundaries`() {
        let bytes = Array(lines.utf8)
        for size in 1...bytes.count {
            var log = LogBytes()
            var read: [String] = []
            for start in stride(from: 0, to: bytes.count, by: size) {
                read += log.feed(Array(bytes[start..<min(start + size, bytes.count)])).map {
                    String(decoding: $0.payload, as: UTF8.self)
                }
            }
            #expect(
                read == ["2026-01-01T00:00:00Z a=b one\r\n", "2026-01-01T00:00:01Z a=b two\r\n"]
            )
            #expect(!log.isBroken)
        }
    }

    @Test func `distinguishes frames from raw lines by the first byte`() {
        var log = LogBytes()
        #expect(log.feed([]).isEmpty)
        #expect(log.feed([2, 0, 0, 0]).isEmpty)
        #expect(log.feed([0, 0, 0, 1, 0x61]).map(\.stream) == [2])
        // Other stream numbers may be added in the future, but a header always has three zero
        // bytes.
        #expect(log.feed([9, 0, 0, 0, 0, 0, 0, 0]).map(\.stream) == [9] && !log.isBroken)
        #expect(log.feed([1, 0, 7, 0, 0, 0, 0, 0]).isEmpty && log.isBroken)
    }
}

@Suite struct LogTextTests {
    private var text = LogLinePrefix(epoch: WallTime(nanoseconds: 0))
    private let task = "2bwf4xctn23m0000000000000"

    @Test mutating func `parses the timestamp, task and node of a service log line`() throws {
        let details =
            "com.docker.swarm.node.id=0cnwi3r00kuz28e6uted988wt,"
            + "com.docker.swarm.service.id=x,com.docker.swarm.task.id=\(task)"
        let parts = text.parts(
            Array("1970-01-01T00:00:01.5Z \(details) hello  world\n".utf8),
            of: nil
        )
        let line = try #require(parts.first?.line)
        #expect(line.moment.nanoseconds == 1_500_000_000)
        #expect(line.task == TaskID(task))
        #expect(line.node == NodeID("0cnwi3r00kuz28e6uted988wt"))
        #expect(line.text == "hello  world")
    }

    @Test mutating func `accepts a leading combining mark and a trailing carriage return`() throws {
        let bytes = Array("1970-01-01T00:00:01Z a=b \u{301}hm\u{FE0F}\r\n".utf8)
        let parts = text.parts(bytes, of: TaskID(task))
        let line = try #require(parts.first?.line)
        #expect(line.text == "\u{301}hm\u{FE0F}")
    }

    @Test mutating func `skips a line without a task ID or timestamp`() {
        let nameless = text.parts(Array("1970-01-01T00:00:01Z  hello\n".utf8), of: nil)
        let timeless = text.parts(Array("no time at all\n".utf8), of: TaskID(task))
        #expect(nameless.isEmpty && timeless.isEmpty)
    }

    @Test mutating func `reads the times of a minute that it has already seen`() {
        let times = ["01:02.000000003", "01:59.999999999", "02:00.000000001", "01:00.500000000"]
        let found = times.flatMap {
            text.parts(Array("1970-01-01T00:\($0)Z  a\n".utf8), of: TaskID(task))
        }
        let expected: [Int64] = [62_000_000_003, 119_999_999_999, 120_000_000_001, 60_500_000_000]
        #expect(found.map(\.moment.nanoseconds) == expected)
    }
}
