import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

@testable import Reports

/// Tests the address count of a network on snapshots that, like a real swarm's, lack the nodes'
/// addresses.
struct FullNetworkTests {
    private static let create = "docker service create -d --name web"

    private func finding(_ swarm: TestSwarm) -> Finding? {
        FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.first {
            $0.checkName == "full-networks"
        }
    }

    @Test(arguments: [
        ("--subnet 10.9.0.0/28", 13), ("--subnet 10.9.0.0/28 --subnet 10.9.1.0/28", 26),
        ("--subnet 10.9.0.0/24 --ip-range 10.9.0.16/28 --gateway 10.9.0.1", 16),
    ])
    func `a network is full when its services, tasks and nodes have all addresses`(
        subnets: String,
        total: Int
    ) throws {
        var swarm = try TestSwarm()
        try swarm.docker("docker network create -d overlay \(subnets) small")
        // The virtual IP and the four nodes take five addresses.
        try swarm.docker("\(Self.create) --network small --replicas \(total - 6) plain:1.0")
        #expect(finding(swarm) == nil)
        try swarm.docker("docker service scale -d web=\(total - 4)")
        #expect(swarm.world.store.taskTally.running == total - 5)
        let detail = finding(swarm)?.objects.first?.detail.english
        #expect(detail == "\(total) of \(total) addresses are in use")
    }

    @Test func `the fix for a full ingress network lets all tasks run`() throws {
        var swarm = try TestSwarm()
        try swarm.docker("\(Self.create) -p 8080:80 --replicas 255 plain:1.0")
        let fix = try #require(finding(swarm)).fixes
        let problem = try #require(swarm.findings.all.first { $0.kind == .replicas })
        #expect(problem.origin?.root.name == "ingress")
        #expect(problem.reason.hasSuffix("network ingress has no free addresses"))
        #expect(problem.fixes == fix)
        // Replace all tasks at once, so that the test need not wait for a rolling update.
        try swarm.docker("docker service update -d --update-parallelism 0 web")
        try swarm.docker(try #require(fix.last?.command).text)
        try swarm.docker("docker service update -d --publish-add 8080:80 web")
        #expect(finding(swarm) == nil)
        #expect(swarm.world.store.taskTally.running == 255)
    }
}
