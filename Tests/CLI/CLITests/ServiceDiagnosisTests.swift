import Basics
import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore
import Testing

@testable import CLI

/// Tests the cases in which a service only appears to be healthy or broken.
struct ServiceDiagnosisTests {
    private func wait(_ swarm: TestSwarm, allowsNoEligibleNode: Bool = false) throws
        -> ServiceWatch.State
    {
        let snapshot = swarm.snapshot
        let service = try #require(snapshot.store.service(named: "web"))
        var watch = ServiceWatch(service, after: .lastUpdate, now: snapshot.now)
        watch.allowsNoEligibleNode = allowsNoEligibleNode
        _ = watch.look(at: snapshot)
        return watch.state
    }

    @Test(arguments: [ServiceMode.global, .globalJob])
    func `a global service without an eligible node fails the wait`(mode: ServiceMode) throws {
        var swarm = try TestSwarm()
        try swarm.create("web") {
            $0.mode = mode
            $0.task.placement.constraints = ["node.platform.arch == amd64"]
        }
        let finding = try #require(swarm.findings.all.first)
        #expect(finding.message == "0/0 running, no eligible node" && finding.severity == .warning)
        #expect(finding.reason.contains("node.platform.arch"))
        #expect(try wait(swarm) == .failed("no eligible node: \(finding.reason)"))
        #expect(try wait(swarm, allowsNoEligibleNode: true) == .done)
        #expect(
            FindingList(swarm.snapshot, at: swarm.now, withRisks: true).all.contains {
                $0.text == finding.text
            }
        )
    }

    @Test func `a wait continues while tasks restart after the monitor period`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", image: "alpine") {
            $0.task.container.command = ["sh", "-c", "sleep 20; exit 1"]
        }
        swarm.run(.seconds(60))
        for _ in 0..<30 {
            swarm.run(.seconds(1))
            #expect(swarm.findings.all.first?.message.hasSuffix("restarting") == true)
            #expect(try wait(swarm).message.hasSuffix("tasks exit soon after they start"))
        }
    }

    @Test func `exits that are an hour apart are not a restart loop`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", image: "alpine") {
            $0.task.container.command = ["sh", "-c", "sleep 3600; exit 1"]
        }
        swarm.run(.seconds(7_300))
        #expect(swarm.findings.all == [])
        #expect(try wait(swarm) == .done)
    }

    @Test func `a task in its health start period is starting`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", image: "alpine") {
            $0.task.container.command = ["sleep", "1d"]
            $0.task.container.healthCheck = HealthConfig(
                test: ["CMD-SHELL", "exit 1"],
                startPeriod: .seconds(300)
            )
        }
        let finding = try #require(swarm.findings.all.first)
        #expect(finding.message == "0/1 running, starting" && finding.severity == .warning)
        #expect(finding.reason == "waiting for the first successful health check (start period 5m)")
        #expect(try wait(swarm) == .turning(up: 0, desired: 1, obstacle: finding.reason))
    }

    @Test func `a task that is not restarted fails on the first check`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", image: "web:exit7") {
            $0.task.restart = RestartPolicy(condition: .none)
        }
        #expect(try wait(swarm).isOver && wait(swarm) != .done)
    }

    @Test func `a global job between restarts is failing`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", image: "web:exit7") { $0.mode = .globalJob }
        for _ in 0..<10 {
            swarm.run(.seconds(1))
            #expect(swarm.findings.all.first?.message.hasSuffix("job failing") == true)
        }
    }

    @Test func `names the down node of a task that is not replaced`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web") {
            $0.task.restart = RestartPolicy(condition: .none)
            $0.task.placement.constraints = ["node.hostname == node2"]
        }
        try swarm.power(false, "node2")
        swarm.run(.seconds(60))
        let reason = "node2 is down, and the restart policy does not replace its task"
        #expect(swarm.findings.all.contains { $0.name == "web" && $0.reason == reason })
    }

    @Test func `an update that skep rolls back on resuming is reported as rolled back`() throws {
        var swarm = try TestSwarm()
        func web() throws -> Service { try #require(swarm.snapshot.store.service(named: "web")) }
        try swarm.create("web", replicas: 4) { $0.update = UpdateConfig(failureAction: .rollback) }
        try swarm.update("web") { $0.task.container.image = "plain:crash" }
        try swarm.perform(UpdatePause.pause(web(), in: swarm.snapshot.store))
        swarm.run(.seconds(30))
        let (failed, before) = (try web(), swarm.snapshot)
        try swarm.perform(UpdatePause.resume(failed, in: before.store, now: before.now))
        var watch = RolloutWatch([ServiceWatch(try web(), after: .change, now: before.now)])
        watch.noteRollback(of: failed, in: before)
        for _ in 0..<120 where watch.outcome == nil {
            for command in watch.step(swarm.snapshot) { try swarm.perform(command) }
            watch.observe(swarm.snapshot)
            swarm.run(.seconds(1))
        }
        #expect(watch.outcome == .failed)
        #expect(watch.services.first?.state.message.hasPrefix("was rolled back: web.") == true)
    }

    @Test func `the watch reports each rollback once, even if it ended between two readings`()
        throws
    {
        var swarm = try TestSwarm()
        try swarm.create("web") { $0.update = UpdateConfig(failureAction: .rollback) }
        var memory = AlertTracker()
        var alerts: [String] = []
        // The first rollback precedes the watch.
        for _ in 0..<5 {
            try swarm.update("web") { $0.task.container.image = "plain:crash" }
            swarm.run(.seconds(40))
            for _ in 0..<10 {
                swarm.run(.seconds(1))
                let notice = memory.read(
                    swarm.findings.all,
                    at: swarm.now,
                    .init(shortage: .seconds(60))
                )
                alerts += notice?.begun.map { "\($0.words): \($0.reason)" } ?? []
            }
        }
        #expect(alerts.count == 4, "\(alerts)")
        #expect(alerts.allSatisfy { $0.hasPrefix("last update was rolled back: web.1 on node") })
    }
}
