import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests that a dialog leaves data behind only after an explicit choice.
struct DataAcceptanceTests {
    private func driver(isReadOnly: Bool) -> ConsoleDriver {
        var builder = ClusterBuilder()
        builder.node("node1", role: .manager, leader: true)
        let home = builder.node("node2")
        let database = builder.service("db") { spec in
            var mount = Mount(source: "data", target: "/data")
            mount.readOnly = isReadOnly
            spec.task.container.mounts = [mount]
        }
        builder.task(database, slot: 1, on: home)
        return ConsoleDriver(builder)
    }

    @Test(arguments: [false, true])
    func `enter alone does not start a safe drain that leaves a volume behind`(isReadOnly: Bool) {
        var driver = driver(isReadOnly: isReadOnly)
        driver.command("safe-drain node2")
        #expect(driver.text.contains("anyway ]"))
        driver.type("<enter>")
        #expect(driver.takeCommands() == [])
        driver.type("<tab><enter>")
        #expect(driver.takeCommands().count == 1)
    }
}
