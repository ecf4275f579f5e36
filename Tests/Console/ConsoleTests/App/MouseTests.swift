import Basics
import Cells
import ClusterSession
import Localization
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct MouseTests {
    var demo = DemoCluster()

    private func driver(_ command: String? = nil) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 120, rows: 40))
        if let command { driver.command(command) }
        driver.pass(.seconds(10))
        _ = driver.takeEffects()
        return driver
    }

    /// Returns the screen position of a text.
    private func position(_ text: String, in driver: ConsoleDriver) throws -> Position {
        let lines = driver.text.split(separator: "\n", omittingEmptySubsequences: false)
        for (row, line) in lines.enumerated() {
            if let range = line.firstRange(of: text) {
                let column = line[..<range.lowerBound].reduce(0) { $0 + DisplayWidth.of($1) }
                return Position(row: row, column: column)
            }
        }
        throw Missing(text: text)
    }

    private struct Missing: Error { let text: String }

    private func click(_ text: String, _ driver: inout ConsoleDriver) throws {
        let position = try position(text, in: driver)
        driver.send(.input(.mouse(MouseEvent(.press, at: position))))
        driver.send(.input(.mouse(MouseEvent(.release, at: position))))
    }

    @Test func `a click selects a row and a double click opens it`() throws {
        var driver = driver("services")
        try click("shop_web", &driver)
        #expect(driver.model.selection == .service(demo.web))
        #expect(driver.model.surface == .services)
        try click("shop_web", &driver)
        #expect(driver.model.surface == .tasks)
    }

    @Test func `two slow clicks do not open a row`() throws {
        var driver = driver("services")
        try click("shop_web", &driver)
        driver.pass(.seconds(2))
        try click("shop_web", &driver)
        #expect(driver.model.surface == .services)
    }

    @Test func `clicking a column header sorts, and clicking again reverses the order`() throws {
        var driver = driver("services")
        try click("REPLICAS", &driver)
        #expect(driver.model.table?.order == SortOrder(column: .replicas, isAscending: true))
        try click("REPLICAS", &driver)
        #expect(driver.model.table?.order == SortOrder(column: .replicas, isAscending: false))
    }

    @Test func `the wheel scrolls the pane under the pointer`() throws {
        var driver = driver()
        let position = try position("node4  ● ready", in: driver)
        driver.send(.input(.mouse(MouseEvent(.wheelDown, at: position))))
        #expect(driver.model.surface == .dashboardNodes)
        #expect(driver.model.selection == .node(demo.nodes[3]))
        driver.send(.input(.mouse(MouseEvent(.wheelUp, at: position))))
        #expect(driver.model.selection == .node(demo.nodes[0]))
    }

    @Test func `clicking a key hint acts like the key and still asks for confirmation`() throws {
        var driver = driver("nodes")
        try click("r drain", &driver)
        #expect(driver.dialog != nil)
        #expect(driver.takeCommands() == [])
    }

    @Test func `clicking a dialog button triggers its action`() throws {
        var driver = driver("services")
        driver.type("/shop_web<enter>r")
        try click("[ Restart ]", &driver)
        #expect(driver.takeCommands().count == 1)
        driver.type("r")
        try click("[ Cancel ]", &driver)
        #expect(driver.dialog == nil)
        #expect(driver.takeCommands() == [])
    }

    @Test func `a dialog's alternative action has its own button`() throws {
        var driver = driver("nodes")
        driver.type("jjjjr")
        let alternative = try #require(driver.dialog?.contents.alternative)
        try click("[ \(alternative.verb.english) ]", &driver)
        #expect(driver.dialog == nil)
        #expect(driver.takeCommands().count == 1 && driver.model.surface == .nodes)
    }

    @Test func `ignores clicks outside a dialog`() throws {
        var driver = driver("nodes")
        driver.type("r")
        driver.send(.input(.mouse(MouseEvent(.press, at: Position(row: 39, column: 2)))))
        driver.send(.input(.mouse(MouseEvent(.press, at: Position(row: 0, column: 0)))))
        #expect(driver.dialog != nil)
        #expect(driver.takeEffects() == [])
    }

    @Test func `clicking a breadcrumb returns to that page`() throws {
        var driver = driver("services")
        driver.type("<enter>d")
        #expect(driver.model.pages.path.count == 4)
        try click("services ›", &driver)
        #expect(driver.model.surface == .services)
    }

    @Test func `the pane divider can be dragged within limits`() throws {
        var driver = driver()
        let border = Position(row: 14, column: 120 * 52 / 100)
        driver.send(.input(.mouse(MouseEvent(.press, at: border))))
        driver.send(.input(.mouse(MouseEvent(.drag, at: Position(row: 6, column: 40)))))
        guard case .dashboard(let dashboard) = driver.model.pages.top.body else {
            Issue.record("the dashboard is not open")
            return
        }
        #expect(dashboard.split.left == 33)
        driver.send(.input(.mouse(MouseEvent(.drag, at: Position(row: 6, column: 0)))))
        driver.send(.input(.mouse(MouseEvent(.release, at: Position(row: 6, column: 0)))))
        driver.send(.input(.mouse(MouseEvent(.drag, at: Position(row: 6, column: 90)))))
        guard case .dashboard(let after) = driver.model.pages.top.body else {
            Issue.record("the dashboard is not open")
            return
        }
        #expect(after.split.left == DashboardSplit.range.lowerBound)
    }

    @Test func `random mouse events never crash the console`() {
        var random = SeededGenerator(seed: 5)
        var driver = driver()
        for _ in 0..<2_000 {
            let position = Position(
                row: Int.random(in: 0..<45, using: &random),
                column: Int.random(in: 0..<130, using: &random)
            )
            let actions: [MouseEvent.Action] = [
                .press, .drag, .release, .wheelUp, .wheelDown,
            ]
            let action = actions[Int.random(in: 0..<5, using: &random)]
            driver.send(.input(.mouse(MouseEvent(action, at: position))))
        }
        #expect(driver.grid().size == Size(columns: 120, rows: 40))
        #expect(driver.takeCommands() == [])
    }
}

struct ThemePickerTests {
    @Test func `previews the selected theme and reverts on esc`() {
        var driver = ConsoleDriver(
            settings: ConsoleSettings(themeNames: ["dark", "light", "nord"], themeName: "dark")
        )
        driver.command("theme")
        driver.type("j")
        #expect(driver.takeEffects() == [.setTheme("light")])
        driver.send(.themeChanged(name: "light", error: nil))
        driver.type("jj")
        #expect(driver.takeEffects() == [.setTheme("nord"), .setTheme("nord")])
        driver.send(.themeChanged(name: "nord", error: nil))
        driver.type("<esc>")
        #expect(driver.takeEffects() == [.setTheme("dark")])
        driver.send(.themeChanged(name: "dark", error: nil))
        driver.command("theme")
        driver.type("k<enter>")
        #expect(driver.takeEffects() == [.setTheme("dark")])
        #expect(!driver.text.contains("enter: apply"))
    }

    @Test func `the theme preview shows every style role`() {
        let shown = Set(Painter.sample.flatMap(\.spans).map(\.role))
        #expect(Set(StyleRole.allCases).subtracting(shown) == [])
    }
}
