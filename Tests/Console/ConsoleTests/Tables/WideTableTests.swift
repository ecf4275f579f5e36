import Basics
import Cells
import SwarmModel
import Testing

@testable import Console

/// Tests tables with more columns than fit on the screen.
struct WideTableTests {
    /// All columns except the usage columns, which require querying the nodes.
    private static let usual = TableKind.nodes.columns.filter { !$0.id.isMeasured }

    /// Returns the header's words and whether the border shows a scroll indicator on each side.
    func heading(_ driver: ConsoleDriver) -> (titles: [String], left: Bool, right: Bool) {
        let rows = driver.text.split(separator: "\n").map(String.init)
        guard let row = rows.first(where: { $0.contains("NAME") }) else {
            return ([], false, false)
        }
        let fields = row.replacing("TOTAL MEM", with: "MEM").replacing("CPUS", with: "CPU").split {
            " │‹›↑↓".contains($0)
        }.map(String.init)
        return (fields, row.hasPrefix("‹"), row.hasSuffix("›"))
    }

    func driver(_ command: String, columns: Int = 80) -> ConsoleDriver {
        var driver = ConsoleDriver(
            DemoCluster().builder,
            size: Size(columns: columns, rows: 24)
        )
        driver.command(command)
        return driver
    }

    @Test func `truncates a long name before hiding the service's status`() {
        var builder = ClusterBuilder()
        builder.node("node1", role: .manager, leader: true)
        let name = "a-service-with-a-name-of-more-than-forty-cells"
        let service = builder.service(name)
        let status = UpdateStatus(state: .rollbackCompleted, startedAt: builder.now, message: "")
        builder.setStatus(service, status)
        var driver = ConsoleDriver(builder, size: Size(columns: 100, rows: 30))
        #expect(driver.text.contains("STATUS"))
        driver.send(.input(.resize(Size(columns: 60, rows: 24))))
        driver.command("services")
        #expect(driver.text.contains("STATUS") && driver.text.contains("a-service-with-a-name"))
    }

    @Test func `scrolls to every column on a narrow screen and pins the name`() {
        var driver = driver("nodes")
        driver.type("^w")
        var seen = Set(heading(driver).titles)
        #expect(!heading(driver).left && heading(driver).right)
        #expect(!seen.contains("ENGINE"))
        for _ in 0..<Self.usual.count {
            driver.type("<right>")
            let now = heading(driver)
            #expect(now.titles.first == "NAME")
            #expect(now.left)
            seen.formUnion(now.titles)
        }
        #expect(Set(Self.usual.map(\.title.string)).isSubset(of: seen))
        #expect(!heading(driver).right)
        let last = heading(driver).titles
        driver.type("<right>")
        #expect(heading(driver).titles == last)
        for _ in 0..<Self.usual.count { driver.type("<left>") }
        #expect(!heading(driver).left && heading(driver).right)
    }

    @Test func `scrolls through the default columns in both directions`() {
        var driver = driver("services")
        let usual = heading(driver)
        #expect(!usual.titles.contains("MODE") && !usual.left && !usual.right)
        driver.type("<right>")
        #expect(heading(driver).titles.prefix(3) == ["NAME", "STATUS", "MODE"])
        driver.type("<left>")
        #expect(heading(driver).titles == usual.titles)
    }

    @Test func `shows no scroll indicator when all columns fit`() {
        var driver = driver("nodes", columns: 200)
        driver.type("^w")
        #expect(!heading(driver).left && !heading(driver).right)
        #expect(heading(driver).titles.count == Self.usual.count)
    }

    @Test func `keeps the selected or sorted column visible on a narrow screen`() {
        var driver = driver("services", columns: 60)
        #expect(!heading(driver).titles.contains("STACK"))
        driver.type("P")
        #expect(heading(driver).titles.contains("STACK"))
        driver.type("PP")
        while driver.model.table?.chosenColumn != .mode { driver.type("<shift-left>") }
        #expect(heading(driver).titles.contains("MODE"))
        #expect(driver.model.table?.order == nil)
    }

    @Test func `^w resets the horizontal scroll position`() {
        var driver = driver("nodes")
        driver.type("^w<right><right>^w")
        #expect(!heading(driver).left)
        driver.type("^w")
        #expect(!heading(driver).left && heading(driver).right)
    }
}
