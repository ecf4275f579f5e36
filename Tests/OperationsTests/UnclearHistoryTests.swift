import Basics
import ClusterSession
import Localization
import Operations
import StackDeployment
import SwarmModel
import SwarmStore
import Testing

struct UnclearHistoryTests {
    @Test func `an abort does not replace a working canary with a release that never worked`()
        throws
    {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:crash}")
        try cluster.deploy("web: {image: plain:2}", steps: "1")
        let plan = CanaryRequest(.abort, of: .stack("s")).plan(in: cluster.snapshot)
        #expect(
            plan.commands.isEmpty
                && plan.draft.rejection?.english.contains("no earlier good release") == true
        )
    }

    @Test(arguments: [1, 2])
    func `a rollback warns if docker's retries can have erased a release`(attempts: Int) throws {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:1}")
        try cluster.deploy("web: {image: plain:2}")
        var failing = try cluster.service("s_web").userSpec
        failing.task.container.image = "plain:crash"
        for _ in 0..<attempts {
            try cluster.docker(cluster.service("s_web").updating(to: failing))
            cluster.run(.seconds(60))
        }
        let plan = ServiceRequest(.rollback(to: nil), of: try cluster.service("s_web").id).plan(
            in: cluster.snapshot
        )
        #expect(
            plan.warnings.contains { $0.english.contains("may have forgotten") } == (attempts > 1)
        )
    }

    @Test func `a file that means the same as the live spec changes nothing`() throws {
        var cluster = try TestCluster()
        try cluster.deployWithDocker(
            "web: {image: plain:1, dns: ['fd00::a'], ports: ['53:53/tcp', '53:53/udp']}"
        )
        let request = try cluster.request([
            "web: {image: plain:1, dns: ['FD00:0::A'], ports: ['53:53/udp', '53:53/tcp']}"
        ])
        #expect(StackPlan(request, in: cluster.store).isEmpty)
    }
}
