import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests that lists put the user's objects first, and name operations as the user does.
struct ObjectListTests {
    @Test func `the user's configs come before skep's records`() throws {
        var live = try LiveCluster()
        try live.perform(
            .createConfig(
                ConfigSpec(name: "a_deploy.1", labels: [StackEntry.label: "1"], data: [1])
            )
        )
        try live.perform(.createConfig(ConfigSpec(name: "site", data: [1])))
        live.command("configs")
        #expect(live.text.contains("▌site"))
    }

    @Test func `named volumes come before anonymous ones`() {
        var builder = ClusterBuilder()
        let node = builder.node("node1", role: .manager, leader: true)
        builder.volume(String(repeating: "0a", count: 32), on: node)
        builder.volume("data", on: node)
        var driver = ConsoleDriver(builder)
        driver.command("volumes")
        #expect(driver.text.contains("▌data"))
    }

    @Test func `a backup is called a backup, and its released name still works`() throws {
        var live = try #require(FindingCase.all.first { $0.variant == "killed backup" }).cluster()
        live.command("events")
        #expect(live.text.contains("the backup of data has stopped it"))
        live.command("operations")
        #expect(live.text.contains("volume-backup/db interrupted"))
        live.command("operations cancel volume-move/db")
        #expect(live.driver.dialog?.contents.title == "Cancel volume-backup/db")
    }
}
