import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests what a forecast reports: which tasks move where, which cannot move, and how far and how
/// long a service drops.
struct ForecastTests {
    private func replica(_ forecast: Forecast, _ name: String) throws -> Forecast.Replica {
        try #require(forecast.replicas.first { $0.name == name })
    }

    private func outlook(_ forecast: Forecast, _ name: String) throws -> Forecast.ServiceOutcome {
        try #require(forecast.services.first { $0.name == name })
    }

    @Test func `a drain forecast shows where each task moves and how long it is down`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 3)
        let node = try stage.node("node2").id
        let forecast = stage.forecast(try stage.drain("node2"))
        let moved = forecast.replicas.filter { $0.from == node }
        #expect(moved.count == 1)
        #expect(moved.allSatisfy { $0.outcome == .running && $0.to != nil && $0.to != node })
        let web = try outlook(forecast, "web")
        #expect((web.before, web.lowest, web.after) == (3, 2, 3))
        // The task counts as running once its start is reported, which the dispatcher writes on its
        // next tick.
        let after = try #require(moved.first?.after)
        #expect(web.below >= after && web.below - after <= .milliseconds(100))
        #expect(forecast.isSettled)
        #expect(forecast.duration < .seconds(5))
    }

    @Test func `reports an unschedulable task with the scheduler's reason`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("db", replicas: 1) {
            $0.task.placement.constraints = ["node.hostname == node3"]
        }
        let forecast = stage.forecast(try stage.drain("node3"))
        let db = try replica(forecast, "db.1")
        #expect(
            db.outcome
                == .waiting(
                    "no suitable node (scheduling constraints not satisfied on 2 nodes; "
                        + "1 node not available for new tasks)"
                )
        )
        #expect(db.to == nil)
        #expect(forecast.isSettled)
        #expect(try outlook(forecast, "db").lowest == 0)
    }

    @Test func `stopping a global task on a drained node does not count as downtime`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("agent", replicas: nil)
        let forecast = stage.forecast(try stage.drain("node3"))
        #expect(try replica(forecast, "agent on node3").outcome == .stopped)
        let agent = try outlook(forecast, "agent")
        #expect((agent.before, agent.lowest, agent.after) == (3, 2, 2))
        #expect(agent.below == .zero)
    }

    @Test func `a bad image pauses the update and the forecast ends despite the crash loop`()
        throws
    {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 3) { $0.task.restart = RestartPolicy(delay: .seconds(1)) }
        let forecast = stage.forecast(
            try stage.update("web") { $0.task.container.image = "plain:crash" }
        )
        #expect(try outlook(forecast, "web").update == .paused)
        let failing = forecast.replicas.filter {
            if case .failing(let error) = $0.outcome { return error.contains("exit (1)") }
            return false
        }
        // The second slot is updated once the first slot's process is running, before that process
        // exits.
        #expect(failing.count == 2)
        #expect(forecast.end - forecast.start < .seconds(120))
        #expect(forecast.isSettled)
    }

    @Test func `reports a crash-looping task as failing, even though it runs briefly`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 2) {
            $0.task.restart = RestartPolicy(delay: .seconds(1))
            $0.update = UpdateConfig(
                parallelism: 0,
                failureAction: .continue,
                monitor: .seconds(30)
            )
        }
        // Each task runs for two seconds.
        let forecast = stage.forecast(
            try stage.update("web") { $0.task.container.image = "plain:exit3" }
        )
        #expect(forecast.replicas.count == 2)
        for replica in forecast.replicas {
            guard case .failing(let error) = replica.outcome else {
                Issue.record("\(replica)")
                continue
            }
            #expect(error.contains("exit (3)"))
        }
    }

    @Test func `a lost worker's replicas count as down before the loss is detected`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 3)
        let forecast = stage.forecast(.fault(.powerOff(try stage.node("node3").id)))
        let web = try outlook(forecast, "web")
        #expect((web.before, web.lowest, web.after) == (3, 2, 3))
        let moved = try #require(forecast.replicas.first)
        // The loss is detected after three 5 s heartbeats, minus the elapsed part of the first.
        let after = try #require(moved.after)
        #expect(web.below >= after && web.below - after <= .milliseconds(100))
        #expect(web.below > .seconds(9))
    }

    @Test func `reports that no tasks are replaced without quorum`() throws {
        var stage = try Stage(managers: 3, workers: 1)
        try stage.create("web", replicas: 4)
        let managers = stage.world.managers.voters
        let forecast = stage.forecast(
            .fault(.powerOff(managers[0])),
            .fault(.powerOff(managers[1]))
        )
        #expect(forecast.managersBefore.hasQuorum)
        #expect(!forecast.managersAfter.hasQuorum)
        #expect(!forecast.isSettled)
        #expect(forecast.leaderless >= .seconds(30))
        let web = try outlook(forecast, "web")
        #expect((web.before, web.after) == (4, 2))
    }

    @Test func `reports a rejected command with the cluster's error message`() throws {
        let stage = try Stage(managers: 1, workers: 1)
        let forecast = stage.forecast(.removeNode(try stage.node("node2").id, force: false))
        #expect(forecast.rejections.first?.contains("is not down and can't be removed") == true)
        #expect(forecast.replicas == [])
    }

    @Test func `UPD-25 quickly reports an update that stalls waiting for a lost task`()
        throws
    {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 6) {
            $0.update = UpdateConfig(parallelism: 0, monitor: .seconds(1))
        }
        try stage.perform(try stage.update("web") { $0.task.container.image = "plain:2.0" })
        stage.run(.milliseconds(300))
        let forecast = stage.forecast(.fault(.powerOff(try stage.node("node3").id)))
        #expect(forecast.isStuck && !forecast.isSettled && !forecast.isCut)
        #expect(try outlook(forecast, "web").update == .updating)
        #expect(forecast.end - forecast.start < .seconds(60))
    }

    @Test func `a canceled forecast is marked as truncated`() throws {
        var stage = try Stage(links: .ordinary)
        try stage.create("web", replicas: 30) {
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(20))
        }
        let command = try stage.update("web") { $0.task.container.image = "plain:2.0" }
        var questions = 0
        let forecast = Forecaster.forecast(
            ForecastRequest([command]),
            in: stage.world,
            at: stage.world.now,
            basis: .exact
        ) {
            questions += 1
            return questions == 3
        }
        #expect(forecast.isCut)
        #expect(questions == 3)
        #expect(!forecast.isSettled)
        // A replica that is still being replaced is not reported as a problem.
        #expect(
            forecast.replicas.allSatisfy {
                switch $0.outcome {
                case .running, .underWay: true
                default: false
                }
            },
            "\(forecast.replicas)"
        )
        #expect(
            forecast.replicas.contains {
                if case .underWay = $0.outcome { true } else { false }
            }
        )
    }
}
