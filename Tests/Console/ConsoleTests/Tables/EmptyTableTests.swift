import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console

struct EmptyTableTests {
    private func driver(_ command: String, _ builder: ClusterBuilder) -> ConsoleDriver {
        var driver = ConsoleDriver(builder)
        driver.command(command)
        return driver
    }

    @Test(arguments: [
        ("services", ":deploy FILE NAME"), ("secrets", ":create secret"),
        ("images", "deploy a stack with :deploy"), ("volumes", "created when a service mounts it"),
        ("tasks", "deploy a stack with :deploy"),
    ])
    func `an empty table suggests a next step`(command: String, text: String) {
        var builder = ClusterBuilder()
        builder.node("n1", role: .manager, leader: true)
        #expect(driver(command, builder).text.contains(text))
    }

    @Test
    func `does not suggest simulated nodes on a live cluster or call a locked one empty`() {
        var builder = ClusterBuilder()
        builder.source = .live(context: "prod")
        var live = driver("nodes", builder)
        #expect(live.text.contains("no nodes"))
        #expect(!live.text.contains("simulated one"))
        var snapshot = builder.snapshot
        snapshot.lostContact = LostContact(since: builder.wall, reason: "locked")
        live.send(.snapshot(snapshot))
        #expect(live.text.contains("no data from the cluster yet"))
        #expect(!live.text.contains("QUORUM"))
    }

    @Test func `a table emptied by a filter explains how to clear it`() {
        var driver = driver("services", DemoCluster().builder)
        driver.type("/no such thing<enter>")
        #expect(driver.text.contains("press esc to clear the filter"))
    }

    @Test func `an empty problem list notes that finished tasks are hidden`() throws {
        var demo = DemoCluster()
        let restarting = try #require(demo.builder.store.tasks(of: demo.worker, in: .slot(4)).last)
        demo.builder.change(restarting.id) { $0.status.state = .running }
        var driver = ConsoleDriver(demo.builder)
        driver.pass(.seconds(3_600))
        driver.command("tasks")
        driver.type("^z")
        #expect(driver.text.contains("no active tasks have problems; t shows finished tasks"))
        driver.type("t")
        #expect(driver.model.table?.count == 2, "\(driver.text)")
    }

    @Test func `does not report lost quorum for a machine that is not in a swarm`() {
        var driver = ConsoleDriver(ClusterBuilder())
        driver.command("services")
        #expect(driver.text.contains("not in a swarm yet"))
        #expect(driver.text.contains("create one with :docker swarm init"))
        #expect(!driver.text.contains("NO QUORUM"))
        driver.command("scale web 3")
        #expect(driver.text.contains("no swarm yet"))
    }

    @Test func `an empty problem list names the configured key that shows all rows`() {
        var settings = ConsoleSettings()
        settings.keymap = Keymap(overrides: ["faulty": [.character("T")]])
        var builder = ClusterBuilder()
        builder.node("n1", role: .manager, leader: true)
        var driver = ConsoleDriver(builder, settings: settings)
        driver.command("nodes")
        driver.type("T")
        #expect(driver.text.contains("no problems found; T shows all rows, F12 checks"))
    }
}
