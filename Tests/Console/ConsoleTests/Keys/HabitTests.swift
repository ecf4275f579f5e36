import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests the keys that users bring from a shell, less, vim and k9s.
struct HabitTests {
    private static let narrow = Size(columns: 80, rows: 24)

    private func changedDemo() throws -> ConsoleDriver {
        var settings = ConsoleSettings()
        settings.isForgotten = true
        var driver = ConsoleDriver(settings: settings)
        driver.command("scale shop_api=7")
        driver.type("<enter>")
        try #require(driver.takeCommands().count == 1)
        driver.send(.outcome(driver.lastOperation, .success(CommandOutcome())))
        return driver
    }

    private func top(of driver: ConsoleDriver) -> Int? {
        if case .text(let page) = driver.model.pages.top.body { page.top } else { nil }
    }

    @Test(arguments: [":scael", "/web", "s", "m", "?", "l", "d"])
    func `ctrl-c closes the innermost thing before it quits`(keys: String) {
        var driver = ConsoleDriver()
        driver.type("3" + keys + "^c")
        #expect(!driver.takeEffects().contains(.quit))
        #expect(driver.model.layer == nil)
        #expect(driver.model.surface == .services)
        driver.type("^c")
        #expect(driver.takeEffects().contains(.quit))
    }

    @Test(arguments: ["^c", ":q<enter>"])
    func `a changed demo is deleted only after a yes`(keys: String) throws {
        var driver = try changedDemo()
        driver.type(keys)
        #expect(driver.text.contains("your changes to the demo cluster will be lost"))
        driver.type("^c^c^c")
        #expect(!driver.takeEffects().contains(.quit))
        driver.type(keys + "y")
        #expect(driver.takeEffects().contains(.quit))
    }

    @Test func `y and n answer only a dialog with two outcomes and no typed name`() {
        var driver = ConsoleDriver()
        driver.command("restart shop_api")
        driver.type("n")
        #expect(driver.dialog == nil)
        #expect(driver.takeCommands().isEmpty)
        driver.command("restart shop_api")
        driver.type("y")
        #expect(driver.takeCommands().count == 1)
        for line in ["rm service shop_api", "drain node4"] {
            driver.command(line)
            driver.type("y")
            #expect(driver.dialog != nil, "\(line)")
            #expect(driver.takeCommands().isEmpty, "\(line)")
            driver.type("<esc>")
        }
    }

    @Test func `a y inside stray text confirms nothing`() {
        var settings = ConsoleSettings()
        settings.typingInterval = .milliseconds(400)
        var driver = ConsoleDriver(settings: settings)
        driver.type("ry")
        driver.pass(.seconds(2))
        driver.type("y")
        #expect(driver.dialog != nil)
        #expect(driver.takeCommands().isEmpty)
    }

    @Test func `the kill dialog starts with the kill, and not with good news`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 3)
        live.run(.seconds(20))
        live.preview("kill web.1")
        #expect(live.text.contains("▲ The container on"))
        #expect(!live.text.contains("No downtime"))
    }

    @Test func `a second writer is the first line of the scale dialog`() throws {
        var live = try LiveCluster()
        try live.create("db", image: "postgres:16") {
            $0.task.container.mounts = [Mount(source: "data", target: "/var/lib/postgresql/data")]
            $0.task.placement.constraints = ["node.hostname==node2"]
        }
        live.run(.seconds(30))
        live.preview("scale db=3")
        let dialog = try #require(live.driver.dialog)
        let first = try #require(
            DialogText(dialog, in: live.driver.model, width: 300).lines(rows: 20).first
        )
        #expect(first.text.string.contains("writ"), "\(live.driver.text)")
    }

    @Test func `a text page has the keys of less`() {
        var driver = ConsoleDriver(size: Self.narrow)
        driver.command("help")
        for (key, line) in [
            ("<space>", 17), ("f", 34), ("b", 17), ("^d", 26), ("d", 35), ("u", 26), ("^u", 17),
        ] {
            driver.type(key)
            #expect(top(of: driver) == line, "\(key)")
        }
    }

    @Test func `a page keeps its own use of a pager key`() {
        func action(_ key: Key, on surface: ScreenKind) -> String? {
            Keymap.standard.action(for: key, on: surface)?.id
        }
        #expect(action(.character(" "), on: .logs) == "logs.pause")
        #expect(action(.character("d"), on: .json) == "text.describe")
        #expect(action(.control("d"), on: .json) == "pager.halfDown")
    }

    @Test(arguments: [
        ("ㅓㅏㅎ", "jkg"), ("ㅃㄲㅒ", "QRO"), ("ㅘㅄ", "hkqt"), ("한글 닭", "gksrmf ekfr"), ("빵", "Qkd"),
    ])
    func `hangul maps to the keys that type it`(hangul: String, keys: String) {
        #expect(HangulLayout.latin(hangul) == keys)
    }

    @Test func `a hangul letter is a key, except in an input`() {
        var driver = ConsoleDriver()
        driver.type("ㅣ")
        #expect(driver.model.surface == .logs)
        driver.type("/ㅣ")
        #expect(driver.prompt?.editor.text == "ㅣ")
        driver.type("<esc>:ㅂ<enter>")
        #expect(driver.takeEffects().contains(.quit))
    }

    @Test func `the mouse changes a replica count`() throws {
        var driver = ConsoleDriver()
        driver.command("scale shop_api")
        func send(_ action: MouseEvent.Action, to target: HitTarget) throws {
            var painter = Painter(model: driver.model, size: driver.model.size)
            painter.draw()
            let rect = try #require(painter.hits.parts.first { $0.target == target }).rect
            driver.send(
                .input(.mouse(MouseEvent(action, at: Position(row: rect.row, column: rect.column))))
            )
        }
        try send(.press, to: .count("+"))
        try send(.press, to: .count("+"))
        #expect(driver.dialog?.field.text == "5")
        try send(.press, to: .count("-"))
        try send(.wheelDown, to: .button(.field))
        #expect(driver.dialog?.field.text == "3")
    }

    @Test(arguments: [
        ("3", "api|db", 2), ("3", "shop !web !proxy", 2), ("3", "!web shop", 3),
        ("3", "shop -r _(api|web)$", 2),
        ("4", "shop_api|shop_db", 4), ("4", "shop_api !task:1", 2), ("4", "web node:node2", 1),
    ])
    func `a table filters with the syntax of the log`(view: String, filter: String, rows: Int) {
        var driver = ConsoleDriver()
        driver.type(view + "/")
        driver.send(.input(.paste(filter.safe)))
        #expect(driver.model.table?.count == rows)
    }

    @Test(arguments: ["worker", "worker.1", "worker shop_api"])
    func `a log leads to the reason and to the rollback of its service`(names: String) {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        driver.command("logs " + names)
        #expect(driver.text.contains("W why  ^l rollback"))
        driver.type("W")
        #expect(driver.model.surface == .why)
        driver.type("<esc>^l")
        #expect(driver.dialog?.change?.subject == .service(demo.worker))
    }
}
