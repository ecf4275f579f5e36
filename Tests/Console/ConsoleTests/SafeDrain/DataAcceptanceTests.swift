import Reports
import Cells
import Basics
import ClusterSession
import SwarmModel
import Testing

@testable import Console

/// Tests that a dialog leaves data behind only after an explicit choice.
struct DataAcceptanceTests {
    private func driver() -> ConsoleDriver {
        var builder = ClusterBuilder()
        builder.node("node1", role: .manager, leader: true)
        let home = builder.node("node2")
        let database = builder.service("db") { spec in
            spec.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        builder.task(database, slot: 1, on: home)
        return ConsoleDriver(builder)
    }

    @Test(arguments: ["safe-drain node2", "drain node2"])
    func `enter alone does not start a drain that leaves a volume behind`(line: String) {
        var driver = driver()
        driver.command(line)
        #expect(driver.text.contains("anyway ]"))
        driver.type("<enter>")
        #expect(driver.takeProcedures().isEmpty)
        driver.type("<tab><enter>")
        #expect(driver.takeProcedures().count == 1)
    }

    @Test func `a second enter presses the highlighted Cancel`() {
        var driver = driver()
        driver.command("drain node2")
        driver.type("<enter>")
        #expect(driver.text.contains("Enter or Esc: cancel"))
        driver.type("<enter>")
        #expect(driver.dialog == nil && driver.takeProcedures().isEmpty)
    }

    @Test func `the dialog reports each risk of the subcommand once`() throws {
        var live = try LiveCluster(workers: 1)
        try live.create("files", replicas: 4) {
            var mount = Mount(source: "share", target: "/data")
            mount.volumeDriver = DriverSpec(options: ["type": "nfs", "device": ":/srv"])
            $0.task.container.mounts = [mount]
        }
        try live.create("db", replicas: 2) {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        live.run(.seconds(20))
        live.command("safe-drain node1")
        live.run(.seconds(1))
        let dialog = try #require(live.driver.dialog)
        let lines = DialogText(dialog, in: live.driver.model, width: 200).lines(rows: 30).map(
            \.text.string
        )
        for risk in [
            "db: volume data stays", "files: each task stops before its replacement starts",
            "the swarm loses its quorum without manager node1: 0 of 1 managers would remain",
        ] {
            #expect(lines.count { $0.contains(risk) } == 1, "\(risk) in \(lines)")
        }
    }
}
