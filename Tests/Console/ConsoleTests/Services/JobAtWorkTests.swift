import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore
import Testing

@testable import Console
@testable import Reports

/// Job tasks have the desired state complete, not running.
///
/// No screen may treat them as shutting down.
struct JobAtWorkTests {
    private static let modes: [ServiceMode] = [
        .globalJob, .replicatedJob(maxConcurrent: 5, totalCompletions: 5),
    ]

    /// Creates a job with one day-long task per node.
    private func job(_ mode: ServiceMode, constraints: [String] = []) throws -> LiveCluster {
        var live = try LiveCluster()
        try live.create("job", image: "alpine") {
            $0.mode = mode
            $0.task.container.command = ["sleep", "1d"]
            $0.task.placement.constraints = constraints
        }
        live.run(.seconds(10))
        return live
    }

    @Test(arguments: modes, [false, true])
    func `shows job tasks as running and counts them as desired`(
        mode: ServiceMode,
        isAttached: Bool
    ) throws {
        var live = try job(mode)
        if isAttached { live.attachToEngine() }
        live.command("tasks job")
        #expect(live.text.ranges(of: "● running").count == 5)
        #expect(!live.text.contains("\\_"))
        #expect(live.text.contains("tasks 5/5 running"))
        #expect(live.findings.allSatisfy { $0.kind != .replicas })
    }

    @Test(arguments: modes) func `JOB-2 the drain dialog says that job tasks are not moved`(
        mode: ServiceMode
    ) throws {
        var live = try job(mode)
        for line in ["drain node3", "safe-drain node3"] {
            live.preview(line)
            #expect(live.text.contains("job tasks do not move"))
            let warnings = live.driver.model.shownForecast?.entry.warnings.map(\.message) ?? []
            #expect(
                warnings.joined().contains("when the job finishes on another node")
                    == (mode == .globalJob)
            )
            live.type("<esc>")
        }
        try live.set(.drain, of: "node3")
        live.run(.seconds(60))
        #expect(live.store.tally(on: try live.node("node3").id).running == 1)
    }

    @Test(arguments: modes)
    func `JOB-2 does not show a job task on a down node as running`(mode: ServiceMode) throws {
        var live = try job(mode)
        let node = try live.node("node3").id
        live.command("fault kill node3")
        #expect(live.text.contains("job tasks are not replaced: job"))
        live.type("<esc>")
        try live.perform(.fault(.powerOff(node)))
        live.run(.seconds(120))
        #expect(live.store.tasks(of: try live.service("job").id).count == 5)
        live.command("services")
        #expect(live.text.contains("▲ job waiting, 1 lost"))
        #expect(live.findings.contains { $0.reason == JobFailures.cutOffText.english })
        live.command("why \(try #require(live.store.tasks(on: node).first).id)")
        #expect(live.text.contains("✗ " + JobFailures.cutOffText.english))
        live.command("services")
        try live.perform(.fault(.powerOn(node)))
        live.run(.seconds(60))
        #expect(live.text.contains("◐ job running"))
        #expect(live.store.tally(of: try live.service("job").id).running == 5)
    }

    @Test func `JOB-2 adding a label does not run a global job that matched no node`() throws {
        var live = try job(.globalJob, constraints: ["node.labels.x==1"])
        let node = try live.node("node3")
        var spec = node.spec
        spec.labels["x"] = "1"
        try live.perform(.updateNode(node.id, version: node.meta.version, spec: spec))
        live.run(.seconds(60))
        live.command("why job")
        #expect(live.text.contains("force an update to run it"))
        #expect(live.findings.contains { $0.message.hasSuffix("never scheduled") })
        try live.update("job") { $0.task.forceUpdate += 1 }
        live.run(.seconds(10))
        #expect(live.store.tally(on: node.id).running == 1)
    }

    @Test func `reports a job whose tasks cannot be scheduled`() throws {
        var live = try job(Self.modes[1], constraints: ["node.labels.x==1"])
        let finding = try #require(live.findings.first { $0.kind == .replicas })
        #expect(finding.severity == .warning)
        #expect(finding.reason.contains("constraints not satisfied"))
        live.command("deck")
        #expect(live.text.contains("job ·····"))
    }

    @Test(arguments: modes) func `JOB-6 a label change reruns the job`(mode: ServiceMode) throws {
        var live = try job(mode)
        live.command("label job a=b")
        #expect(live.text.contains("The job reruns from the start"))
        #expect(!live.text.contains("do not apply to containers"))
        live.type("<tab><enter>")
        #expect(try live.service("job").jobStatus?.iteration == 1)
    }

    @Test(arguments: modes, ["leave node3", "rm node node3"])
    func `predicts correctly whether job tasks are replaced when a node is removed`(
        mode: ServiceMode,
        line: String
    ) throws {
        var live = try job(mode)
        try live.create("agent", replicas: nil)
        live.run(.seconds(10))
        live.command(line)
        let message = live.details
        live.type("node3<enter>")
        live.run(.seconds(120))
        let isReplaced = live.store.tasks(of: try live.service("job").id).count > 5
        #expect(message.contains("job tasks are not replaced: job") != isReplaced)
        #expect(message.contains("node3 → node") == isReplaced)
        #expect(message.contains("agent on node3 node3 → stops, not replaced"))
    }

    @Test func `names a global job's task by its node`() throws {
        var live = try job(.globalJob)
        live.command("why job@node4")
        #expect(live.text.contains("Node node4"))
        live.command("rm service job")
        #expect(live.details.contains("job on node4"))
    }
}
