import Basics
import Cells
import Testing

@testable import Console

/// What has no room at 80x24 says so, and nothing that is seen contradicts the keys.
@Suite struct SmallScreenTests {
    private var driver = ConsoleDriver(size: Size(columns: 80, rows: 24))

    private var lines: [Substring] { driver.text.split(separator: "\n") }

    @Test(arguments: ["m", "s", ":theme<enter>"])
    mutating func `a box leaves the cluster's name in sight, and no keys of what is under it`(
        keys: String
    ) throws {
        let header = try #require(lines.first)
        #expect(driver.text.contains("enter tasks"))
        driver.type(keys)
        #expect(lines.first == header)
        #expect(!driver.text.contains("enter tasks"))
        #expect(!driver.text.contains("? help"))
    }

    @Test mutating func `the menu says that it goes on`() {
        driver.type("m")
        #expect(driver.text.contains("↓│") && !driver.text.contains("↑│"))
        driver.type("<end>")
        #expect(driver.text.contains("↑│") && !driver.text.contains("↓│"))
    }

    @Test mutating func `a box comes back at once from its end`() {
        driver.send(.input(.resize(Size(columns: 80, rows: 7))))
        driver.command("drain node2")
        driver.type(String(repeating: "<down>", count: 60))
        let end = driver.text
        #expect(end.contains("↑│"))
        driver.type("<up>")
        #expect(driver.text != end)
    }

    @Test mutating func `the map says which rows it shows, goes to its end and comes back at once`()
    {
        var cluster = ClusterBuilder()
        _ = cluster.node("node1")
        for number in 1...20 { cluster.service("s\(number)") }
        driver = ConsoleDriver(cluster, size: Size(columns: 80, rows: 24))
        driver.type("<tab><tab>")
        #expect(driver.text.contains("services × nodes 1-7/20"))
        driver.type("G")
        #expect(driver.text.contains("services × nodes 14-20/20"))
        driver.type("jjjk")
        #expect(driver.text.contains("services × nodes 13-19/20"))
    }

    @Test mutating func `short names are whole, and stand apart from their commands`() {
        driver.command("aliases")
        #expect(lines.contains { $0.contains("operations history  ") && $0.contains(" ops  ") })
    }
}
