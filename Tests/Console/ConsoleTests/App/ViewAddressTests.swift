import Cells
import SwarmModel
import Testing

@testable import Console

struct ViewAddressTests {
    let demo = DemoCluster()

    @Test(arguments: [
        "dashboard", "services/shop_web", "services/shop_web/tasks",
        "services/shop_web/logs", "services/shop_web/rollout", "services/shop_web/describe",
        "services/shop_web/json", "services/shop_web/why", "nodes/node2", "nodes/node2/tasks",
        "nodes/node2/logs", "managers/node1", "tasks/shop_web.1", "tasks/shop_web.1/logs",
        "tasks?failed", "services/shop_web/tasks?-r run|fail", "stacks/shop/services", "swarm",
        "events", "history",
    ])
    func `reopens a view from its address`(text: String) {
        var driver = ConsoleDriver(demo.builder)
        driver.command("at \(text)")
        #expect(driver.model.address?.text == text, "\(driver.text)")
        // The result does not depend on the previously open view.
        let settings = ConsoleSettings(startScreen: "at \(text)")
        let other = ConsoleDriver(demo.builder, settings: settings)
        #expect(other.model.surface == driver.model.surface)
        #expect(other.model.selection == driver.model.selection)
    }

    @Test func `accepts deck as an alias for the dashboard`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("nodes")
        driver.command("goto deck")
        #expect(driver.model.address?.text == "dashboard")
    }

    @Test func `an address selects a row or filters the list`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("at services/shop_web")
        #expect(driver.model.selection == .service(demo.web))
        driver.command("at services?web")
        #expect(driver.model.table?.count == 1)
    }

    @Test(arguments: [
        ("at servces", "unknown view servces"), ("at services/nope", "service nope not found"),
        ("at nodes/node1/rollout", "nodes have no rollout view"),
        ("at things/web", "unknown kind things; use one of"),
    ])
    func `explains why an address is invalid`(line: String, message: String) {
        var driver = ConsoleDriver(demo.builder)
        driver.command(line)
        #expect(driver.text.contains(message))
    }

    @Test func `the where command copies the address of the view`() {
        var driver = ConsoleDriver(demo.builder)
        driver.command("at services/shop_web/logs")
        _ = driver.takeEffects()
        driver.command("where")
        #expect(driver.takeEffects().contains(.copy("services/shop_web/logs")))
        #expect(driver.text.contains("services/shop_web/logs"))
    }

    @Test func `preserves slashes in image names`() {
        let address = ViewAddress("images/registry.example/team/web:1/services")
        #expect(address.subject == .init(name: "registry.example/team/web:1", part: .services))
        #expect(address.text == "images/registry.example/team/web:1/services")
        #expect(ViewAddress("images/team/web:1").subject == .init(name: "team/web:1"))
    }
}
