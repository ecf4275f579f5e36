import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Synchronization
import Testing

/// Tests estimates for clusters of which only the API objects are known.
struct MirrorTests {
    private func variants(_ forecast: Forecast) -> [String] {
        forecast.replicas.map { "\($0.name) \($0.from?.short ?? "-") \($0.outcome)" }
    }

    @Test func `a drain estimate moves the same tasks and is labeled as an estimate`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 6)
        try stage.create("db", replicas: 1) {
            $0.task.placement.constraints = ["node.hostname == node4"]
        }
        try stage.create("agent", replicas: nil)
        let command = try stage.drain("node4")
        let estimate = stage.estimate(command)
        #expect(estimate.basis == .estimate)
        #expect(estimate.rejections == [])
        #expect(variants(estimate) == variants(stage.forecast(command)))
        #expect(estimate.isSettled)
        #expect(estimate.managersBefore.total == 3)
        #expect(estimate.managersAfter.total == 3)
    }

    @Test func `a canceled estimate does not build a World`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 6)
        var asked = 0
        let estimate = MirroredWorld.forecast(
            ForecastRequest([try stage.drain("node4")]),
            of: stage.reportedSnapshot
        ) {
            asked += 1
            return true
        }
        #expect(asked == 1)
        #expect(estimate.isCut && !estimate.isSettled)
        // Building a World would advance the clock, because its managers take several seconds to
        // agree.
        #expect(estimate.start == stage.world.now)
    }

    @Test
    func `an abandoned forecast builds no World and does not block other callers`()
        async throws
    {
        var stage = try Stage()
        try stage.create("web", replicas: 6)
        let command = try stage.update("web") { $0.mode = .replicated(replicas: 8) }
        let snapshot = stage.reportedSnapshot
        let forecaster = MirrorForecaster { .zero }
        let (gate, opener) = AsyncStream<Never>.makeStream()
        let asked = Task {
            for await _ in gate {}
            return try await forecaster.forecast(ForecastRequest([command]), of: snapshot)
        }
        asked.cancel()
        opener.finish()
        let cut = try await asked.value
        #expect(cut.isCut && cut.start == stage.world.now)
        let whole = try await forecaster.forecast(ForecastRequest([command]), of: snapshot)
        #expect(!whole.isCut && whole.replicas.count == 2)
    }

    @Test func `truncates a forecast that takes too long`() async throws {
        var stage = try Stage()
        try stage.create("web", replicas: 6)
        let command = try stage.update("web") { $0.mode = .replicated(replicas: 8) }
        let snapshot = stage.reportedSnapshot
        let seconds = Mutex(0)
        let forecaster = MirrorForecaster {
            seconds.withLock {
                $0 += 4
                return .seconds($0)
            }
        }
        #expect(try await forecaster.forecast(ForecastRequest([command]), of: snapshot).isCut)
    }

    @Test func `only the command causes tasks to move`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 6, image: "plain:3.0")
        let node = try stage.node("node4")
        let estimate = stage.estimate(
            .updateNode(node.id, version: node.meta.version, spec: node.spec)
        )
        #expect(estimate.replicas == [])
        let scaled = stage.estimate(
            try stage.update("web") { $0.mode = .replicated(replicas: 8) }
        )
        #expect(scaled.replicas.map(\.name) == ["web.7", "web.8"])
        #expect(scaled.replicas.allSatisfy { $0.outcome == .running })
    }

    @Test func `an update in progress does not advance before the estimate begins`() throws {
        var stage = try Stage()
        try stage.create("web", replicas: 6) {
            $0.update = UpdateConfig(parallelism: 1, delay: .seconds(1), monitor: .seconds(1))
        }
        try stage.perform(try stage.update("web") { $0.task.container.image = "plain:2.0" })
        stage.run(.seconds(8))
        let web = try #require(stage.store.service(named: "web"))
        let done = stage.store.tasks(of: web.id).count {
            $0.isLive && $0.image == "plain:2.0"
        }
        #expect((1...3).contains(done))
        // Resubmitting the same task spec, as pause and resume do, restarts the update.
        let faster = try stage.update("web") { $0.update?.delay = .milliseconds(500) }
        #expect(variants(stage.estimate(faster)) == variants(stage.forecast(faster)))
        #expect(stage.estimate(faster).replicas.count == 6 - done)
        // A command for another object lets the update continue.
        let drain = try stage.drain("node5")
        let update = stage.estimate(drain).services.first { $0.name == "web" }
        #expect(update?.update == .completed)
    }

    @Test func `estimates the start time of new replicas from earlier replicas`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 5, image: "plain:slow")
        let estimate = stage.estimate(
            try stage.update("web") { $0.mode = .replicated(replicas: 6) }
        )
        let new = try #require(estimate.replicas.first?.after)
        #expect(new > .seconds(14) && new < .seconds(18), "\(new)")
    }

    @Test func `the start estimate excludes the restart delay after a node loss`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 1) {
            $0.task.restart = RestartPolicy(delay: .seconds(20))
            $0.task.placement.constraints = ["node.role == worker"]
        }
        let home = try #require(stage.store.allTasks.first?.nodeID)
        try stage.perform(.fault(.powerOff(home)))
        stage.run(.seconds(120))
        let running = stage.store.allTasks.filter { $0.state == .running && $0.nodeID != home }
        #expect(running.count == 1)
        let estimate = stage.estimate(
            try stage.update("web") { $0.mode = .replicated(replicas: 2) }
        )
        let new = try #require(estimate.replicas.first?.after)
        #expect(new < .seconds(5), "\(new)")
    }

    @Test func `the start estimate excludes time that tasks spent waiting`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 5, image: "plain:slow") {
            $0.task.container.stopGracePeriod = .seconds(10)
            $0.update = UpdateConfig(parallelism: 5)
            $0.task.restart = RestartPolicy(delay: .seconds(60))
        }
        // Each task waits for its predecessor to stop, and one also waits for its restart delay.
        try stage.perform(try stage.update("web") { $0.task.forceUpdate = 1 })
        stage.run(.seconds(120))
        let web = try #require(stage.store.service(named: "web"))
        let task = try #require(
            stage.store.tasks(of: web.id, in: .slot(1)).last { $0.state == .running }
        )
        try stage.perform(.removeContainer(task.id))
        stage.run(.seconds(120))
        #expect(stage.store.tally(of: web.id).running == 5)
        let estimate = stage.estimate(
            try stage.update("web") { $0.mode = .replicated(replicas: 6) }
        )
        let new = try #require(estimate.replicas.first?.after)
        #expect(new > .seconds(10) && new < .seconds(32), "\(new)")
    }

    @Test func `expects an image whose tasks crashed to crash again`() throws {
        var stage = try Stage(managers: 1, workers: 2)
        try stage.create("web", replicas: 4) {
            $0.update = UpdateConfig(parallelism: 1, monitor: .seconds(5))
            $0.task.restart = RestartPolicy(delay: .seconds(1))
        }
        let fails = try stage.update("web") { $0.task.container.image = "plain:crash" }
        // An image that has never run is assumed to work.
        #expect(stage.estimate(fails).services.first?.update == .completed)
        try stage.perform(fails)
        stage.run(.seconds(60))
        #expect(stage.store.service(named: "web")?.updateStatus?.state == .paused)
        let again = try stage.update("web") { $0.task.forceUpdate += 1 }
        #expect(stage.estimate(again).services.first?.update == .paused)
        let good = try stage.update("web") { $0.task.container.image = "plain:2.0" }
        #expect(stage.estimate(good).services.first?.update == .completed)
    }

    @Test func `a node failure does not count against the images that ran there`() throws {
        var stage = try Stage(managers: 1, workers: 1)
        try stage.create("web", replicas: 4) {
            $0.update = UpdateConfig(parallelism: 4, monitor: .seconds(60))
            $0.task.placement.constraints = ["node.role == worker"]
        }
        let home = try #require(stage.store.allTasks.first?.nodeID)
        try stage.perform(.fault(.powerOff(home)))
        stage.run(.milliseconds(500))
        try stage.perform(.fault(.powerOn(home)))
        stage.run(.seconds(15))
        #expect(stage.store.allTasks.count { $0.status.container?.exitCode == 255 } == 4)
        let again = try stage.update("web") { $0.task.forceUpdate += 1 }
        #expect(stage.estimate(again).services.first?.update == .completed)
    }

    @Test func `estimates demotion and promotion with the existing managers`() throws {
        let stage = try Stage()
        let node = try stage.node("node2")
        var spec = node.spec
        spec.role = .worker
        let estimate = stage.estimate(
            .updateNode(node.id, version: node.meta.version, spec: spec)
        )
        #expect(estimate.rejections == [])
        #expect(estimate.managersBefore.total == 3)
        #expect(estimate.managersAfter.total == 2)
    }
}
