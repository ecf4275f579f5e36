import Basics
import NIOHTTP1
import Reports
import SwarmModel
import Testing

@testable import CLI
@testable import EngineClient

/// Tests that a notice which a receiver never accepts does not block later notices.
struct RejectedNoticeTests {
    private func time(_ second: Int64) -> WallTime { WallTime(nanoseconds: second * 1_000_000_000) }

    private func notice(_ messages: [String]) throws -> HealthNotice {
        var memory = AlertTracker()
        let findings = messages.map { Finding(.node, .failure, id: $0, message: $0) }
        let timeout = AlertTracker.Timeout(shortage: .zero, gathering: .zero)
        let notice = memory.read(findings, at: time(0), timeout)
        return try #require(notice)
    }

    /// Returns the notices that a webhook accepts in an hour, given its status for a text and a time.
    private func accepted(of texts: [String], status: (String, Int64) -> Int) async throws
        -> [String]
    {
        var queue = NoticeQueue()
        for text in texts { queue.add(try notice([text]), to: ["webhook"]) }
        var accepted: [String] = []
        for second in Int64(0)..<3_600 {
            guard let letter = queue.due(at: time(second)) else { continue }
            _ = try await queue.deliver(
                letter,
                clock: { time(second) },
                send: { notice, _ in
                    let code = status(notice.lines[0], second)
                    guard code == 200 else {
                        return NoticeFailure(Webhook.RequestError(description: "", status: code))
                    }
                    accepted += notice.lines
                    return nil
                }
            )
        }
        #expect(queue.isEmpty)
        return accepted
    }

    @Test(arguments: [400, 403, 413, 422, 500])
    func `delivers the notices after those that are always rejected`(code: Int) async throws {
        let texts = try await accepted(of: ["bad", "bad", "a", "b"]) { text, _ in
            text == "bad" ? code : 200
        }
        #expect(texts.sorted() == ["a", "b"])
    }

    @Test(arguments: [401, 404, 429, 500, 503])
    func `keeps all notices in order while a receiver is down`(code: Int) async throws {
        let texts = try await accepted(of: ["a", "b", "c"]) { _, second in
            second < 1_000 ? code : 200
        }
        #expect(texts == ["a", "b", "c"])
    }

    @Test func `sends a rejected notice again in short form`() async throws {
        let server = try await HookServer(responses: [.badRequest, .noContent])
        let receivers = NoticeReceivers(
            webhook: try Webhook("http://127.0.0.1:\(server.port)/"),
            command: nil,
            template: nil,
            cluster: "test"
        )
        let long = try notice((1...200).map { "problem number \($0)" })
        #expect(try await receivers.send(long, to: "webhook") == nil)
        let body = try #require(server.calls.last?.body)
        let text = try #require(try JSONValue(bytes: Array(body.utf8))["Text"]?.text)
        let shown = text.split(separator: "\n").count - 1
        #expect(text.count <= 800 && text.hasPrefix("problem number 1\n"))
        #expect(text.hasSuffix("and \(200 - shown) more (run skep status)"))
        try await server.close()
    }
}
