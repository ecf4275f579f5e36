import SwarmStore
import Basics
import Localization
import NodeCalls
import Operations
import Reports
import SwarmModel
import Testing

struct NodeWhyTests {
    private static let attempt = FailedConnection(address: "ssh://node2", reason: "no answer")

    private func why(_ swarm: TestSwarm, _ contact: NodeContact?) throws -> NodeWhy {
        let cluster = ClusterState(swarm.snapshot, receivedAt: swarm.now)
        return NodeWhy(try swarm.node("node2"), contact: contact, findings: [], in: cluster)
    }

    @Test(
        arguments: [
            (.silent(UnreachedNode([attempt])), nil),
            (.noEngine(attempt), "journalctl -u docker"),
            (.engine(state: "locked", node: "", error: "", managers: []), "docker swarm unlock"),
            (
                .engine(state: "inactive", node: "", error: "", managers: []),
                "docker swarm join-token worker"
            ),
            (
                .engine(state: "active", node: "other", error: "", managers: []),
                "docker node rm node2"
            ),
            (
                .engine(state: "error", node: "", error: "expired", managers: []),
                "journalctl -u docker"
            ),
        ] as [(NodeContact, String?)]
    )
    func `chooses the fix by how far a connection gets`(contact: NodeContact, command: String?)
        throws
    {
        #expect(try why(TestSwarm(), contact).fixes.first?.command?.text == command)
    }

    @Test func `offers a rebalance for a node that has returned without tasks`() throws {
        var swarm = try TestSwarm()
        try swarm.set(.drain, of: "node2")
        try swarm.docker("docker service create -d --name web --replicas 8 plain:1.0")
        #expect(try why(swarm, nil).fixes.first?.command?.text == "skep activate node2")
        try swarm.set(.active, of: "node2")
        #expect(try why(swarm, nil).fixes.first?.command?.text == "skep rebalance")
    }
}
