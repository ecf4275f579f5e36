import Basics
import Cells
import ClusterSession
import Forecasting
import Localization
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Console
@testable import Reports

struct FireDrillTests {
    /// Runs api, cache and worker on node2, and pins db to node4 and proxy to node5.
    private func weakCluster() throws -> LiveCluster {
        var live = try LiveCluster()
        let others = ["node1", "node3", "node4", "node5"]
        for node in others { try live.set(.pause, of: node) }
        try live.create("api")
        try live.create("cache") {
            $0.task.container.mounts = [Mount(source: "cache", target: "/data")]
        }
        try live.create("worker") { spec in
            spec.task.restart = RestartPolicy(condition: .none)
        }
        live.run(.seconds(10))
        for node in others { try live.set(.active, of: node) }
        try live.create("agent", replicas: nil)
        try live.create("proxy") { $0.task.placement.constraints = ["node.hostname==node5"] }
        try live.create("db") { spec in
            spec.task.placement.constraints = ["node.hostname==node4"]
            spec.task.container.mounts = [Mount(source: "db", target: "/data")]
        }
        live.run(.seconds(30))
        return live
    }

    @Test(arguments: [false, true])
    func `the Nodes view shows the worst result of each loss`(isAttached: Bool) throws {
        var live = try weakCluster()
        if isAttached { live.attachToEngine() }
        live.type("2")
        live.run(.seconds(5))
        let rows = try #require(live.driver.model.table).list.entries
        #expect(
            FireDrillFeature.cells(for: rows, in: live.driver.model)?.map(\.text.string) == [
                "the swarm loses its quorum", "worker is not replaced, and 1 more",
                "✓ recovers",
                "db stays down: no other node matches its constraint",
                "proxy stays down: no other node matches its constraint",
            ]
        )
        live.type("jw")
        #expect(live.text.contains("Weaknesses ✗ worker is not replaced"))
        #expect(live.text.contains("docker service update --restart-condition any worker"))
        #expect(live.text.contains("cache restarts with an empty volume"))
    }

    @Test func `an accepted weakness does not hide another one of the same service`() throws {
        var live = try weakCluster()
        let node = try live.node("node4").id
        func loss() throws -> NodeLoss {
            let request = NodeLoss.request(losing: [node])
            let forecast = Forecaster.forecast(
                request,
                in: live.world,
                at: live.world.now,
                basis: .exact
            )
            return NodeLoss(of: [node], forecast, before: live.store)
        }
        try live.update("db") { $0.labels["skep.accept-weakness"] = "dwon,degraded" }
        let weakness = try #require(try loss().weaknesses.first)
        let fix = try #require(NodeLoss.acceptance(of: weakness, losing: [node], in: live.store))
        #expect(fix.text.english.contains("dwon in the label is not a kind of weakness"))
        #expect(fix.command?.text.contains("=degraded,down") == true)
        try live.update("db") { $0.labels["skep.accept-weakness"] = "down" }
        #expect(try loss().weaknesses.isEmpty && loss().accepted.map(\.service) == ["db"])
        try live.update("db") { $0.task.placement.constraints = [] }
        live.run(.seconds(30))
        #expect(try loss().weaknesses.map(NodeLoss.kind) == ["data"])
    }

    @Test func `a maintenance accepts the outage that its dialog has announced`() throws {
        var live = try weakCluster()
        live.command("maintenance node5")
        var model = live.driver.model
        guard
            case .runSubcommand(let call, _)? = model.accept(try #require(live.driver.dialog)).last
        else {
            Issue.record("the dialog starts no maintenance")
            return
        }
        #expect(call.arguments == ["maintenance", "--stop-in-place=proxy", "node5"])
    }

    @Test func `the column is computed only while visible, and again only after a relevant change`()
        throws
    {
        var live = try weakCluster()
        try live.create("crash", image: "plain:crash")
        live.run(.seconds(60))
        #expect(live.forecastCount == 0)
        live.type("2")
        live.run(.seconds(60))
        #expect(live.forecastCount == 5)
        try live.update("proxy") { $0.task.placement.constraints = [] }
        live.run(.seconds(90))
        #expect(live.forecastCount == 10)
        #expect(!live.text.contains("proxy stays down"))
    }

    @Test(arguments: ["drain node5", "maintenance node5"])
    func `a dialog names a service without a volume that will be down`(line: String) throws {
        var live = try weakCluster()
        live.command(line)
        #expect(live.text.contains("proxy can run only on node5"))
    }

    @Test func `the table of a drain disappears with its button`() throws {
        var live = try weakCluster()
        live.preview("drain node4")
        #expect(live.text.contains("waits for node4"))
        live.type("<tab><tab><tab><tab>")
        #expect(live.text.contains("db is down while skep copies its data to another node."))
        #expect(!live.text.contains("waits for node4"))
    }
}
