import Basics
import Cells
import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests toasts and the message history page.
struct MessageTests {
    let demo = DemoCluster()

    private static let long = SafeText(
        sanitizing: "cannot make changes: the managers have no quorum until at least two of node1, "
            + "node2 and node3 answer again, which they have not done for four minutes"
    )

    private func driver(_ columns: Int = 80, _ rows: Int = 24) -> ConsoleDriver {
        ConsoleDriver(
            demo.builder,
            size: Size(columns: columns, rows: rows)
        )
    }

    /// Returns the screen's text without borders and line breaks.
    private func message(_ driver: ConsoleDriver) -> String {
        driver.text.split { " │┃\n".contains($0) }.joined(separator: " ")
    }

    @Test func `wraps a long message so that all of it is readable`() {
        var driver = driver()
        driver.command("nodes")
        driver.send(.notice(Self.long, .failure))
        for part in Self.long.string.split(separator: " ") {
            #expect(driver.text.contains(part))
        }
        driver.command("messages")
        driver.pass(.seconds(60))
        #expect(message(driver).contains(Self.long.string))
    }

    @Test func `truncates an overlong message and points to the messages page`() {
        var driver = driver()
        let message = SafeText(sanitizing: String(repeating: "word ", count: 90) + "end")
        driver.send(.notice(message, .warning))
        #expect(driver.text.contains("… :messages"))
        #expect(!driver.text.contains("end"))
        driver.command("messages")
        driver.pass(.seconds(60))
        #expect(driver.text.contains("word end"))
    }

    @Test func `keeps an error visible until it expires, despite later messages`() {
        var driver = driver()
        driver.send(.notice("this was refused", .failure))
        driver.send(.notice("this is now a warning", .warning))
        for number in 1...20 {
            driver.send(.notice("news \(number)".testSafe, .information))
            #expect(driver.text.contains("this was refused"))
            #expect(driver.text.contains("this is now a warning"))
            #expect(driver.text.contains("news \(number)"))
        }
        #expect(!driver.text.contains("news 17 "))
        driver.pass(.seconds(5))
        #expect(driver.text.contains("this was refused"))
        driver.pass(.seconds(1))
        #expect(!driver.text.contains("this was refused"))
    }

    @Test func `prefers the most severe and newest messages when space is short`() {
        var driver = driver(80, 10)
        for number in 1...30 {
            driver.send(.notice("refused \(number)".testSafe, .failure))
            driver.send(.notice("news \(number)".testSafe, .information))
        }
        #expect(driver.text.contains("refused 30"))
        #expect(driver.text.contains("refused 29"))
        #expect(!driver.text.contains("news"))
        // Messages cover at most half of the screen.
        #expect(driver.text.split(separator: "\n").count { $0.contains("refused") } <= 5)
    }

    @Test func `lists messages with timestamps, newest first, and collapses repeats`() {
        var driver = driver()
        driver.command("messages")
        #expect(driver.text.contains("No messages yet."))
        driver.send(.notice("one", .information))
        driver.pass(.seconds(61))
        driver.send(.notice("two", .failure))
        driver.send(.notice("two", .failure))
        driver.pass(.seconds(60))
        let rows = driver.text.split(separator: "\n").filter {
            $0.contains("one") || $0.contains("two")
        }
        #expect(rows.count == 2)
        #expect(rows[0].contains("✗ two  ×2"))
        #expect(rows[1].contains("i one"))
        let times = rows.map { $0.dropFirst().prefix(8) }
        #expect(times[0] > times[1])
    }

    @Test func `shows longer messages for longer`() {
        #expect(Toast.time(for: "short") == .seconds(6))
        #expect(Toast.time(for: Self.long) == .seconds(12))
    }
}

extension String {
    fileprivate var testSafe: SafeText { SafeText(sanitizing: self) }
}
