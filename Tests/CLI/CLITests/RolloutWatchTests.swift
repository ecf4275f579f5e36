import Basics
import ClusterSession
import Hosting
import Operations
import Reports
import SwarmModel
import SwarmStore
import Testing
import UncheckedWrites

/// Tests the outcomes of waiting for a rollout.
@Suite struct RolloutWatchTests {
    private func state(_ watch: RolloutWatch) throws -> ServiceWatch.State {
        try #require(watch.services.first).state
    }

    @Test func `a new service is done once all its tasks have run for the monitor period`()
        async throws
    {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch)
        #expect(watch.outcome == .done)
        #expect(lines.count(where: { $0.contains(" runs on node") }) == 3)
        #expect(lines.contains { $0.hasSuffix("(3 of 3)") })
        #expect(lines.suffix(2) == ["web: all tasks running, monitoring", "web: done"])
    }

    @Test func `an update is done when Swarm completes it, and each slot is reported once`()
        async throws
    {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:2.0" }
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch)
        #expect(watch.outcome == .done)
        #expect(try await cluster.service().updateStatus?.state == .completed)
        #expect(
            lines.filter { $0.contains(" runs on node") }.map { String($0.suffix(8)) }
                == ["(1 of 3)", "(2 of 3)", "(3 of 3)"]
        )
    }

    @Test func `a paused update fails with the task's error`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:crash" }
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch)
        #expect(watch.outcome == .failed)
        let reason = try state(watch).message
        #expect(reason.hasPrefix("update paused: web."))
        #expect(reason.hasSuffix("task: non-zero exit (1)"))
        let failure = try #require(watch.services.first?.failures.first)
        #expect(failure.exitCode == 1 && failure.location.hasPrefix("web."))
        #expect(lines.contains(failure.message))
    }

    @Test func `waits briefly for the task's failure if the pause is reported first`()
        async throws
    {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0", replicas: 1)
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:crash" }
        var watch = try await cluster.watch("web")
        var old = await cluster.session.snapshot()
        while try await cluster.service().updateStatus?.state != .paused {
            old = await cluster.session.snapshot()
            await cluster.pass(.milliseconds(250))
        }
        let paused = try await cluster.service()
        old.store.beginTransaction()
        old.store.put(paused)
        _ = watch.look(at: old)
        #expect(watch.outcome == nil)
        _ = watch.look(at: await cluster.session.snapshot())
        #expect(watch.outcome == .failed)
        #expect(watch.services.first?.failures.count == 1)
    }

    @Test func `a rolled-back update fails once the old tasks are restored`()
        async throws
    {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0") {
            $0.update = UpdateConfig(failureAction: .rollback)
        }
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:crash" }
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch)
        #expect(watch.outcome == .failed)
        #expect(lines.contains { $0.hasPrefix("web: rolling back: web.") })
        #expect(try state(watch).message.hasPrefix("was rolled back: web."))
        #expect(try await cluster.service().updateStatus?.state == .rollbackCompleted)
        var late = try await cluster.watch("web", after: .lastUpdate)
        _ = await cluster.follow(&late)
        #expect(late.outcome == .failed, "who comes later is told, too")
        #expect(late.services.first?.failures.first?.exitCode == 1)
        var present = try await cluster.watch("web", after: .presence)
        _ = await cluster.follow(&present)
        #expect(present.outcome == .done, "the old tasks are as they should be")
    }

    @Test func `keeps waiting for unschedulable tasks and reports the reason`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0") {
            $0.task.placement.constraints = ["node.labels.disk == ssd"]
        }
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch, for: .seconds(120))
        #expect(watch.outcome == nil)
        #expect(lines.count == 1, "one line for as long as nothing changes: \(lines)")
        #expect(watch.status.hasPrefix("web 0/3 no suitable node"))
    }

    @Test func `keeps waiting during a crash loop and reports each exit`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:crash", replicas: 1)
        var watch = try await cluster.watch("web")
        let lines = await cluster.follow(&watch, for: .seconds(60))
        #expect(watch.outcome == nil)
        #expect(lines.count(where: { $0.hasSuffix("task: non-zero exit (1)") }) > 3)
    }

    @Test func `a later deployment supersedes the wait for an earlier one`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:2.0" }
        var first = try await cluster.watch("web")
        _ = first.look(at: await cluster.session.snapshot())
        await cluster.pass(.seconds(1))
        try await cluster.update { $0.task.container.image = "web:3.0" }
        var second = try await cluster.watch("web")
        _ = await cluster.follow(&first)
        #expect(first.outcome == .superseded)
        #expect(try state(first).message.hasPrefix("superseded by another change at "))
        #expect(try state(first).message.hasSuffix("(image web:3.0)"))
        _ = await cluster.follow(&second)
        #expect(second.outcome == .done)
    }

    @Test func `removing the service ends the wait`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        var watch = try await cluster.watch("web")
        _ = try await cluster.session.perform(.removeService(cluster.service().id))
        _ = await cluster.follow(&watch)
        #expect(watch.outcome == .superseded)
        #expect(try state(watch) == .superseded("its removal"))
    }

    @Test func `follows another client's scaling unless waiting for a specific count`()
        async throws
    {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        var deployment = try await cluster.watch("web")
        var scaling = try await cluster.watch("web", replicas: 3)
        _ = deployment.look(at: await cluster.session.snapshot())
        try await cluster.update { $0.mode = .replicated(replicas: 5) }
        _ = await cluster.follow(&deployment)
        #expect(deployment.outcome == .done && deployment.services.first?.up == 5)
        _ = await cluster.follow(&scaling)
        #expect(scaling.outcome == .superseded)
    }

    @Test func `a scale-down is done once the extra tasks are marked for removal`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0", replicas: 5)
        await cluster.pass(.seconds(30))
        var old = await cluster.session.snapshot()
        try await cluster.update { $0.mode = .replicated(replicas: 2) }
        let scaled = try await cluster.service()
        old.store.beginTransaction()
        old.store.put(scaled)
        var watch = try await cluster.watch("web", after: .lastUpdate, replicas: 2)
        _ = watch.look(at: old)
        #expect(watch.outcome == nil)
        #expect(watch.services.first?.state.message == "3 more than desired still running")
        _ = await cluster.follow(&watch)
        #expect(watch.outcome == .done && watch.services.first?.up == 2)
    }

    @Test func `a task that is expected to exit counts as done`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:oneshot", replicas: 1) {
            $0.task.restart = RestartPolicy(condition: .onFailure)
        }
        var watch = try await cluster.watch("web")
        await cluster.pass(.seconds(20))
        _ = await cluster.follow(&watch)
        #expect(watch.outcome == .done)
        try await cluster.create("web:oneshot", name: "job") {
            $0.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 2)
        }
        var job = try await cluster.watch("job")
        #expect(await cluster.follow(&job, for: .seconds(4)) == [])
        #expect(job.outcome == nil)
        _ = await cluster.follow(&job)
        #expect(job.outcome == .done && job.services.first?.up == 2)
    }

    @Test func `a global job is done when it has completed on every node`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("alpine", name: "job") {
            $0.mode = .globalJob
            $0.task.container.environment = ["NODE={{.Node.Hostname}}"]
            $0.task.container.command = ["sh", "-c", "if [ $NODE = node3 ]; then sleep 90; fi"]
        }
        var job = try await cluster.watch("job")
        _ = await cluster.follow(&job, for: .seconds(60))
        #expect(job.outcome == nil && job.services.first?.up == 2)
        _ = await cluster.follow(&job)
        #expect(job.outcome == .done && job.services.first?.up == 3)
    }

    @Test func `a global job is not done before its tasks appear`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("alpine", name: "job") { $0.mode = .globalJob }
        var job = try await cluster.watch("job")
        var early = await cluster.session.snapshot()
        for task in early.store.allTasks { early.store.remove(task.id) }
        _ = job.look(at: early)
        #expect(job.outcome == nil)
    }

    @Test func `reports a job that is waiting for a down node`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("alpine", name: "job") {
            $0.mode = .replicatedJob(maxConcurrent: 3, totalCompletions: 3)
            $0.task.container.command = ["sleep", "1d"]
        }
        await cluster.pass(.seconds(30))
        let node = try #require(await cluster.session.snapshot().store.nodes.last)
        _ = try await cluster.session.perform(.fault(.powerOff(node.id)))
        var job = try await cluster.watch("job")
        let lines = await cluster.follow(&job, for: .seconds(60))
        #expect(lines.contains { $0.contains("does not replace job tasks on a node that is down") })
    }

    @Test func `fails if a task exits with an error and is not restarted`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:exit7", replicas: 1) {
            $0.task.restart = RestartPolicy(condition: .none)
        }
        var watch = try await cluster.watch("web")
        _ = await cluster.follow(&watch)
        #expect(watch.outcome == .failed)
        #expect(
            try state(watch).message
                == "web.1 has ended (task: non-zero exit (7)), and the restart condition "
                + "is none; no new task starts until the service is updated"
        )
    }

    @Test func `a converged service is done on the first check`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        await cluster.pass(.seconds(60))
        var watch = try await cluster.watch("web", after: .lastUpdate)
        #expect(watch.look(at: await cluster.session.snapshot()).map(\.line) == ["web: done"])
        #expect(watch.outcome == .done)
    }

    @Test func `a requested rollback completes like any other update`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0")
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:2.0" }
        await cluster.pass(.seconds(60))
        let service = try await cluster.service()
        _ = try await cluster.session.perform(
            .rollbackService(service.id, version: service.meta.version)
        )
        var watch = try await cluster.watch("web")
        _ = await cluster.follow(&watch)
        #expect(watch.outcome == .done)
        #expect(try await cluster.service().spec.task.container.image == "web:1.0")
    }

    @Test func `reports a manually paused update`() async throws {
        let cluster = try await Waiting()
        try await cluster.create("web:1.0") { $0.update = UpdateConfig(delay: .seconds(5)) }
        await cluster.pass(.seconds(30))
        try await cluster.update { $0.task.container.image = "web:2.0" }
        var watch = try await cluster.watch("web")
        await cluster.pass(.seconds(3))
        try await cluster.update { $0.update?.delay = .seconds(30 * 24 * 3_600) }
        _ = await cluster.follow(&watch, for: .seconds(60))
        #expect(watch.outcome == nil)
        #expect(watch.status.contains("the update is paused"))
    }
}
