import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests that the list of replicas shows what is failing.
struct ReplicasViewTests {
    private func cluster(_ change: (inout ServiceSpec) -> Void) throws -> LiveCluster {
        var live = try LiveCluster(size: Size(columns: 80, rows: 24))
        try live.create("app", replicas: 30)
        try live.create("web", change)
        live.run(.seconds(40))
        live.command("replicas")
        return live
    }

    @Test func `a crash loop stays first, with its failures and its error`() throws {
        var live = try cluster { $0.task.container.image = "plain:crash" }
        for _ in 1...20 {
            live.run(.seconds(1))
            #expect(
                live.text.contains(#/▌web\.1 ✗ restarting [45] in \d+s .*exit code 1 .*app\.1 /#)
            )
        }
    }

    @Test(arguments: ["^z", "/restarting<enter>", "/exit code<enter>"])
    func `a filter finds a crash loop`(keys: String) throws {
        var live = try cluster { $0.task.container.image = "plain:crash" }
        live.type(keys)
        #expect(live.text.contains("replicas [1 of 31]"))
    }

    @Test func `a replica that is not restarted is listed until it is replaced`() throws {
        var live = try cluster { spec in
            spec.task.container.image = "plain:crash"
            spec.task.restart = RestartPolicy(condition: .none)
        }
        #expect(live.text.contains("▌web.1 ✗ failed 1 in"))
        try live.update("web") { $0.task.container.image = "plain:1.0" }
        live.run(.seconds(40))
        #expect(live.text.contains("replicas [31] · 1 finished hidden"))
        #expect(!live.text.contains("✗"))
    }

    @Test func `a task on a dead node is lost, except in JSON`() throws {
        var live = try cluster { $0.task.placement.constraints = ["node.hostname==node4"] }
        try live.lose("node4")
        live.type("g")
        #expect(live.text.contains(#/▌web\.1 ✗ pending .*node4 is down .*web\.1 \? lost/#))
        #expect(!live.text.contains("stopping"))
        let model = live.driver.model
        let table = try PrintedTable(
            "tasks",
            of: "web",
            in: try #require(model.cluster).snapshot,
            at: model.now
        )
        #expect(
            table.rows.map { $0.fields.first { $0.key == "State" }?.value } == [
                "pending", "stopping",
            ]
        )
    }

    @Test func `the selected row of a healthy task has one style`() throws {
        let grid = try cluster { _ in }.driver.grid()
        #expect(Set(grid.row(5).dropLast().map(\.role)) == [.cursor])
    }
}
