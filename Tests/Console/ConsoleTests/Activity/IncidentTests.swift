import Operations
import Basics
import Cells
import ClusterSession
import NodeCalls
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Tests a console that attaches after Swarm has rolled back a release.
struct IncidentTests {
    private var live: LiveCluster

    init() throws {
        live = try LiveCluster(size: Size(columns: 80, rows: 24))
        try live.create("web", replicas: 3, image: "myapp:v1") {
            $0.task.container.environment = ["TOKEN=first-secret"]
            $0.update = UpdateConfig(parallelism: 1)
            $0.update?.failureAction = .rollback
        }
        live.run(.seconds(20))
        try live.update("web") {
            $0.task.container.image = "myapp:crash"
            $0.task.container.environment = ["TOKEN=second-secret"]
        }
        live.run(.seconds(120))
        live.attachToEngine()
    }

    private func pastEvents() throws -> [ClusterEvent] {
        PastEvents(try #require(live.driver.model.cluster), since: .zero, []).events
    }

    @Test mutating func `the events start with the history, and group similar tasks`() throws {
        live.send(.pastEvents(try pastEvents()))
        live.command("events")
        #expect(live.text.contains("web: release 2: image myapp:v1 → myapp:crash"))
        #expect(live.text.contains("web: rolled back after a failure"))
        #expect(live.text.contains("web: 3 tasks are running"))
    }

    @Test(arguments: ["why web", "rollout web"])
    mutating func `the page starts with the failed release`(command: String) {
        live.command(command)
        let top = live.driver.text.split(separator: "\n").prefix(8).joined()
        #expect(top.contains(#/myapp:crash|crash → v1/#) && top.contains("✗"))
    }

    @Test mutating func `the release list previews a rollback in three keys`() {
        live.type("H")
        #expect(live.text.contains(#/2 .* myapp:crash failed/#))
        live.type("<down><enter>")
        #expect(live.driver.dialog != nil && live.text.contains("crash"))
    }

    @Test func `a report has the cause and the logs, but no environment value`() throws {
        var report = IncidentReport(
            .init(about: .service(try live.service("web").id), events: try pastEvents()),
            in: try #require(live.driver.model.cluster)
        )
        report.postMortems[try #require(report.failedTasks.first)] = PostMortem(
            container: .failure(EngineError(status: 404, message: "gone")),
            log: .success(["cannot log in with second-secret"])
        )
        #expect(report.markdown.contains("cannot log in with ****"))
        #expect(report.markdown.contains("myapp:crash") && report.markdown.contains("TOKEN"))
        #expect(!report.markdown.contains("-secret"))
    }
}
