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

/// Tests that a forecast reports only what its action causes, on an exact copy and as an estimate.
struct ForecastBlameTests {
    private func crashing(isAttached: Bool, for seconds: Int = 60) throws -> LiveCluster {
        var live = try LiveCluster(managers: 3, workers: 2)
        try live.create("web", replicas: 5)
        try live.create("worker", replicas: 2) { $0.update = UpdateConfig(parallelism: 0) }
        live.run(.seconds(30))
        try live.update("worker") { $0.task.container.image = "plain:crash" }
        live.run(.seconds(seconds))
        if isAttached { live.attachToEngine() }
        return live
    }

    private func blamed(in live: LiveCluster) throws -> [String] {
        try #require(live.driver.model.shownForecast).entry.warnings.filter { $0.service != nil }
            .map(\.message)
    }

    @Test(arguments: [false, true], 60...67)
    func `no point of a crash loop is blamed on a node's change`(isAttached: Bool, seconds: Int)
        throws
    {
        var live = try crashing(isAttached: isAttached, for: seconds)
        for line in ["promote node5", "demote node2"]
            + (1...5).flatMap({ ["drain node\($0)", "fault kill node\($0)"] })
        {
            live.preview(line)
            #expect(try blamed(in: live) == [], "\(line)")
            #expect(live.text.contains("Already failing: worker"), "\(line)")
            live.type("<esc>")
        }
    }

    @Test(arguments: [false, true], 60...67)
    func `a rollback brings a crashing service back`(isAttached: Bool, seconds: Int) throws {
        var live = try crashing(isAttached: isAttached, for: seconds)
        live.command("rollback worker")
        #expect(live.text.contains("✓ worker will come back."))
        #expect(!live.text.contains("No downtime"))
    }

    @Test(arguments: [false, true])
    func `a running update is not the result of a promotion`(isAttached: Bool) throws {
        var live = try LiveCluster(managers: 2)
        try live.create("web", replicas: 6) { $0.update = UpdateConfig(delay: .seconds(10)) }
        live.run(.seconds(30))
        try live.update("web") { $0.task.container.image = "plain:2.0" }
        live.run(.seconds(5))
        if isAttached { live.attachToEngine() }
        live.command("promote node5")
        #expect(live.text.contains("✓ No tasks are affected."))
    }

    @Test func `more replicas of a crashing service still get a warning`() throws {
        var live = try crashing(isAttached: false)
        live.command("scale worker 4")
        #expect(try blamed(in: live).contains { $0.contains("will fail") })
    }

    @Test func `a node's failure is not a change that succeeds`() throws {
        var live = try crashing(isAttached: false)
        live.command("whatif node5 fails")
        #expect(live.text.contains("✓ The swarm recovers; fewer replicas of web"))
    }
}
