import Basics
import ClusterSession
import Forecasting
import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests forecasts of operations that consist of several commands.
struct ScriptTests {
    /// A script that creates a service, waits, scales the service and reports one obstacle.
    private struct Growth: ForecastScript {
        var spec: ServiceSpec
        let delay: Duration
        var id: ServiceID?
        var madeAt: Moment?
        var isWaiting = false
        var isFinished = false

        mutating func next(_ store: Store, now: Moment) -> [ClusterCommand] {
            guard !isWaiting, !isFinished else { return [] }
            guard let id, let madeAt else {
                isWaiting = true
                return [.createService(spec)]
            }
            guard now - madeAt >= delay, let service = store.service(id) else { return [] }
            isFinished = true
            var spec = service.spec
            spec.mode = .replicated(replicas: 5)
            return [.updateService(id, version: service.meta.version, spec: spec)]
        }

        mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment) {
            isWaiting = false
            guard case .success(let outcome) = result else { return isFinished = true }
            if id == nil {
                id = outcome.createdID.flatMap { ServiceID($0) }
                madeAt = now
            }
        }

        var pause: Duration? { .seconds(1) }
        var obstacles: [Obstacle] { [Obstacle("a question")] }
    }

    private func growth(after delay: Duration) -> Growth {
        Growth(
            spec: ServiceSpec(
                name: "web",
                task: TaskSpec(container: ContainerSpec(image: "plain:1.0")),
                mode: .replicated(replicas: 2)
            ),
            delay: delay
        )
    }

    private func play(_ script: some ForecastScript, _ stage: Stage) -> Forecast {
        Forecaster.play(script, in: stage.world, at: stage.world.now, basis: .rehearsal)
    }

    @Test(arguments: [LinkDefaults(), .ordinary])
    func `a script receives each command's result and continues from it`(links: LinkDefaults)
        throws
    {
        let stage = try Stage(links: links)
        let bytes = try BinaryCoder.encode(stage.world)
        let forecast = play(growth(after: .seconds(40)), stage)
        #expect(try BinaryCoder.encode(stage.world) == bytes)
        #expect(forecast.rejections == [])
        #expect(forecast.obstacles.map(\.message) == ["a question"])
        #expect(forecast.isSettled)
        let web = try #require(forecast.services.first)
        #expect(forecast.services.count == 1)
        #expect((web.before, web.lowest, web.after) == (0, 0, 5))
        #expect(forecast.replicas.map(\.name) == (1...5).map { "web.\($0)" })
        // Two replicas start immediately, and the others start after the script's delay.
        let late = forecast.replicas.compactMap(\.after).count { $0 >= .seconds(40) }
        #expect(late == 3)
        #expect(forecast.duration > .seconds(40) && forecast.duration < .seconds(50))
    }

    @Test func `a script's forecast matches running the same commands`() throws {
        var stage = try Stage()
        let forecast = play(growth(after: .zero), stage)
        try stage.perform(.createService(growth(after: .zero).spec))
        try stage.perform(stage.update("web") { $0.mode = .replicated(replicas: 5) })
        stage.run(until: forecast.end)
        #expect(stage.tasks(of: forecast) == forecast.tasks)
        #expect(forecast.tasks.count == 5)
    }

    @Test func `a rejected command is reported and ends the script`() throws {
        var stage = try Stage()
        try stage.create("web")
        let forecast = play(growth(after: .zero), stage)
        #expect(forecast.rejections.count == 1)
        #expect(forecast.rejections[0].contains("already exists"))
        #expect(forecast.isSettled)
        #expect(forecast.services == [])
    }

    @Test func `a script that waits forever stops at the horizon or when canceled`() throws {
        let stage = try Stage()
        let script = growth(after: .seconds(100_000))
        let long = play(script, stage)
        #expect(!long.isSettled && !long.isCut)
        #expect(long.end - long.start <= ForecastRequest.usualHorizon)
        #expect(long.end - long.start > ForecastRequest.usualHorizon - .seconds(2))
        var questions = 0
        let short = Forecaster.play(
            script,
            in: stage.world,
            at: stage.world.now,
            basis: .rehearsal
        ) {
            questions += 1
            return questions == 2
        }
        #expect(short.isCut && questions == 2)
    }
}
