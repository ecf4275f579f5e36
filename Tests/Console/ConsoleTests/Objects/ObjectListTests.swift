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

    @Test func `the list and the dialog of a record say what skep keeps in it`() throws {
        var live = try LiveCluster()
        let record = ConfigSpec(name: "a_deploy.1", labels: [StackEntry.label: "1"], data: [1])
        try live.perform(.createConfig(record))
        live.command("configs")
        #expect(live.text.contains("skep record: a deployment"))
        live.command("rm config a_deploy.1")
        #expect(
            live.text.contains("one of skep's own records") && !live.text.contains("No service")
        )
    }

    @Test(arguments: ["secret", "config", "network"])
    func `the list and the dialog name the rollback that needs an object`(kind: String) {
        var builder = ClusterBuilder()
        builder.node("node1", role: .manager, leader: true)
        let secret = builder.secret("old")
        let config = builder.config("old", "text")
        let network = builder.network("old")
        let web = builder.service("web") {
            let file = FileTarget(name: "a")
            $0.task.container.secrets = [SecretReference(id: secret, name: "old", file: file)]
            $0.task.container.configs = [ConfigReference(id: config, name: "old", file: file)]
            $0.task.networks = [NetworkAttachmentSpec(target: network)]
        }
        builder.update(web) { $0.task = TaskSpec(container: ContainerSpec(image: "web:2")) }
        var driver = ConsoleDriver(builder)
        driver.command(kind + "s")
        #expect(driver.text.contains("for a rollback of web"))
        driver.command("rm \(kind) old")
        #expect(driver.text.contains("the next rollback of web needs it"))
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
        let call = try #require(live.driver.model.shownSubcommand).run.call
        #expect(call.title == "Cancel volume-backup/db" && call.needsConfirmation)
    }
}
