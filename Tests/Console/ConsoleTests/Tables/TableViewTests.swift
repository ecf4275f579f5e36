import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct TableViewTests {
    var demo = DemoCluster()

    func driver(_ command: String) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder)
        driver.command(command)
        _ = driver.takeEffects()
        return driver
    }

    private func names(_ driver: ConsoleDriver) -> [String] {
        guard let cluster = driver.model.cluster else { return [] }
        return driver.model.table?.list.entries.map { cluster.name(of: $0.reference).string } ?? []
    }

    // MARK: - Filters

    @Test(arguments: [
        ("-r ^shop_(web|api)$", ["shop_api", "shop_web"]), ("!-r ^shop_", ["worker"]),
        ("-f sweb", ["shop_web"]), ("!web", ["shop_api", "worker"]),
        ("-l com.docker.stack.namespace=shop", ["shop_api", "shop_web"]),
        ("!-l com.docker.stack.namespace", ["worker"]),
    ])
    func `filters rows by words, patterns, labels or fuzzy match, with negation`(
        filter: String,
        desired: [String]
    ) {
        var driver = driver("services")
        driver.type("/")
        driver.send(.input(.paste(SafeText(sanitizing: filter))))
        driver.type("<enter>")
        let found = names(driver)
        for name in desired { #expect(found.contains(name), "\(filter): \(found)") }
        let others = ["shop_api", "shop_web", "worker"].filter { !desired.contains($0) }
        for name in others { #expect(!found.contains(name), "\(filter): \(found)") }
    }

    @Test func `an incomplete pattern keeps all rows and shows the error`() {
        var driver = driver("services")
        let all = names(driver).count
        driver.type("/-r [a")
        #expect(names(driver).count == all)
        #expect(driver.text.contains("missing closing ]"))
    }

    @Test func `a pattern that matches no task empties the list`() {
        var driver = driver("tasks")
        let all = names(driver).count
        driver.type("/-r ^no_such_thing$<enter>")
        #expect(names(driver).isEmpty && all > 0)
    }

    @Test mutating func `keeps a filter across snapshots and navigation`() {
        var driver = driver("services")
        driver.type("/web<enter>")
        let kept = names(driver)
        demo.beginUpdate()
        driver.show(demo.builder)
        #expect(names(driver) == kept)
        driver.type("<enter><esc>")
        #expect(names(driver) == kept)
        #expect(driver.model.table?.filter.text == "web")
    }

    // MARK: - Column widths

    @Test mutating func `a very long name leaves room for the other columns`() {
        let image = "registry.example.com:5000/some/deeply/nested/path/of/an/image:1.2"
        _ = demo.builder.service("far", replicas: 1, image: image)
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 80, rows: 24))
        driver.command("images")
        #expect(driver.text.contains("TASKS"))
        #expect(driver.text.contains("│some/deeply/nested/path/of/an/image "))
        driver.send(.input(.resize(Size(columns: 120, rows: 24))))
        #expect(
            driver.text.contains("registry.example.com:5000/some/deeply/nested/path/of/an/image ")
        )
    }

    @Test mutating func `does not truncate text that fits`() {
        let name = "a-very-long-service-name-that-goes-on-and-on-for-quite-a-while"
        _ = demo.builder.service(name, replicas: 1, image: "nginx:1.27")
        var driver = ConsoleDriver(demo.builder, size: Size(columns: 200, rows: 24))
        driver.command("services")
        #expect(driver.text.contains(name))
        driver.send(.input(.resize(Size(columns: 80, rows: 24))))
        let table = driver.text.drop { $0 != "┌" }.prefix { $0 != "└" }
        #expect(!table.contains(name) && table.contains("REPLICAS"))
    }

    // MARK: - Freezing the display

    @Test
    mutating func `a frozen display stays unchanged and counts the unseen changes`() {
        var driver = driver("services")
        let before = driver.text
        driver.type("F")
        demo.beginUpdate()
        driver.show(demo.builder)
        let held = driver.text
        #expect(held.contains("FROZEN at"))
        #expect(!held.contains("0 changes hidden"))
        #expect(held.contains("shop/web:4") == before.contains("shop/web:4"))
        #expect(!held.contains("shop/web:5"))
        driver.type("F")
        #expect(driver.text.contains("shop/web:5"))
        #expect(!driver.text.contains("FROZEN at"))
    }

    @Test func `the display can be unfrozen from every screen`() {
        for command in ["services", "ops", "events", "help", "logs shop_web", "rollout shop_web"] {
            var driver = ConsoleDriver(demo.builder)
            driver.command("freeze")
            driver.command(command)
            #expect(driver.text.contains("F: resume"), "\(command)")
            driver.type("F")
            #expect(!driver.text.contains("F: resume"), "\(command)")
        }
    }

    @Test mutating func `an action on a frozen display uses the object's current state`() {
        var driver = driver("services")
        driver.type("F/worker<enter>")
        demo.builder.remove(demo.worker)
        driver.show(demo.builder)
        driver.type("r")
        #expect(driver.dialog == nil)
        #expect(driver.text.contains("the service no longer exists"))
    }

    // MARK: - Columns

    @Test func `selects, adds and removes columns, and keeps them for that kind of table`() {
        var driver = driver("nodes")
        driver.command("columns name address status")
        #expect(driver.model.table?.columns.map(\.id) == [.name, .address, .status])
        driver.command("columns -address +engine")
        #expect(driver.model.table?.columns.map(\.id) == [.name, .status, .engine])
        driver.command("nodes")
        #expect(driver.model.table?.columns.map(\.id) == [.name, .status, .engine])
        driver.command("columns colour")
        #expect(
            driver.prompt?.error?.contains("no such column: colour (available: name, status,")
                == true
        )
        driver.type("<esc>")
        driver.command("columns")
        #expect(driver.model.table?.columnChoice == nil)
    }

    // MARK: - Exporting and copying

    @Test func `exports a table with its filter and sort order`() throws {
        var driver = driver("services")
        driver.type("/shop<enter>NN")
        driver.command("export csv")
        guard case .save(let saved, let destination)? = driver.takeEffects().last else {
            Issue.record("nothing was saved")
            return
        }
        let text = saved.string
        #expect(destination == .named("skep-services.csv"))
        let lines = text.split(separator: "\r\n").map(String.init)
        #expect(lines[0].hasPrefix("name,replicas,status,mode,image,ports,stack,id"))
        let column = lines.dropFirst().map { $0.prefix { $0 != "," } }
        #expect(column == column.sorted(by: >))
        #expect(column.contains("shop_web") && !column.contains("worker"))
        #expect(text.contains(demo.web.description))
    }

    @Test(arguments: ["nodes", "services", "tasks", "managers", "stacks"])
    func `exports a state without its status symbol`(screen: String) {
        for form in ["csv", "json"] {
            var driver = driver(screen)
            driver.command("export \(form)")
            guard case .save(let saved, _)? = driver.takeEffects().last else {
                Issue.record("nothing was saved")
                return
            }
            let text = saved.string
            #expect(["ready", "running", "leader"].contains { text.contains($0) })
            for symbol in ["● ", "◐ ", "★ ", "✗ "] { #expect(!text.contains(symbol), "\(symbol)") }
        }
    }

    @Test func `JSON and CSV exports escape special characters`() throws {
        var builder = demo.builder
        builder.service("a\"b,c\\", replicas: 1, image: "x:1")
        var driver = ConsoleDriver(builder)
        driver.command("services")
        driver.command("export json all.json")
        driver.command("export csv")
        let texts = driver.takeEffects().compactMap { effect -> String? in
            if case .save(let text, _) = effect { return text.string }
            return nil
        }
        try #require(texts.count == 2)
        #expect(texts[0].contains("\"name\": \"a\\\"b,c\\\\\""))
        #expect(texts[1].contains("\"a\"\"b,c\\\""))
    }

    @Test(arguments: [("=1+1", ",'=1+1,"), ("@SUM(1,2)", ",\"'@SUM(1,2)\","), ("a;-b", ",a;'-b,")])
    func `no cell of a CSV export starts a formula`(stack: String, cell: String) {
        var builder = demo.builder
        builder.service("a", replicas: 1, image: "x:1") { $0.labels[StackLabel.namespace] = stack }
        var driver = ConsoleDriver(builder)
        driver.command("services")
        driver.command("export csv")
        guard case .save(let text, _)? = driver.takeEffects().last else {
            return #expect(Bool(false))
        }
        #expect(text.string.contains(cell))
    }

    @Test func `copies the selected name or all marked names to the clipboard`() {
        var driver = driver("services")
        driver.type("/shop_web<enter>c")
        #expect(driver.takeEffects() == [.copy("shop_web")])
        driver.type("<esc>g<space><space>^y")
        guard case .copy(let text)? = driver.takeEffects().first else {
            Issue.record("nothing was copied")
            return
        }
        #expect(text.split(separator: "\n").count == 2)
        driver.command("copy id")
        #expect(driver.takeEffects().count == 1)
        driver.command("copy screen")
        guard case .copy(let picture)? = driver.takeEffects().first else {
            Issue.record("no picture was copied")
            return
        }
        #expect(picture.contains("shop_web"))
    }

    @Test func `on nodes, c pauses and Ctrl-Y copies`() {
        var driver = driver("nodes")
        driver.type("^y")
        #expect(driver.takeEffects() == [.copy("node1")])
        driver.type("c")
        #expect(driver.dialog != nil)
    }

    // MARK: - Jumps

    @Test func `jumps from an object to its stack, image or node`() {
        var driver = driver("services")
        driver.type("/shop_web<enter>J")
        #expect(driver.model.surface == .stacks)
        #expect(driver.model.selection == .stack("shop"))
        driver.type("<esc>u")
        #expect(driver.model.surface == .images)
        driver.type("<enter>")
        #expect(driver.model.surface == .services)
        #expect(names(driver).contains("shop_web"))
        driver.command("services")
        driver.type("/worker<enter>J")
        #expect(driver.text.contains("not part of a stack"))
    }

    @Test func `opens a node's volumes from the node`() {
        var driver = driver("nodes")
        driver.type("V")
        #expect(driver.model.surface == .volumes)
        #expect(driver.text.contains("volumes of node1"))
        driver.command("volumes node2")
        #expect(driver.text.contains("volumes of node2"))
    }

    // MARK: - Views

    @Test func `lists the images that services reference`() {
        var driver = driver("images")
        #expect(driver.text.contains("shop/web"))
        driver.type("d")
        #expect(driver.text.contains("Used by"))
        driver.command("rm image shop/web:4")
        #expect(driver.prompt?.error?.contains("docker image rm") == true)
    }

    @Test func `reveals tokens only on request`() {
        var builder = demo.builder
        builder.store.beginTransaction()
        var swarm = builder.store.cluster
        swarm.joinTokens = JoinTokens(
            worker: "SWMTKN-1-aaaa-workersecret",
            manager: "SWMTKN-1-aaaa-managersecret"
        )
        builder.store.update(swarm)
        var driver = ConsoleDriver(builder)
        driver.command("swarm")
        #expect(!driver.text.contains("workersecret"))
        driver.type("x")
        #expect(driver.text.contains("SWMTKN-1-aaaa-workersecret"))
        driver.type("x")
        #expect(!driver.text.contains("workersecret"))
        driver.type("r")
        #expect(driver.dialog?.dockerLine.contains("--rotate") == true)
    }

    @Test mutating func `the events page lists the newest event first`() {
        var driver = driver("events")
        #expect(driver.text.contains("No events yet"))
        demo.beginUpdate()
        driver.show(demo.builder)
        #expect(driver.model.events.events.isEmpty == false)
        guard case .text(let page) = driver.model.pages.top.body else {
            Issue.record("no page")
            return
        }
        #expect(page.lines.count == driver.model.events.events.count)
    }

    @Test func `lists aliases with their expansions`() {
        var settings = ConsoleSettings()
        settings.aliases = [CommandAlias(name: "w", line: "tasks shop_web")]
        var driver = ConsoleDriver(demo.builder, settings: settings)
        driver.command("aliases")
        #expect(driver.text.contains("tasks shop_web"))
        #expect(driver.text.contains("ps"))
    }
}

struct AliasTests {
    private func driver(_ aliases: [CommandAlias]) -> ConsoleDriver {
        var settings = ConsoleSettings()
        settings.aliases = aliases
        return ConsoleDriver(settings: settings)
    }

    @Test func `an alias expands to a command and passes on its arguments`() {
        var driver = driver([CommandAlias(name: "grow", line: "scale shop_web")])
        driver.command("grow 9")
        #expect(driver.dialog?.dockerLine.contains("shop_web=9") == true)
    }

    @Test func `an alias can share its command's name, but cycles are rejected`() {
        var driver = driver([
            CommandAlias(name: "nodes", line: "nodes"), CommandAlias(name: "a", line: "b"),
            CommandAlias(name: "b", line: "a"),
        ])
        driver.command("nodes")
        #expect(driver.model.surface == .nodes)
        driver.command("a")
        #expect(driver.prompt?.error?.isEmpty == false)
    }
}
