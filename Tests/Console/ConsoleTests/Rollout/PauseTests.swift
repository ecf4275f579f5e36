import Basics
import Cells
import ClusterSession
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct PauseTests {
    /// An update whose failure action is rollback, paused with the `p` key.
    private func paused() throws -> (DemoCluster, ConsoleDriver) {
        var demo = DemoCluster()
        demo.beginUpdate()
        var driver = ConsoleDriver(demo.builder)
        driver.command("rollout shop_web")
        driver.type("p")
        #expect(driver.text.contains("Swarm's automatic rollback is off"))
        driver.type("<enter>")
        for case .updateService(let id, _, let spec) in driver.takeCommands() {
            demo.builder.change(id) { ($0.previousSpec, $0.spec) = ($0.spec, spec) }
        }
        driver.show(demo.builder)
        return (demo, driver)
    }

    @Test(arguments: [
        "deck", "services", "rollout shop_web", "describe service shop_web", "checks",
    ])
    func `every screen shows a paused update`(screen: String) throws {
        var driver = ConsoleDriver(try paused().0.builder)
        driver.command(screen)
        #expect(driver.text.contains("PAUSED"))
    }

    @Test(arguments: [false, true])
    func `a writable console rolls back a paused update that fails`(isReadOnly: Bool) throws {
        var demo = try paused().0
        var driver = ConsoleDriver(demo.builder, settings: ConsoleSettings(readOnly: isReadOnly))
        #expect(driver.takeCommands() == [])
        demo.pauseUpdate()
        demo.builder.pass(.seconds(6))
        driver.show(demo.builder)
        driver.pass(.seconds(1))
        let images = driver.takeCommands().map { command in
            if case .updateService(_, _, let spec) = command {
                spec.task.container.image
            } else {
                ""
            }
        }
        #expect(images == (isReadOnly ? [] : ["shop/web:4"]))
    }

    @Test func `the pause action does not override a key that the user has bound`() {
        let keymap = Keymap(overrides: ["service.logs": [.character("p")]])
        #expect(keymap.conflicts.isEmpty)
        #expect(keymap.action(for: .character("p"), on: .rollout)?.id == "service.logs")
    }
}
