import Basics
@testable import CLI
import Reports
import Testing

/// Tests that notices reach each receiver once and in order, however long a receiver is down.
struct NoticeQueueTests {
    private func notice(_ second: Int64) throws -> HealthNotice {
        var memory = AlertTracker()
        let finding = Finding(.node, .failure, id: "n", message: "down")
        let timeout = AlertTracker.Timeout(shortage: .zero, gathering: .zero)
        let notice = memory.read([finding], at: time(second), timeout)
        return try #require(notice)
    }

    private func time(_ second: Int64) -> WallTime { WallTime(nanoseconds: second * 1_000_000_000) }

    @Test func `receivers get no control characters`() throws {
        var notice = try notice(0)
        notice.begun[0].reason = "\u{1B}]0;title\u{7}\nforged"
        #expect(notice.lines == [#"down: \u001b]0;title\u0007 forged"#])
    }

    @Test func `each receiver gets all notices in order, independently of other receivers`() throws
    {
        var queue = NoticeQueue()
        queue.add(try notice(0), to: ["webhook", "command"])
        queue.add(try notice(1), to: ["webhook", "command"])
        let first = try #require(queue.due(at: time(1)))
        queue.record(first, taken: ["command"], at: time(1))
        let second = try #require(queue.due(at: time(1)))
        #expect(second.receivers == ["command"] && second.number != first.number)
        queue.record(second, taken: ["command"], at: time(1))
        #expect(queue.due(at: time(5)) == nil)
        let again = try #require(queue.due(at: time(6)))
        #expect(again.receivers == ["webhook"] && again.number == first.number)
        queue.record(again, taken: ["webhook"], at: time(6))
        let last = try #require(queue.due(at: time(6)))
        #expect(last.receivers == ["webhook"] && last.number == second.number)
        queue.record(last, taken: ["webhook"], at: time(6))
        #expect(queue.isEmpty)
    }

    @Test func `retries back off to at most five minutes`() throws {
        var queue = NoticeQueue()
        queue.add(try notice(0), to: ["webhook"])
        var waits: [Int] = []
        var last = 0
        for second in 0...1_215 {
            guard let letter = queue.due(at: time(Int64(second))) else { continue }
            queue.record(letter, taken: [], at: time(Int64(second)))
            if second > 0 { waits.append(second - last) }
            last = second
        }
        #expect(waits == [5, 10, 20, 40, 80, 160, 300, 300, 300])
    }

    @Test func `bounds the queue of a receiver that is never available`() throws {
        var queue = NoticeQueue()
        for second in 0..<130 { queue.add(try notice(Int64(second)), to: ["webhook"]) }
        #expect(queue.dropped == 30)
        #expect(queue.due(at: time(200))?.notice.time == time(30))
        queue.keep([])
        #expect(queue.isEmpty)
    }
}
