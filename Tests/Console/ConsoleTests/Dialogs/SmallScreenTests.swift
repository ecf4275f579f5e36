import Basics
import Cells
import Testing

@testable import Console

/// Tests that truncated content is marked at 80x24 and that visible key hints are accurate.
@Suite struct SmallScreenTests {
    private var driver = ConsoleDriver(size: Size(columns: 80, rows: 24))

    private var lines: [Substring] { driver.text.split(separator: "\n") }

    @Test(arguments: ["m", "s", ":theme<enter>"])
    mutating func `a dialog keeps the header visible and hides the hints of the page behind it`(
        keys: String
    ) throws {
        let header = try #require(lines.first)
        #expect(driver.text.contains("enter tasks"))
        driver.type(keys)
        #expect(lines.first == header)
        #expect(!driver.text.contains("enter tasks"))
        #expect(!driver.text.contains("? help"))
    }

    @Test mutating func `the menu shows scroll indicators`() {
        driver.type("m")
        #expect(driver.text.contains("↓│") && !driver.text.contains("↑│"))
        driver.type("<end>")
        #expect(driver.text.contains("↑│") && !driver.text.contains("↓│"))
    }

    @Test mutating func `a dialog does not scroll past its end`() {
        driver.send(.input(.resize(Size(columns: 80, rows: 6))))
        driver.command("drain node2")
        driver.type("^o" + String(repeating: "<down>", count: 60))
        let end = driver.text
        #expect(end.contains("↑│"))
        driver.type("<up>")
        #expect(driver.text != end)
    }

    @Test mutating func `the map shows its visible row range and does not scroll past its end`() {
        var cluster = ClusterBuilder()
        _ = cluster.node("node1")
        for number in 1...20 { cluster.service("s\(number)") }
        driver = ConsoleDriver(cluster, size: Size(columns: 80, rows: 24))
        driver.type("<tab><tab>")
        #expect(driver.text.contains("services × nodes · rows 1-7 of 20"))
        driver.type("G")
        #expect(driver.text.contains("services × nodes · rows 14-20 of 20"))
        driver.type("jjjk")
        #expect(driver.text.contains("services × nodes · rows 13-19 of 20"))
    }

    @Test mutating func `shows aliases in full and separates them from their commands`() {
        driver.command("aliases")
        #expect(lines.contains { $0.contains("ops  ") && $0.contains(" operations  ") })
    }
}
