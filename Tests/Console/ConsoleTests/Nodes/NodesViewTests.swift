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

/// Tests the list of nodes and the header during an outage.
struct NodesViewTests {
    @Test func `a dead manager comes first, and the header reports it once`() throws {
        var live = try LiveCluster(managers: 3, workers: 2, size: Size(columns: 80, rows: 24))
        try live.create("db") { $0.task.placement.constraints = ["node.hostname==node3"] }
        live.run(.seconds(10))
        try live.lose("node3")
        live.type("2")
        #expect(live.driver.model.situation.node?.displayName == "node3")
        #expect(live.text.contains("Tasks db.1 ? lost"))
        let grid = live.driver.grid()
        let alarms = (0...1).flatMap { grid.row($0) }.filter { [.bad, .warn].contains($0.role) }
        #expect(String(alarms.compactMap(\.character)) == "✗ 3 problems  node3 down")
    }

    @Test func `the header names the problem next to an operation at 80 columns`() throws {
        var live = try LiveCluster(managers: 3, workers: 2, size: Size(columns: 80, rows: 24))
        try live.create("web", replicas: 12)
        live.run(.seconds(30))
        try live.request(.image("plain:2", try CanaryPlan(steps: "1", bake: nil)), of: "web")
        try live.lose("node3")
        let header = live.driver.text.split(separator: "\n")[1]
        #expect(header.contains("node3 down") && header.contains(":operations 1"), "\(header)")
    }

    @Test(arguments: [false, true])
    func `the node with the data of a crashing or stopped database does not recover`(
        isStopped: Bool
    ) throws {
        var live = try LiveCluster(managers: 3, workers: 2)
        try live.create("db") { spec in
            spec.task.placement.constraints = ["node.hostname==node4"]
            spec.task.container.mounts = [Mount(kind: .volume, source: "data", target: "/data")]
        }
        live.run(.seconds(30))
        try live.update("db") { spec in
            if isStopped {
                spec.mode = .replicated(replicas: 0)
            } else {
                spec.task.container.image = "plain:crash"
            }
        }
        live.run(.seconds(90))
        live.type("2jjj")
        live.run(.seconds(5))
        #expect(live.text.contains("If lost db stays down"))
        #expect(live.text.ranges(of: "✓ recovers").count == 4)
        #expect(live.text.contains("db stays down: no other node matches its constraint node5"))
        let grid = live.driver.grid()
        #expect((5...9).flatMap { grid.row($0) }.allSatisfy { $0.role != .bad })
    }
}
