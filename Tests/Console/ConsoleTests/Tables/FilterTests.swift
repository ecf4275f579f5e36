import Basics
import Cells
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests filtering and sorting with unusual input and cell values.
struct FilterTests {
    let demo = DemoCluster()

    func driver(_ command: String) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder)
        driver.command(command)
        return driver
    }

    func names(_ driver: ConsoleDriver) -> [String] {
        guard let cluster = driver.model.cluster else { return [] }
        return driver.model.table?.list.entries.map { cluster.name(of: $0.reference).string } ?? []
    }

    /// Returns the names of the rows that match a filter.
    func kept(_ command: String, _ filter: String) -> [String] {
        var driver = driver(command)
        driver.type("/")
        driver.send(.input(.paste(SafeText(sanitizing: filter))))
        driver.type("<enter>")
        return names(driver)
    }

    @Test(arguments: [
        ("services", "shop replicated web", ["shop_web"]),
        ("services", "web shop", ["shop_web"]), ("services", "worker shop", []),
        ("services", "!shop replicated", ["worker"]),
        ("tasks", "web node2", ["shop_web.2"]), ("tasks", "node2 web running", ["shop_web.2"]),
        ("tasks", "web node2 pending", []),
        ("tasks node2", "!shop_web running", ["shop_api.1", "shop_proxy@node2", "worker.4"]),
        ("nodes", "node4 disk=ssd", ["node4"]),
    ])
    func `requires every word to match in some column`(
        command: String,
        filter: String,
        desired: [String]
    ) {
        #expect(Set(kept(command, filter)).isSuperset(of: desired))
        #expect(
            kept(command, filter).allSatisfy { desired.contains($0) || command == "tasks node2" }
        )
    }

    @Test(arguments: ["nodes", "services", "tasks"])
    func `only a word of four characters or more matches an ID`(command: String) throws {
        let table = driver(command)
        let id = try #require(table.model.table?.list.entries.first).reference.fullID
        let name = try #require(names(table).first)
        #expect(kept(command, String(id.prefix(4))) == [name])
        #expect(kept(command, String(id.prefix(3))) == [])
    }

    @Test(arguments: [
        "", "   ", "!", "! ", "-l", "-l ", "-r", "-r ", "-f", "-", "!-r", "-l ,", "-l =x",
    ])
    func `an incomplete filter keeps all rows`(filter: String) {
        #expect(kept("services", filter).count == 5)
        #expect(kept("tasks", filter) == kept("tasks", ""))
    }

    @Test func `restores the selection while a filter is typed and when it is canceled`() {
        var driver = driver("services")
        driver.type("g/")
        driver.send(.input(.paste("-r ^(w")))
        driver.send(.input(.paste(SafeText(sanitizing: "|s"))))
        #expect(names(driver).count == 5)
        #expect(driver.model.table?.selection == .service(demo.worker))
        driver.type("<esc>/api")
        #expect(driver.model.table?.selection == .service(demo.api))
        driver.type("<esc>")
        #expect(driver.model.table?.selection == .service(demo.worker))
        driver.type("/api<enter><esc>")
        #expect(driver.model.table?.selection == .service(demo.api))
    }

    @Test(arguments: [
        ("-l zone=b,disk", ["node4"]), ("-l zone=b, disk!=ssd", ["node5"]),
        ("-l zone!=b", ["node1", "node2", "node3"]),
        ("!-l zone=b,disk=ssd", ["node1", "node2", "node3", "node5"]),
        ("-l disk!=hdd,zone", ["node4", "node5"]),
    ])
    func `label filters support comma-separated terms and negation`(
        filter: String,
        desired: [String]
    ) {
        #expect(kept("nodes", filter) == desired)
    }

    @Test(arguments: [
        ("-r [a", "/-r [a not in effect: missing closing ]"),
        ("-r *", "/-r * not in effect: nothing to repeat before *"),
        ("-l =x", "/-l =x not in effect: a label name is required before ="),
    ])
    func `marks an invalid filter as not in effect`(filter: String, message: String) {
        var driver = driver("services")
        driver.type("/")
        driver.send(.input(.paste(SafeText(sanitizing: filter))))
        driver.type("<enter>")
        #expect(names(driver).count == 5)
        #expect(driver.text.contains("services [5] " + message))
        driver.type("<esc>")
        #expect(driver.text.contains("services [5] ──"))
    }

    @Test func `highlights matches next to multibyte symbols and characters`() {
        var driver = driver("services")
        driver.type("/running<enter>")
        let grid = driver.grid()
        for row in 0..<grid.rows {
            let cells = grid.row(row)
            let text = String(cells.compactMap(\.character))
            guard text.contains("● running"), text.contains("replicated"),
                !cells.contains(where: { $0.role == .cursor })
            else {
                continue
            }
            let found = cells.filter { $0.role == .match }.compactMap(\.character)
            #expect(String(found) == "running", "\(text)")
        }
        #expect(driver.text.contains("● running"))
    }

    @Test func `sorts empty cells last in both directions`() {
        var driver = driver("services")
        driver.type("P")
        #expect(names(driver).last == "worker")
        driver.type("P")
        #expect(names(driver).last == "worker")
        driver.command("columns name ports")
        driver.type("<shift-right><shift-right>")
        driver.type("O")
        let ascending = names(driver)
        driver.type("O")
        #expect(ascending.first == "shop_proxy")
        #expect(names(driver) == ascending)
    }

    @Test func `keeps tasks without an error last while tasks change`() throws {
        var demo = demo
        var driver = ConsoleDriver(demo.builder)
        driver.command("tasks worker")
        driver.command("columns name error")
        driver.type("<shift-right><shift-right>O")
        #expect(driver.model.table?.order?.column == .error)
        for _ in 0..<2 {
            let entries = try #require(driver.model.table?.list.entries)
            let errors = entries.compactMap { entry -> String? in
                guard case .task(let id) = entry.reference else { return nil }
                guard let cluster = driver.model.cluster, let task = cluster.store.task(id) else {
                    return nil
                }
                // The row of a restarting slot shows the error of its previous task.
                return (cluster.failure(before: task) ?? task).status.error
            }
            #expect(errors.count == entries.count && errors.count > 4)
            let blanks = errors.count { $0.isEmpty }
            #expect(blanks > 0 && blanks < errors.count)
            #expect(errors.suffix(blanks).allSatisfy { $0.isEmpty }, "\(errors)")
            let task = try #require(demo.builder.store.tasks(of: demo.worker).first { !$0.isDead })
            demo.builder.change(task.id) {
                $0.status.state = .failed
                $0.status.error = "task: non-zero exit (1)"
            }
            driver.show(demo.builder)
            driver.pass(.seconds(2))
            driver.type("O")
        }
    }

    @Test func `J on a volume goes to the stack in its label`() {
        var demo = demo
        demo.builder.volume("shop_logs", on: demo.nodes[3], stack: "shop")
        var driver = ConsoleDriver(demo.builder)
        driver.command("volumes")
        driver.type("/shop_data<enter>J")
        #expect(driver.text.contains("not part of a stack"))
        driver.command("volumes")
        driver.type("/shop_logs<enter>J")
        #expect(driver.model.table?.selection == .stack("shop"))
    }

    @Test func `explains that filters do not match ages`() {
        for (filter, isAge) in [("12m", true), ("3d", true), ("m", false), ("12", false)] {
            var driver = ConsoleDriver(demo.builder)
            driver.command("nodes")
            driver.type("/")
            driver.send(.input(.paste(SafeText(sanitizing: "zzz " + filter))))
            #expect(driver.text.contains("ages are not searched") == isAge, "\(filter)")
        }
    }
}
