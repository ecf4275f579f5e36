import Basics
import Cells
import ClusterSession
import SwarmModel
import SwarmStore
import Testing
@testable import Console
@testable import Operations
@testable import Reports

struct FindingsOnScreenTests {
    private var live: LiveCluster

    init() throws {
        live = try LiveCluster(size: Size(columns: 80, rows: 24))
    }

    @Test mutating func `the dashboard shows a failing service whose row is out of view`() throws {
        for number in 1...20 { try live.create("app\(number)") }
        live.run(.seconds(30))
        #expect(!live.text.contains("problem"))
        try live.create("zebra") { $0.task.placement.constraints = ["node.hostname==none"] }
        live.run(.seconds(5))
        #expect(
            live.text.contains("✗ 1 problem F12")
                && live.text.contains("✗ zebra: 0/1 running, down")
        )
    }

    @Test mutating func `a move that is interrupted becomes an error without any new snapshot`()
        throws
    {
        try live.create("db") {
            $0.task.container.mounts = [Mount(source: "data", target: "/data")]
        }
        live.run(.seconds(20))
        var marker = ServiceMarker(.volume, node: try live.node("node1").id)
        marker.stoppedReplicas = 1
        marker.destination = try live.node("node2").id
        marker.owner = "process"
        marker.startedBy = OperationOwner(author: "ops@laptop", startedAt: ClusterBuilder.epoch)
        try live.update("db") {
            $0 = marker.applied(to: $0) { _ in }
            $0.mode = .replicated(replicas: 0)
        }
        live.run(.seconds(15))
        #expect(live.text.contains("volume move") && !live.text.contains("problem F12"))
        #expect(
            live.driver.model.events.events.map(\.message).contains(
                "db: a volume move has stopped it, to copy its data from node1 to node2"
            )
        )
        live.driver.pass(.seconds(120))
        #expect(live.text.contains("✗ move interrupted") && live.text.contains("✗ 1 problem"))
        live.type("w")
        #expect(live.text.contains("(operation volume-move/db by ops@laptop)"))
    }

    @Test mutating func `why opens with the status of a healthy service that cannot grow`() throws {
        try live.create("db") {
            $0.task.placement.constraints = ["node.hostname==node2"]
            $0.task.placement.maxReplicas = 1
        }
        live.run(.seconds(20))
        live.command("why db")
        #expect(live.text.contains("✓ db: 1/1, running It has no published port and no network"))
        #expect(live.text.contains("One more replica would not fit"))
    }

    @Test mutating func `a finished rollout shows the task that runs now`() throws {
        let id = try live.create("web")
        live.run(.seconds(20))
        try live.update("web") { $0.task.container.image = "plain:2.0" }
        live.run(.seconds(60))
        let home = try #require(
            live.store.tasks(of: id).last?.nodeID.flatMap { live.store.node($0) }
        )
        try live.set(.drain, of: home.displayName)
        live.run(.seconds(60))
        live.command("rollout web")
        let task = try #require(live.store.tasks(of: id).first { $0.state == .running })
        #expect(live.driver.grid(120, 40).text.contains("\(task.id.short.prefix(5)) ●"))
    }

    @Test mutating func `a report names the images and hides a password in the arguments`() throws {
        let id = try live.create("cache")
        live.run(.seconds(20))
        try live.update("cache") {
            $0.task.container.image = "plain:2.15.0"
            $0.task.container.environment = ["RELEASE=2.15.0"]
            $0.task.container.args = ["--requirepass", "opensesame"]
        }
        live.run(.seconds(60))
        let request = IncidentReport.Request(
            about: .service(id),
            events: live.driver.model.events.events
        )
        let report = IncidentReport(request, in: try #require(live.driver.model.cluster)).markdown
        #expect(report.contains("plain:2.15.0") && !report.contains("opensesame"))
        #expect(CredentialMask.values(in: try live.service("cache").spec.task) == ["opensesame"])
    }
}
