import ClusterSession
import Operations
import Reports
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests service changes made by commands, which show no warning dialog first.
struct ServiceChangeTests {
    private func rollback(in swarm: TestSwarm) throws -> ChangePlan {
        let snapshot = swarm.snapshot
        let web = try #require(snapshot.store.service(named: "web"))
        return ServiceRequest(.rollback(to: nil), of: web.id).plan(in: snapshot)
    }

    @Test func `a rollback after a safe drain restores the previous release`()
        throws
    {
        var swarm = try TestSwarm()
        try swarm.create("web")
        try swarm.update("web") { $0.task.container.image = "plain:2.0" }
        swarm.run(.seconds(30))
        let usual = try rollback(in: swarm)
        #expect(usual.draft.rejection == nil && usual.commands.count == 1)
        try swarm.update("web") { $0.labels["skep.safe-drain"] = "none" }
        swarm.run(.seconds(30))
        try swarm.update("web") { $0.labels["skep.safe-drain"] = nil }
        let late = try rollback(in: swarm)
        try swarm.perform(try #require(late.commands.first))
        let spec = try #require(swarm.world.store.service(named: "web")).userSpec
        #expect(spec.task.container.image == "plain:1.0" && spec.labels == [:])
    }
}
