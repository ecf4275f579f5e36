import Basics
import Cells
import SwarmModel
import Testing

@testable import Console

struct DialogSummaryTests {
    /// Returns a cluster whose services all run on node2.
    private func cluster(services: Int, replicas: UInt64) throws -> LiveCluster {
        var live = try LiveCluster(workers: 1, size: Size(columns: 80, rows: 24))
        live.driver.model.showsDialogDetails = false
        try live.set(.drain, of: "node1")
        for number in 1...services { try live.create("web\(number)", replicas: replicas) }
        live.run(.seconds(20))
        try live.set(.active, of: "node1")
        live.run(.seconds(1))
        return live
    }

    @Test func `a drain that causes downtime focuses the safe drain and says why`() throws {
        var live = try cluster(services: 1, replicas: 1)
        live.command("drain node2")
        live.run(.seconds(1))
        #expect(live.text.contains("Safe drain is selected, because Drain causes downtime (web1)."))
        #expect(live.text.contains("Enter: safe drain"))
        live.type("<left>")
        #expect(live.text.contains("▲ This change causes downtime. ▲ web1 will be down"))
        #expect(live.text.contains("web1 1 0 1 1 moved to node1"))
    }

    @Test(arguments: [(1, false), (0, true)])
    func `an Enter before the forecast waits for it`(replicas: UInt64, isDrained: Bool) throws {
        var live = try cluster(services: 1, replicas: replicas)
        live.driver.command("drain node2")
        live.type("<enter>")
        live.run(.seconds(2))
        #expect(try live.node("node2").spec.availability == (isDrained ? .drain : .active))
        #expect(live.driver.dialog?.focus == (isDrained ? nil : .alternative))
    }

    @Test(arguments: [1, 8, 30])
    func `a summary fits below the header without scrolling`(services: Int) throws {
        var live = try cluster(services: services, replicas: 1)
        live.command("drain node2")
        live.type("<left>")
        let dialog = try #require(live.driver.dialog)
        let layout = Painter(model: live.driver.model, size: live.driver.model.size).layout(
            of: dialog
        )
        #expect(layout.lastTop == 0 && layout.frame.row >= 2)
        #expect(live.text.contains("SERVICE NOW LOWEST AFTER"))
    }

    @Test func `the docker command is one key away`() {
        var driver = ConsoleDriver()
        driver.model.showsDialogDetails = false
        driver.command("scale shop_web 8")
        #expect(!driver.text.contains("$ docker"))
        driver.type("^o")
        #expect(driver.text.contains("$ docker service scale shop_web=8"))
    }

    @Test(arguments: [("s8", "8"), ("s<end>8", "38"), ("i<backspace>2", "shop/api:2.2")])
    func `typing replaces a prefilled value, and editing keeps it`(keys: String, text: String) {
        var driver = ConsoleDriver()
        driver.type(keys)
        #expect(driver.dialog?.field.text == text)
    }
}
