import SwarmWorld
import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

struct RolloutChartTests {
    private func updating(to image: String, order: UpdateConfig.Order = .stopFirst) throws
        -> LiveCluster
    {
        var live = try LiveCluster()
        for name in ["shop_web", "shop_db"] {
            try live.create(name, replicas: 6, image: "myapp:v1") {
                $0.labels = [StackLabel.namespace: "shop"]
                $0.update = UpdateConfig(parallelism: 2)
                $0.update?.order = order
            }
        }
        // An update soon after the creation would belong to the same deployment.
        live.skip(.seconds(120))
        try live.update("shop_web") { $0.task.container.image = image }
        return live
    }

    @Test(arguments: [(UpdateConfig.Order.stopFirst, 4), (.startFirst, 6)], [false, true])
    func `the graph shows the lowest number of ready replicas`(
        update: (UpdateConfig.Order, Int),
        isOpenedLate: Bool
    ) throws {
        var live = try updating(to: "myapp:v2", order: update.0)
        live.run(.seconds(90))
        if isOpenedLate { live.attachAgain() }
        live.command("rollout shop_web")
        #expect(live.text.contains("0 old █ 6 new ready"))
        #expect(live.text.contains("lowest: \(update.1) of 6 ready"))
    }

    @Test(arguments: [UpdateConfig.Order.stopFirst, .startFirst])
    func `only start-first shows the old and the new task together`(order: UpdateConfig.Order)
        throws
    {
        var live = try updating(to: "myapp:v2", order: order)
        live.run(.seconds(90))
        live.command("rollout shop_web")
        #expect(live.text.contains("─ old ▂ prepare ▄ start ▆ monitor ━ new ✗ failed"))
        #expect(live.text.contains("═ both") == (order == .startFirst))
        #expect(live.text.contains(#/═[━▆]/#) == (order == .startFirst))
    }

    @Test(arguments: ["shop_web", "shop"])
    func `a failed task's error and last lines appear below its slot`(subject: String) throws {
        var live = try updating(to: "myapp:crash")
        live.run(.seconds(20))
        live.command("rollout \(subject)")
        let (task, stream) = try #require(live.driver.model.logs.rollout?.failure)
        let lines = ["one", "two", "three", "four"].map {
            LogLine(moment: .zero, task: task, node: nil, stream: .stderr, text: $0)
        }
        live.send(.logLines(stream, lines, ended: true))
        #expect(live.text.contains(#/✗ \w+ on node\d: task: non-zero exit \(1\) two three four/#))
    }

    @Test func `the log has only new tasks, and its streams close with the screen`() throws {
        var live = try updating(to: "myapp:v2")
        live.run(.seconds(90))
        live.driver.command("rollout shop")
        var streams: [LogStreamID: String] = [:]
        for case .openLogs(let request, let id) in live.driver.takeAllEffects() {
            guard request.follow, case .task(let task) = request.target else { continue }
            streams[id] = live.store.task(task)?.image
        }
        #expect(Array(streams.values) == Array(repeating: "myapp:v2", count: 6))
        #expect(live.text.contains("1 of 1 finished"))
        live.driver.type("<esc>")
        let effects = live.driver.takeAllEffects()
        #expect(streams.keys.allSatisfy { effects.contains(.closeLogs($0)) })
    }

    @Test(arguments: [UpdateConfig.Order.stopFirst, .startFirst])
    func `no step of a normal update looks like a warning`(order: UpdateConfig.Order) throws {
        var live = try updating(to: "myapp:v2", order: order)
        for _ in 0..<40 {
            live.run(.milliseconds(500))
            let grid = live.driver.grid()
            // The map's legend has an entry in each color.
            let rows = (0..<grid.rows).map(grid.row).filter { !$0.contains { $0.character == "✗" } }
            let marked = rows.dropFirst().joined().filter { [.warn, .bad].contains($0.role) }
            #expect(marked.isEmpty, "\(grid.text)")
            #expect(!live.text.contains(#/ [78]/6 /#))
        }
    }

    @Test func `a task that waits for its old task's port is not a warning`() {
        var builder = ClusterBuilder()
        let (node, web) = (builder.node("node1"), builder.service("web", replicas: 1))
        let old = builder.task(web, slot: 1, on: node)
        var driver = ConsoleDriver(builder)
        builder.change(old) { $0.desiredState = .shutdown }
        let new = builder.task(web, slot: 1, on: nil, .pending, ago: .zero)
        builder.change(new) { $0.status.error = "no suitable node (host-mode port already in use)" }
        driver.show(builder)
        #expect(driver.model.shownEvents.map(\.role) == [.progress])
        #expect(driver.text.contains("web.1 is pending while its old task stops"))
    }

    @Test func `a surge is shown next to the desired count`() {
        var builder = ClusterBuilder()
        let (node, web) = (builder.node("node1"), builder.service("web", replicas: 2))
        for slot in [1, 2, 2] { builder.task(web, slot: slot, on: node) }
        #expect(ConsoleDriver(builder).text.contains("2/2 +1"))
    }

    @Test(arguments: 1...12)
    func `the graph equals the running tasks at every moment of a generated update`(seed: Int)
        throws
    {
        var random = SeededGenerator(seed: UInt64(seed))
        var live = try LiveCluster()
        let replicas = UInt64.random(in: 2...8, using: &random)
        let id = try live.create("web", replicas: replicas, image: "myapp:v1") {
            $0.update = UpdateConfig(parallelism: .random(in: 1...3, using: &random))
            $0.update?.order = Bool.random(using: &random) ? .startFirst : .stopFirst
            $0.update?.failureAction = .rollback
        }
        live.run(.seconds(20))
        try live.update("web") {
            $0.task.container.image = seed % 3 == 0 ? "myapp:v2" : "myapp:crash"
        }
        var samples: [(moment: Moment, ready: Int)] = []
        repeat {
            live.run(.milliseconds(700))
            samples.append(
                (live.world.now, live.store.tasks(of: id).count { $0.state == .running })
            )
        } while try live.service("web").updateStatus?.state.isActive != false && samples.count < 500
        let history = try #require(live.driver.model.rollouts.histories[id])
        let drawn = samples.dropLast().map {
            history.lowest(between: [$0.moment, $0.moment])[0].total
        }
        #expect(drawn == samples.dropLast().map(\.ready))
        #expect(history.latest.total == samples.last?.ready)
    }
}
