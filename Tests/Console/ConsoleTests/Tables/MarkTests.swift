import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct MarkTests {
    var demo = DemoCluster()

    func driver(_ command: String) -> ConsoleDriver {
        var driver = ConsoleDriver(demo.builder)
        driver.command(command)
        _ = driver.takeEffects()
        return driver
    }

    @Test func `applies an action to all marked objects, each with its own version`() throws {
        var driver = driver("services")
        driver.type("j<space>jj<space>r")
        let text = driver.details
        #expect(text.contains("Restart 2 services"))
        #expect(text.contains("service shop_api ·"))
        #expect(text.contains("service shop_web ·"))
        #expect(text.contains("docker service update --force shop_api && docker service update"))
        driver.type("<enter>")
        let expected = try [demo.api, demo.web].map { id in
            let service = try #require(demo.builder.store.service(id))
            var spec = service.spec
            spec.task.forceUpdate += 1
            return ClusterCommand.updateService(id, version: service.meta.version, spec: spec)
        }
        #expect(driver.takeCommands() == expected)
        #expect(driver.model.operations.operations.count == 2)
        #expect(driver.model.table?.marks.isEmpty == true)
    }

    @Test func `scales all marked services to the typed count`() throws {
        var driver = driver("services")
        // The cursor is on an unmarked service that has no replica count.
        driver.type("j<space>jj<space>k")
        #expect(driver.model.situation.service?.name == "shop_proxy")
        driver.type("s")
        #expect(driver.text.contains("Scale 2 services"))
        #expect(driver.details.contains("service shop_api ·"))
        #expect(!driver.text.contains("service shop_proxy ·"))
        // The replica counts differ, so the field is not prefilled.
        #expect(driver.dialog?.field.text == "")
        #expect(!driver.text.contains("✗ enter a whole number"))
        driver.type("5")
        #expect(driver.text.contains("shop_api: 3 → 5 replicas"))
        #expect(driver.text.contains("shop_web: 6 → 5 replicas"))
        driver.type("<enter><enter>")
        let commands = driver.takeCommands()
        #expect(commands.count == 2)
        for command in commands {
            guard case .updateService(_, _, let spec) = command else {
                Issue.record("another command")
                continue
            }
            #expect(spec.mode == .replicated(replicas: 5))
        }
    }

    @Test func `rejects single-object actions while rows are marked`() {
        for key in ["L", "E"] {
            var driver = driver("services")
            driver.type("<space>\(key)")
            #expect(driver.dialog == nil)
            #expect(driver.takeEffects().isEmpty)
            #expect(driver.text.contains("one object at a time; clear the marks first"))
            driver.type("g\(key)")
            #expect(driver.dialog != nil || !driver.takeEffects().isEmpty)
        }
    }

    @Test func `marks and unmarks a range`() {
        var driver = driver("services")
        driver.type("<space>jj^@")
        #expect(driver.model.table?.marks.count == 4)
        #expect(driver.text.contains("4 marked"))
        driver.type("^\\")
        #expect(driver.model.table?.marks.isEmpty == true)
    }

    @Test func `nodes that are drained together do not take each other's tasks`() throws {
        var live = try LiveCluster()
        try live.create("web", replicas: 5)
        live.run(.seconds(20))
        live.command("nodes")
        live.type("<space><space><space><space><space>r")
        #expect(live.text.contains("Drain 5 nodes") && live.text.contains("[ Drain anyway ]"))
        #expect(live.text.contains("web: 5 tasks will stay pending"))
        #expect(live.driver.dialog?.contents.needsAcceptance == true)
    }

    @Test func `the button asks for consent if only a later row needs it`() throws {
        var live = try LiveCluster()
        try live.create("api", replicas: 1)
        try live.create("web", replicas: 3)
        live.run(.seconds(20))
        try live.update("web") { $0.task.container.image = "plain:crash" }
        live.run(.seconds(60))
        let changes = try ["api", "web"].map { Change.scale(try live.service($0).id) }
        _ = live.driver.model.ask(changes, input: "5", origin: nil)
        let dialog = try #require(live.driver.dialog)
        #expect(dialog.parts.map(\.contents.needsAcceptance) == [false, true])
        #expect(live.text.contains("[ Scale anyway ]"))
    }

    @Test func `skips and reports objects that the action cannot apply to`() {
        var driver = driver("nodes")
        driver.type("jj<space><space>^d")
        #expect(driver.text.contains("node3: ✗ skipped: demote the node first"))
        driver.type("2 nodes<enter>")
        // The database of the second node needs consent.
        #expect(driver.takeCommands() == [])
        driver.type("<tab><enter>")
        #expect(driver.takeCommands() == [.removeNode(demo.nodes[3], force: true)])
    }

    @Test mutating func `drops a marked object from the dialog when it is removed`() {
        var driver = driver("services")
        driver.type("<space>G<space>r")
        #expect(driver.dialog?.parts.count == 2)
        demo.builder.remove(demo.worker)
        driver.show(demo.builder)
        #expect(driver.dialog?.parts.count == 1)
        #expect(driver.text.contains("worker no longer exists"))
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
        driver.type("<enter>")
        #expect(driver.takeCommands().count == 1)
    }

    @Test
    mutating func `reports removed marks so that an action does not hit another object unnoticed`()
    {
        var driver = driver("services")
        driver.type("<space>")
        demo.builder.remove(demo.worker)
        driver.show(demo.builder)
        #expect(driver.text.contains("1 mark cleared because the rows are no longer listed"))
        driver.type("<esc>")
        demo.builder.remove(demo.web)
        driver.show(demo.builder)
        driver.pass(.seconds(60))
        #expect(!driver.text.contains("cleared because the rows"))
    }

    @Test func `clears marks on rows that a filter hides`() {
        var driver = driver("services")
        driver.type("j<space><space>/worker<enter>")
        #expect(driver.model.table?.marks.isEmpty == true)
        #expect(driver.text.contains("2 marks cleared because the rows are no longer listed"))
    }
}
