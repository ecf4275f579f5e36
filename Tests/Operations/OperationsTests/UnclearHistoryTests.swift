import Basics
import ClusterSession
import Localization
import Operations
import Stacks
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
            plan.warnings.contains { $0.message.contains("may have forgotten") } == (attempts > 1)
        )
    }

    /// Two failing deployments by docker erase the second release, which no wait has recorded.
    private func cluster(afterAttempts attempts: Int) throws -> TestCluster {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:1}")
        try cluster.deploy("web: {image: plain:2}")
        for _ in 0..<attempts { try cluster.deployWithDocker("web: {image: plain:crash}") }
        return cluster
    }

    @Test(arguments: [(0, "plain:2"), (2, "plain:1")])
    func `an abort warns if a release can have been erased`(attempts: Int, good: String) throws {
        var cluster = try cluster(afterAttempts: attempts)
        try cluster.deploy("web: {image: plain:3}", steps: "1")
        let undo = ServiceRequest(.rollback(to: nil), of: try cluster.service("s_web").id)
        let requests: [any ChangeRequest] = [CanaryRequest(.abort, of: .stack("s")), undo]
        for plan in requests.map({ $0.plan(in: cluster.snapshot) }) {
            #expect(plan.draft.rollbacks.map(\.spec.task.container.image) == [good])
            let warns = plan.warnings.contains { $0.message.contains("may have forgotten") }
            #expect(warns == (attempts > 0))
        }
    }

    @Test(arguments: [(0, "plain:2"), (2, "plain:1")])
    func `an atomic deployment warns if a release can have been erased`(attempts: Int, good: String)
        throws
    {
        var cluster = try cluster(afterAttempts: attempts)
        var request = try cluster.request(["web: {image: plain:crash, environment: [A=1]}"])
        request.rollout.isAtomic = true
        let messages = cluster.run(try cluster.deployment(of: request)).messages
        #expect(try cluster.service("s_web").spec.task.container.image == good)
        #expect(messages.contains { $0.text.contains("may have forgotten") } == (attempts > 0))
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

    @Test func `a release stays undone if the restored one has left the history`() throws {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:1}")
        for tag in 2...13 {
            try cluster.skep(cluster.update("s_web") { $0.task.container.image = "plain:\(tag)" })
            cluster.run(.seconds(60))
        }
        let first = try cluster.update("s_web") { $0.task.container.image = "plain:1" }
        _ = try cluster.recorded(first, isRollback: true).get()
        cluster.run(.seconds(60))
        #expect(
            ReleaseHistory(of: try cluster.service("s_web"), in: cluster.store, now: cluster.now)
                .previousGood == nil
        )
    }

    @Test func `a repair survives when docker deploys the same failing release again`() throws {
        var cluster = try TestCluster()
        try cluster.deploy("web: {image: plain:1}")
        try cluster.deployWithDocker("web: {image: plain:crash}")
        try cluster.deploy("web: {image: plain:2}")
        try cluster.deployWithDocker("web: {image: plain:crash}")
        cluster.run(.seconds(120))
        let rollback = try Rollback(
            of: cluster.service("s_web"),
            in: cluster.store,
            now: cluster.now
        )
        #expect(rollback.spec.task.container.image == "plain:2")
    }

    @Test func `an undone change of settings does not hide an earlier release by docker`() throws {
        var cluster = try TestCluster()
        try cluster.deployWithDocker("web: {image: plain:1}", "api: {image: plain:1}")
        try cluster.skep(cluster.update("s_api") { $0.task.container.image = "plain:2" })
        cluster.run(.seconds(300))
        try cluster.deployWithDocker("web: {image: plain:2}", "api: {image: plain:2}")
        try cluster.deploy(
            "web: {image: plain:2, deploy: {labels: [a=b]}}",
            "api: {image: plain:3}"
        )
        try cluster.undoStack()
        try cluster.undoStack()
        #expect([cluster.tags("web"), cluster.tags("api")] == ["1", "2"])
    }
}
