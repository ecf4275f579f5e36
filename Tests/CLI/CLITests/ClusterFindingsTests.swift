import Basics
import Reports
import SwarmModel
import Testing

/// Tests the findings of `skep status` for healthy and unhealthy clusters.
struct ClusterFindingsTests {
    /// Formats the findings as in `failure replicas web: 0/2 running, down`.
    private func lines(_ swarm: TestSwarm) -> [String] {
        swarm.findings.all.map { "\($0.severity) \($0.kind) \($0.name): \($0.message)" }
    }

    @Test func `a healthy cluster has no findings`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 2)
        try swarm.create("web", replicas: 4)
        try swarm.create("agent", replicas: nil)
        #expect(lines(swarm) == [])
        #expect(swarm.findings.severity == nil)
        #expect(
            swarm.findings.summary == [
                "5 of 5 nodes ready", "3 managers, 3 reachable, tolerates 1 failure",
                "9 of 9 tasks running",
            ]
        )
    }

    @Test func `reports why a service cannot be scheduled`() throws {
        var swarm = try TestSwarm()
        try swarm.create("big", replicas: 2) {
            $0.task.resources.reservations.memoryBytes = 1 << 50
        }
        #expect(lines(swarm) == ["failure replicas big: 0/2 running, down"])
        #expect(
            swarm.findings.all.first?.reason
                == "no suitable node (insufficient resources on 4 nodes)"
        )
    }

    @Test func `reports a lost manager first, then the remaining fault tolerance`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 2)
        try swarm.power(false, "node3")
        swarm.run(.seconds(60))
        #expect(
            lines(swarm) == [
                "failure node node3: down",
                "warning managers : the swarm loses its quorum if any manager fails",
            ]
        )
        try swarm.power(false, "node2")
        swarm.run(.seconds(60))
        let first = try #require(lines(swarm).first)
        #expect(
            first
                == "failure quorum : the swarm has no quorum and cannot apply changes or "
                + "replace tasks"
        )
    }

    @Test func `reports an intentional drain only as a note`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 2)
        try swarm.set(.drain, of: "node4")
        swarm.run(.seconds(60))
        #expect(lines(swarm) == ["note availability node4: drained (runs no tasks)"])
        try swarm.power(false, "node4")
        swarm.run(.seconds(60))
        #expect(lines(swarm) == ["note node node4: down (drained)"])
    }

    @Test func `a down manager is a failure even if it was drained`() throws {
        var swarm = try TestSwarm(managers: 3, workers: 1)
        try swarm.set(.drain, of: "node3")
        try swarm.power(false, "node3")
        swarm.run(.seconds(60))
        #expect(lines(swarm).first == "failure node node3: down")
    }

    @Test func `reports a paused update with the task that caused it`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 3)
        try swarm.update("web") { $0.task.container.image = "plain:crash" }
        swarm.run(.seconds(60))
        let rollout = try #require(swarm.findings.all.first { $0.kind == .rollout })
        #expect(rollout.severity == .failure)
        #expect(rollout.message == "update is paused")
        #expect(rollout.reason.hasPrefix("web."))
        #expect(rollout.reason.hasSuffix("task: non-zero exit (1)"), "\(rollout.reason)")
    }
}
