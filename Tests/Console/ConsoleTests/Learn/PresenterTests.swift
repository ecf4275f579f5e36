import Cells
import ClusterSession
import SwarmModel
import Testing

@testable import Console

struct PresenterTests {
    @Test func `shows keys and a caption on a small screen, but no typed text`() throws {
        var driver = ConsoleDriver(size: Size(columns: 60, rows: 16))
        driver.command(#"caption Watch "web""#)
        driver.type("jjj")
        try Golden.check(driver.grid(), "presenter")
        #expect(driver.text.contains(#"Watch "web""#) && driver.text.contains("j ×3  Down"))
        driver.pass(.seconds(5))
        driver.type(":unlock<esc>")
        #expect(driver.model.presenter.presses.map(\.key) == [.character(":"), .escape])
    }

    @Test func `shows an entered command, without its credentials`() {
        var driver = ConsoleDriver(size: Size(columns: 80, rows: 24))
        driver.command("presenter")
        driver.command("nodes")
        #expect(driver.model.presenter.presentation(at: driver.model.size).action == ":nodes")
        driver.command("unlock SWMKEY-1-abc")
        #expect(driver.model.presenter.presentation(at: driver.model.size).action == ":unlock …")
    }

    @Test func `a replay follows the recorded screens until the viewer opens another`() {
        let demo = DemoCluster()
        var driver = ConsoleDriver(demo.builder)
        func show(_ view: String) -> ScreenKind {
            var snapshot = demo.snapshot
            snapshot.replay = ReplayStatus(
                name: "r",
                startedAt: ClusterBuilder.epoch,
                length: .seconds(9),
                view: view
            )
            driver.send(.snapshot(snapshot))
            return driver.model.surface
        }
        #expect(show("services/shop_web/rollout") == .rollout)
        #expect(show("nodes/node3") == .nodes && driver.model.selection == .node(demo.nodes[2]))
        #expect(show("services/gone") == .nodes)
        driver.command("stacks")
        #expect(show("dashboard") == .stacks)
        driver.command("follow")
        #expect(driver.model.surface == .dashboardServices)
        driver.type(".")
        #expect(driver.takeEffects().contains(.seek(.by(.seconds(10)))))
    }
}
