import SuiteKit
import UncheckedWrites
import Basics
import ClusterSession
import Foundation
import SwarmModel
import SwarmStore
import Synchronization
import Testing

@testable import EngineClient

/// Tests log panes with an engine that disconnects, splits lines or returns no logs.
@Suite(.optIn(.system)) struct LogStreamTests {
    private static let task = "6f9u71ssunulqukbxh5el3euv"
    private static let details =
        "com.docker.swarm.node.id=0cnwi3r00kuz28e6uted988wt,com.docker.swarm.service.id="
        + "pz12cv589znvtmstl8yfmcqhe,com.docker.swarm.task.id="

    static func frame(_ stream: UInt8, _ text: String) -> [UInt8] {
        let size = (0..<4).reversed().map { UInt8(truncatingIfNeeded: text.utf8.count >> (8 * $0)) }
        return [stream, 0, 0, 0] + size + Array(text.utf8)
    }

    static func line(_ second: Int, _ text: String, of task: String = task, end: String = "\n")
        -> [UInt8]
    {
        let time = "2026-11-26T14:\(10 + second / 60):\(10 + second % 60).5Z"
        return frame(1, "\(time) \(details)\(task) \(text)\(end)")
    }

    private func pane(
        _ given: Given,
        of target: LogRequest.Target? = nil
    ) throws -> LogPane {
        let service = try #require(ServiceID("pz12cv589znvtmstl8yfmcqhe"))
        return LogPane(request: LogRequest(target: target ?? .service(service))) { given.add($0) }
    }

    private final class Given: Sendable {
        private let all = Mutex<[String]>([])
        func add(_ lines: [LogLine]) { all.withLock { $0 += lines.map(\.text) } }
        var texts: [String] { all.withLock { $0 } }
    }

    private func frames(_ bytes: [UInt8]) -> [LogFrames.Frame] {
        var log = LogBytes()
        return log.feed(bytes)
    }

    // MARK: - Long lines

    @Test(arguments: [16_383, 16_384, 16_385, 40_000, 65_536])
    func `rejoins a line that the engine split`(size: Int) throws {
        let given = Given()
        let pane = try pane(given)
        // Use three-byte characters so that the splits fall inside them.
        let text = String(repeating: "€", count: size / 3) + String(repeating: "x", count: size % 3)
        let bytes = Array(text.utf8)
        var log: [UInt8] = Self.line(1, "before")
        for start in stride(from: 0, to: bytes.count, by: 16_384) {
            let piece = bytes[start..<min(start + 16_384, bytes.count)]
            let head = Array("2026-11-26T14:10:12Z \(Self.details)\(Self.task) ".utf8)
            let isLast = start + 16_384 >= bytes.count
            let payload = head + piece + (isLast ? [10] : [])
            let length = (0..<4).reversed().map {
                UInt8(truncatingIfNeeded: payload.count >> (8 * $0))
            }
            log += [1, 0, 0, 0] + length + payload
            // Another task's line arrives between the fragments.
            if !isLast { log += Self.line(2, "other", of: "pfefoqhyyphmcq0s4mlelfnyl") }
        }
        log += Self.line(3, "after")
        pane.feed(frames(log))
        #expect(given.texts.filter { $0 != "other" } == ["before", text, "after"])
    }

    @Test func `rejoins a long line from a TTY`() throws {
        let given = Given()
        let pane = try pane(given)
        let head = "2026-11-26T14:10:12Z \(Self.details)\(Self.task) "
        let piece = String(repeating: "x", count: 16_384)
        let log = head + "a\r\n" + head + piece + head + piece + head + "end\r\n" + head + "b\r\n"
        pane.feed(frames(Array(log.utf8)))
        #expect(given.texts == ["a", piece + piece + "end", "b"])
    }

    @Test(arguments: [false, true])
    func `rejoins fragments whose cut character the log driver has replaced`(isTerminal: Bool)
        throws
    {
        let given = Given()
        let piece = String(repeating: "x", count: 16_382) + "\u{FFFD}\u{FFFD}"
        let parts = [Self.line(1, piece, end: ""), Self.line(1, "\u{FFFD}end")]
        try pane(given).feed(frames(parts.flatMap { $0.dropFirst(isTerminal ? 8 : 0) }))
        #expect(given.texts == [piece + "\u{FFFD}end"])
    }

    @Test func `the details of a line can have any length`() throws {
        let given = Given()
        let details = "A=" + String(repeating: "x", count: 9_000) + "," + Self.details + Self.task
        try pane(given).feed(frames(Self.frame(1, "2026-11-26T14:10:12Z \(details) one\n")))
        #expect(given.texts == ["one"])
    }

    @Test func `a terminal's line that exceeds the limit is delivered in parts`() throws {
        let given = Given()
        let pane = try pane(given)
        var log = LogBytes()
        pane.feed(
            log.feed(
                Array(Self.line(1, String(repeating: "x", count: 5 << 20), end: "").dropFirst(8))
            )
        )
        pane.feed(log.feed(Array("end\r\n".utf8)))
        #expect(given.texts.map(\.utf8.count) == [5 << 20, 3])
    }

    @Test(.timeLimit(.minutes(1)))
    func `a terminal's last line needs no newline, while the stream stays open`() async throws {
        let lines = [
            Self.line(1, "one", end: ""),
            Self.line(2, "two", of: "pfefoqhyyphmcq0s4mlelfnyl", end: ""),
        ]
        let engine = try await FakeEngine.start { call in
            call.location.hasSuffix("/logs") ? .stream(lines.flatMap { $0.dropFirst(8) }) : nil
        }
        let session = try await EngineSession.attach(to: engine.target)
        let service = try #require(await session.snapshot().store.services.first)
        let first = await session.logs(LogRequest(target: .service(service.id))).first { _ in true }
        #expect(first?.map(\.text) == ["one", "two"])
        await session.close()
        await engine.stop()
    }

    @Test func `a container's last line needs no newline`() throws {
        let given = Given()
        let pane = try pane(given)
        pane.feed(frames(Self.line(1, "one") + Self.line(2, "no end", end: "")))
        #expect(given.texts == ["one", "no end"])
        pane.feed(frames(Self.line(3, String(repeating: "x", count: 16_384), end: "")))
        #expect(given.texts.count == 2)
        pane.finish()
        #expect(given.texts.count == 3)
    }

    // MARK: - Interrupted streams

    /// Covers the splits of a log into lines before the interruption, repeated lines and new lines.
    @Test(arguments: 1...40 as ClosedRange<UInt64>)
    func `no line is duplicated or lost, wherever the stream is interrupted`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let tasks = [Self.task, "pfefoqhyyphmcq0s4mlelfnyl"]
        // Several lines share a timestamp, and some also share their text.
        let all = (0..<30).map { number in
            (
                second: number / Int(1 + seed % 4), text: "line \(number / 2)",
                task: tasks.randomElement(using: &random) ?? Self.task
            )
        }
        let given = Given()
        let pane = try pane(given)
        var seen = 0
        while seen < all.count {
            // An engine returns all lines at or after that time.
            let from = pane.resumption
            let desired = all.filter { line in
                guard let from else { return true }
                let moment = WallTime(
                    rfc3339: "2026-11-26T14:10:\(10 + line.second).5Z"
                ).map { Moment(nanoseconds: $0.nanoseconds) }
                return moment.map { $0 >= from } ?? false
            }
            let skipped = all.count - desired.count
            #expect(skipped <= seen)
            seen = Int.random(in: max(seen, skipped)...all.count, using: &random)
            pane.feed(
                frames(
                    desired.prefix(seen - skipped).flatMap {
                        Self.line($0.second, $0.text, of: $0.task)
                    }
                )
            )
            pane.resume()
        }
        #expect(given.texts == all.map(\.text))
    }

    @Test func `a log pane resumes after an engine outage`() async throws {
        let engine = try await FakeEngine.start { call in
            guard call.location.hasSuffix("/logs") else { return nil }
            let since = call.query["since"]
            return .stream(
                since == nil
                    ? Self.line(1, "one") + Self.line(2, "two")
                    : Self.line(1, "one") + Self.line(2, "two") + Self.line(3, "three")
            )
        }
        let session = try await EngineSession.attach(
            to: engine.target,
            timeout: .milliseconds(400)
        )
        let service = try #require(await session.snapshot().store.services.first)
        var texts: [String] = []
        for await lines in await session.logs(LogRequest(target: .service(service.id), tail: 9)) {
            texts += lines.map(\.text)
            if texts.count == 2 {
                await engine.goAway()
                try await session.await("the loss") { $0.lostContact != nil }
                try await engine.listen()
            }
            if texts.last == "three" { break }
        }
        #expect(texts == ["one", "two", "three"])
        let calls = engine.calls("GET", "/services/\(service.id)/logs")
        #expect(calls.map { $0.query["tail"] } == ["9", "all"])
        #expect(calls.last?.query["since"]?.hasSuffix(".500000000") == true)
        await session.close()
        await engine.stop()
    }

    // MARK: - No lines

    @Test func `reports a log driver that does not support reading`() async throws {
        let tasks = String(decoding: try Fixture.bytes("tasks"), as: UTF8.self)
            .replacingOccurrences(
                of: #""ForceUpdate": 0"#,
                with: #""LogDriver":{"Name":"none"},"ForceUpdate": 0"#
            )
        let engine = try await FakeEngine.start { call in
            if call.location == "/tasks" { return .json(tasks) }
            return call.location.hasSuffix("/logs") ? .stream([]) : nil
        }
        let session = try await EngineSession.attach(to: engine.target)
        let service = try #require(await session.snapshot().store.services.first)
        for await lines in await session.logs(LogRequest(target: .service(service.id))) {
            let message = "configured logging driver does not support reading: none"
            #expect(lines.map(\.text) == [message])
            break
        }
        await session.close()
        await engine.stop()
    }

    @Test func `shows the engine's error in the log pane`() async throws {
        let engine = try await FakeEngine.start { call in
            call.location.hasSuffix("/logs")
                ? .json(#"{"message":"not for you"}"#, status: 403) : nil
        }
        let session = try await EngineSession.attach(to: engine.target)
        let service = try #require(await session.snapshot().store.services.first)
        var texts: [String] = []
        for await lines in await session.logs(LogRequest(target: .service(service.id))) {
            texts += lines.map(\.text)
        }
        #expect(texts == ["not for you"])
        await session.close()
        await engine.stop()
    }

    // MARK: - Many streams

    @Test(.timeLimit(.minutes(5)))
    func `a hundred open streams do not block a change`() async throws {
        let engine = try await FakeEngine.start { call in
            call.location.hasSuffix("/logs") ? .stream(Self.line(1, "here")) : nil
        }
        let session = try await EngineSession.attach(to: engine.target)
        let service = try #require(await session.snapshot().store.services.first)
        let request = LogRequest(target: .service(service.id))
        let opened = AsyncStream.makeStream(of: Void.self)
        let readers = (0..<100).map { _ in
            Task {
                for await _ in await session.logs(request) { opened.continuation.yield() }
            }
        }
        var count = 0
        for await _ in opened.stream {
            count += 1
            if count == readers.count { break }
        }
        _ = try await session.perform(.removeService(service.id))
        #expect(engine.calls("DELETE", "/services/\(service.id)").count == 1)
        for reader in readers { reader.cancel() }
        await session.close()
        await engine.stop()
    }
}
