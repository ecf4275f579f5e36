import Basics
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests that a low task history limit does not hide a crash loop.
struct ShortHistoryTests {
    private static let create = "docker service create -d --name web --restart-delay 1s"
    private static let crashing = "\(create) alpine sh -c 'sleep 20; exit 1'"

    private func swarm(limit: Int, _ command: String) throws -> TestSwarm {
        var swarm = try TestSwarm()
        try swarm.docker("docker swarm update --task-history-limit \(limit)")
        try swarm.docker(command)
        return swarm
    }

    private func isRestarting(_ findings: FindingList) -> Bool {
        findings.all.contains { $0.kind == .replicas && $0.message.contains("restarting") }
    }

    @Test(arguments: [0, 1, 2])
    func `a watch reports the loop without interruption, until it is fixed`(limit: Int) throws {
        var swarm = try swarm(limit: limit, Self.crashing)
        var cluster = ClusterState(swarm.snapshot, receivedAt: swarm.now)
        for round in 0..<50 {
            swarm.run(.seconds(2))
            _ = cluster.advance(to: swarm.snapshot, receivedAt: swarm.now)
            if round > 15 { #expect(isRestarting(FindingList(cluster))) }
        }
        try swarm.docker("docker service update -d --args 'sleep 9999' web")
        _ = cluster.advance(to: swarm.snapshot, receivedAt: swarm.now)
        #expect(FindingList(cluster).all.isEmpty)
    }

    @Test func `one snapshot shows the loop if one failed task is kept`() throws {
        #expect(isRestarting(try swarm(limit: 2, Self.crashing).findings))
    }

    @Test func `one snapshot names the limit if no failed task is kept`() throws {
        var swarm = try swarm(limit: 1, Self.crashing)
        let finding = try #require(swarm.findings.all.first { $0.kind == .caution })
        #expect(finding.reason.contains("task history limit is 1"))
        try swarm.docker(try #require(finding.dialogFix?.command).text)
        #expect(swarm.findings.all.map(\.kind) == [.replicas])
    }

    @Test(arguments: [1, 2])
    func `updates, scaling and drains are not restarts`(limit: Int) throws {
        var swarm = try swarm(limit: limit, "\(Self.create) --replicas 4 plain:1.0")
        var cluster = ClusterState(swarm.snapshot, receivedAt: swarm.now)
        for command in [
            "service update -d --force --update-delay 5s web", "service scale -d web=6",
            "node update --availability drain node2", "node update --availability drain node3",
        ] {
            try swarm.docker("docker \(command)")
            _ = cluster.advance(to: swarm.snapshot, receivedAt: swarm.now)
            #expect(FindingList(cluster).all.allSatisfy { $0.severity == .note }, "\(command)")
        }
    }
}
