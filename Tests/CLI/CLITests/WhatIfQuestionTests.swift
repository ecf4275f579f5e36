import Basics
import ClusterSession
import Console
import Forecasting
import Localization
import Operations
import Reports

import SwarmModel
import SwarmStore
import SwarmWorld
import Testing

/// Tests the questions that `skep what-if` accepts.
struct WhatIfQuestionTests {
    private func commands(_ line: String, _ swarm: TestSwarm) throws -> [ClusterCommand] {
        let question = try WhatIfQuestion(line, in: swarm.snapshot, at: swarm.now)
        guard case .forecast(let request) = question.work else { return [] }
        return request.commands
    }

    @Test(arguments: [
        ("node2 fails", ["node2"]), ("kill node2", ["node2"]),
        ("node2 and node3 fail", ["node2", "node3"]),
        ("node2, node3 and node4 die", ["node2", "node3", "node4"]),
    ])
    func `parses questions about failing nodes`(_ line: String, _ names: [String]) throws {
        let swarm = try TestSwarm()
        let nodes = try names.map { try swarm.node($0).id }
        #expect(try commands(line, swarm) == nodes.map { .fault(.powerOff($0)) })
    }

    @Test func `accepts the same commands as the console`() throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 2)
        #expect(try commands("scale web 5", swarm).count == 1)
        #expect(
            try WhatIfQuestion("drain node2", in: swarm.snapshot, at: swarm.now).title
                == "Drain node node2"
        )
        let safely = try WhatIfQuestion("safe-drain node2", in: swarm.snapshot, at: swarm.now)
        guard case .rehearsal = safely.work else {
            Issue.record("a safe drain has several commands")
            return
        }
    }

    @Test(arguments: [
        ("scale web 0", "web stops, because it is scaled to 0"),
        (
            "scale once 2",
            "once: 1 task will exit with code 0, possibly after a failed health check"
        ),
    ])
    func `the summary is no success if a service has a warning`(line: String, summary: String)
        throws
    {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 2)
        try swarm.create("once", replicas: 1) { spec in
            spec.task.container.command = ["sh", "-c", "sleep 1"]
            spec.task.container.healthCheck = HealthConfig(test: ["CMD", "true"])
            spec.task.restart = RestartPolicy(condition: .onFailure)
        }
        let request = ForecastRequest(try commands(line, swarm))
        let forecast = Forecaster.forecast(
            request,
            in: swarm.world,
            at: swarm.world.now,
            basis: .exact
        )
        let warnings = Risk.all(in: forecast, before: swarm.world.store)
        let verdict = ForecastResponse(forecast, warnings: warnings, before: swarm.world.store)
        #expect(verdict.text.english == summary && verdict.severity == .warning)
    }

    @Test(arguments: [true, false])
    func `only an automatic rollback counts as a failed update`(isRequested: Bool) throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: 2) { $0.update = UpdateConfig(failureAction: .rollback) }
        try swarm.update("web") { $0.task.container.image = "plain:2.0" }
        swarm.run(.seconds(60))
        let service = try #require(swarm.world.store.service(named: "web"))
        let request = ForecastRequest(
            isRequested
                ? [.rollbackService(service.id, version: service.meta.version)]
                : try commands("image web plain:crash", swarm)
        )
        let forecast = Forecaster.forecast(
            request,
            in: swarm.world,
            at: swarm.world.now,
            basis: .exact
        )
        #expect(forecast.services.map(\.update) == [.rollbackCompleted])
        let warnings = Risk.all(in: forecast, before: swarm.world.store)
        #expect(warnings.contains { $0.cause == .update } != isRequested)
    }

    @Test(arguments: [(8, 420, false), (8, 3_600, false), (1, 1_200, false), (8, 3_600, true)])
    func `a long update delay is not a stalled update`(
        replicas: UInt64,
        delay: Int,
        isPending: Bool
    ) throws {
        var swarm = try TestSwarm()
        try swarm.create("web", replicas: replicas) {
            $0.update = UpdateConfig(delay: .seconds(delay), order: .startFirst)
        }
        let service = try #require(swarm.world.store.service(named: "web"))
        var spec = service.spec
        spec.task.resources.reservations.memoryBytes = isPending ? 1 << 50 : 1 << 24
        let forecast = Forecaster.forecast(
            ForecastRequest([.updateService(service.id, version: service.meta.version, spec: spec)]
            ),
            in: swarm.world,
            at: swarm.world.now,
            basis: .exact
        )
        let warnings = Risk.all(in: forecast, before: swarm.world.store)
        #expect(forecast.isStuck)
        #expect(warnings.contains { $0.cause == .update } == isPending)
        let summary = ForecastResponse(forecast, warnings: warnings, before: swarm.world.store).text
            .english
        #expect((summary == "The update has a long delay and ends after the forecast") != isPending)
    }

    @Test func `command-line output does not mention console keys`() throws {
        var swarm = try TestSwarm()
        try swarm.create("big") { $0.task.resources.reservations.memoryBytes = 1 << 50 }
        let question = try WhyQuestion("big", in: swarm.snapshot, at: swarm.now)
        let report = try swarm.world.placement(of: question.question)
        let page = question.page(report, findings: [], width: 120).map(\.text.string)
        #expect(page.contains(["to fix: lower the reservations", "or add a node"]))
        #expect(
            page.contains(
                "  Error             no suitable node (insufficient resources on 4 nodes)"
            )
        )
    }

    @Test(arguments: [
        ("node9 fails", "node node9 not found"),
        (
            "dance",
            "unknown command dance; try NODE fails, drain NODE, scale SERVICE N, or image "
                + "SERVICE IMAGE"
        ),
        ("deploy shop.yml shop", "what-if does not support deployments; use skep plan instead"),
        ("services", "what-if needs a command that makes a change, such as what-if drain NODE"),
    ])
    func `rejects an invalid question with an explanation`(_ line: String, _ message: String) throws
    {
        let swarm = try TestSwarm()
        #expect(throws: PromptError.self) {
            _ = try WhatIfQuestion(line, in: swarm.snapshot, at: swarm.now)
        }
        do throws(PromptError) {
            _ = try WhatIfQuestion(line, in: swarm.snapshot, at: swarm.now)
        } catch {
            #expect(error.message == message)
        }
    }
}
