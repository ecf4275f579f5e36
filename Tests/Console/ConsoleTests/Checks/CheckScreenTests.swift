import Basics
import Cells
import SwarmModel
import Testing

@testable import Console

/// Tests the checks page and the keys that open it.
struct CheckScreenTests {
    private func problem() -> DemoCluster {
        var demo = DemoCluster()
        demo.builder.change(demo.nodes[4]) { $0.status.state = .down }
        demo.builder.change(demo.worker) { $0.spec.task.container.image = "acme/worker" }
        return demo
    }

    @Test func `the problems key filters rows in tables and opens the checks elsewhere`() {
        var driver = ConsoleDriver(problem().builder)
        driver.command("services")
        driver.type("^z")
        #expect(driver.model.surface == .services)
        driver.type("<f12>")
        #expect(driver.model.surface == .checks)
        #expect(driver.text.contains("Images with a mutable tag"))
        #expect(driver.text.contains("Fix"))
        driver.type("<esc>")
        driver.command("messages")
        driver.type("^z")
        #expect(driver.model.surface == .checks)
    }

    @Test
    func `drops a solved problem at once, and reruns the checks two seconds after other changes`() {
        var demo = problem()
        var driver = ConsoleDriver(demo.builder)
        driver.command("checks")
        #expect(driver.text.contains("node5: down"))
        #expect(driver.model.nextCheck == nil)
        demo.builder.change(demo.nodes[4]) { $0.status.state = .ready }
        demo.builder.pass(.seconds(1))
        driver.show(demo.builder)
        #expect(!driver.text.contains("node5: down"))
        demo.builder.change(demo.nodes[4]) { $0.spec.labels["rack"] = "a" }
        demo.builder.pass(.seconds(1))
        driver.show(demo.builder)
        #expect(driver.model.nextCheck != nil)
        driver.pass(.seconds(1))
        #expect(driver.model.nextCheck == nil)
    }

    @Test func `renders the checks page`() throws {
        for (columns, rows) in Golden.sizes {
            var driver = ConsoleDriver(
                problem().builder,
                size: Size(columns: columns, rows: rows)
            )
            driver.command("checks")
            try Golden.check(driver.grid(), "checks")
        }
    }
}
