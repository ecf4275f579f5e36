import Basics
import SwarmModel
import SwarmStore
import Testing

@testable import Operations

struct StackDeploymentTests {
    private var cluster: TestCluster

    init() throws {
        cluster = try TestCluster()
        for name in ["db", "web"] {
            try cluster.create(name, replicas: 2) { $0.labels[StackLabel.namespace] = "s" }
        }
    }

    private var record: DeploymentRecord? { DeploymentRecord(of: "s", in: cluster.store) }
    private var unfinished: UnfinishedDeployment? {
        UnfinishedDeployment(of: "s", in: cluster.store, now: cluster.now)
    }
    private func undo(by name: String) -> StackDeployment {
        let progress = record?.progress ?? .init(author: "", startedAt: WallTime(nanoseconds: 0))
        let abort = cluster.log.abort(progress, progress.scope(of: "s"))
        return StackDeployment(abort, owner: .named(name), describedBy: nil)
    }

    /// Plans one wave for each of db, migrate, extra and web.
    ///
    /// Only db and web exist at first.
    private func deployment(
        web: String = "plain:2.0",
        migration: String = "plain:exit0",
        isAtomic: Bool = true,
        by name: String = "a"
    ) -> StackDeployment {
        let waves = [
            ("db", "plain:2.0"), ("migrate", migration), ("extra", "plain:2.0"), ("web", web),
        ].map { name, image in
            let stored = cluster.store.service(named: name)?.userSpec
            var spec = stored ?? ServiceSpec(name: name)
            (spec.task.container.image, spec.labels[StackLabel.namespace]) = (image, "s")
            if name == "migrate" {
                (spec.mode, spec.task.restart) = (
                    .replicatedJob(maxConcurrent: 1, totalCompletions: 1),
                    RestartPolicy(condition: .none)
                )
            }
            return [
                DeploymentPlan.Item(
                    name: name,
                    spec: stored?.task.container.image == image ? nil : spec,
                    replacing: cluster.store.service(named: name)
                )
            ]
        }
        var plan = DeploymentPlan(waves: waves)
        plan.isAtomic = isAtomic
        return StackDeployment(of: "s", plan, owner: .named(name), describedBy: nil)
    }

    /// Runs a deployment until it ends, or until skep crashes after a number of commands.
    ///
    /// - Parameters:
    ///   - deployment: The deployment.
    ///   - limit: The number of commands before the crash.
    ///   - losesResponses: Whether each command takes effect but appears to have timed out.
    /// - Returns: The deployment's final state.
    @discardableResult
    private mutating func run<Work: RolloutFollowing>(
        _ deployment: Work,
        crashAfter limit: Int = .max,
        losesResponses: Bool = false
    ) -> Work {
        var (deployment, sent) = (OperationRunner(deployment), 0)
        for _ in 0..<1_000 where deployment.outcome == nil {
            for command in deployment.step(cluster.snapshot).map(\.command) {
                guard sent < limit else { return deployment.operation }
                sent += 1
                let result = cluster.recorded(command)
                deployment.receive(
                    losesResponses ? .failure(EngineError(status: 0, message: "lost")) : result,
                    now: cluster.now
                )
            }
            cluster.run(.milliseconds(500))
        }
        return deployment.operation
    }

    private var migrations: Int { cluster.store.allTasks.count { $0.serviceName == "migrate" } }
    private var images: Set<String> { Set(["db", "extra", "web"].flatMap { cluster.images($0) }) }

    @Test(arguments: 1...11)
    mutating func `the recorded plan resumes a deployment, and runs its job once`(commands: Int)
        throws
    {
        run(deployment(), crashAfter: commands)
        cluster.run(.seconds(61))
        let plan = try #require(unfinished?.plan)
        let resumed = run(StackDeployment(of: "s", plan, owner: .named("b"), describedBy: nil))
        #expect(plan.isAtomic && resumed.outcome == .done)
        #expect(images == ["plain:2.0"] && migrations == 1 && record == nil)
    }

    @Test mutating func `a recorded plan that changes another stack is ignored`() throws {
        try cluster.create("foreign")
        let item = DeploymentPlan.Item(name: "foreign", spec: try cluster.service("foreign").spec)
        let plan = DeploymentPlan(waves: [[item]])
        run(StackDeployment(of: "s", plan, owner: .named("a"), describedBy: nil), crashAfter: 1)
        #expect(try #require(unfinished).plan == nil)
    }

    @Test(arguments: [false, true])
    mutating func `each wave starts after the one before, and a job runs once`(losesResponses: Bool)
        throws
    {
        try cluster.create("migrate") {
            $0.mode = .replicatedJob(maxConcurrent: 1, totalCompletions: 1);
            $0.task.container.image = "other:exit0"
        }
        let before = try cluster.service("migrate").jobStatus?.iteration
        #expect(run(deployment(), losesResponses: losesResponses).outcome == .done)
        let tasks = cluster.store.allTasks.filter {
            $0.image.hasPrefix("plain:") && $0.image != "plain:1.0"
        }
        #expect(
            tasks.sorted { $0.meta.createdAt < $1.meta.createdAt }.map(\.serviceName) == [
                "db", "db", "migrate", "extra", "web", "web",
            ]
        )
        #expect(
            try cluster.service("migrate").jobStatus?.iteration == before.map { $0 + 1 }
                && record == nil
        )
    }

    @Test mutating func `a failure in the last wave undoes the others, but not the job`() throws {
        let specs = cluster.store.services.map(\.spec)
        let result = run(deployment(web: "plain:crash"))
        #expect(
            result.outcome == .failed && result.isUndone
                && result.lock?.progress.jobs == ["migrate"]
        )
        #expect(cluster.store.services.map(\.spec).filter { !$0.mode.isJob } == specs)
        #expect(images == ["plain:1.0"] && migrations == 1 && record == nil)
    }

    @Test mutating func `a failed migration stops the deployment, and runs again on a retry`()
        throws
    {
        #expect(run(deployment(migration: "plain:exit1", isAtomic: false)).outcome == .failed)
        #expect(
            cluster.images("web") == ["plain:1.0", "plain:1.0"]
                && record?.isActive(at: cluster.now) == false
        )
        let iteration = try cluster.service("migrate").jobStatus?.iteration
        run(deployment(migration: "plain:exit1", by: "b"))
        #expect(try cluster.service("migrate").jobStatus?.iteration != iteration)
        #expect(images == ["plain:1.0"])
    }

    @Test(arguments: 1...11, [false, true])
    mutating func `after a crash, another skep resumes or undoes the deployment`(
        commands: Int,
        undoes: Bool
    ) throws {
        try #require(run(deployment(), crashAfter: commands).outcome == nil)
        #expect(run(deployment(by: "b")).failure?.contains("(running, started by a ") == true)
        cluster.run(.seconds(60))
        let outcome = undoes ? run(undo(by: "c")).outcome : run(deployment(by: "c")).outcome
        #expect(outcome == .done && record == nil && migrations <= 1)
        #expect(images == [undoes ? "plain:1.0" : "plain:2.0"])
    }

    @Test mutating func `an undo continues a rollback that Swarm has paused`() throws {
        try cluster.docker(
            try cluster.update("db") {
                $0.rollback = UpdateConfig(
                    parallelism: 1,
                    delay: .seconds(40),
                    monitor: .seconds(60)
                )
            }
        )
        run(deployment(), crashAfter: 5)
        cluster.run(.seconds(60))
        let db = try cluster.service("db")
        try cluster.docker(.rollbackService(db.id, version: db.meta.version))
        cluster.run(.seconds(20))
        let restored = try #require(cluster.running("db").first { $0.image == "plain:1.0" })
        try cluster.docker(.stopContainer(restored.id, grace: .zero))
        cluster.run(.seconds(60))
        try #require(try cluster.service("db").updateStatus?.state == .rollbackPaused)
        let result = run(undo(by: "b"))
        #expect(result.outcome == .done && record == nil && images == ["plain:1.0"])
    }

    @Test mutating func `an undo keeps a service that another client has deployed since`() throws {
        run(deployment(), crashAfter: 5)
        try cluster.docker(try cluster.update("db") { $0.task.container.image = "plain:9.0" })
        run(undo(by: "b"))
        cluster.run(.seconds(30))
        #expect(cluster.images("db") == ["plain:9.0", "plain:9.0"])
    }

    @Test mutating func `a release that replaces the wave's before its wait begins supersedes it`()
        throws
    {
        var deployment = OperationRunner(deployment(isAtomic: false))
        while try cluster.service("db").spec.task.container.image != "plain:2.0" {
            cluster.step(&deployment)
        }
        try cluster.docker(try cluster.update("db") { $0.task.container.image = "plain:3.0" })
        #expect(run(deployment.operation).outcome == .superseded)
    }

    @Test mutating func `a migration that fails during a deployment is not run again`() throws {
        try cluster.create("setup", replicas: 1) {
            $0.task.container.image = "alpine"
            $0.task.container.args = ["sh", "-c", "sleep 100; exit 1"]
            $0.task.restart = RestartPolicy(condition: .none)
            $0.labels[StackLabel.namespace] = "s"
        }
        try #require(cluster.running("setup").count == 1)
        let plan = DeploymentPlan(waves: [[DeploymentPlan.Item(name: "setup", spec: nil)]])
        var deployment = OperationRunner(
            StackDeployment(of: "s", plan, owner: .named("a"), describedBy: nil)
        )
        cluster.step(&deployment)
        cluster.run(.seconds(120))
        #expect(run(deployment.operation).outcome == .failed)
        #expect(cluster.store.tasks(of: try cluster.service("setup").id).count == 1)
    }

    // MARK: - Records that later releases have outdated

    private mutating func release(_ name: String, _ change: (inout ContainerSpec) -> Void) throws {
        try cluster.docker(try cluster.update(name) { change(&$0.task.container) })
        cluster.run(.seconds(90))
    }

    @Test(arguments: ["plain:1.0", "plain:3.0"])
    mutating func `an atomic deployment returns to the stack that docker has repaired`(web: String)
        throws
    {
        run(deployment(web: "plain:crash", isAtomic: false))
        try release("web") { $0.image = web }
        #expect(run(deployment(web: "plain:exit1", by: "b")).isUndone)
        #expect(cluster.images("web") == [web, web])
        #expect(cluster.images("db") == ["plain:2.0", "plain:2.0"])
        #expect(cluster.images("extra") == ["plain:2.0"])
    }

    @Test mutating func `a repair ends the operation`() throws {
        run(deployment(web: "plain:crash", isAtomic: false))
        cluster.run(.seconds(300))
        #expect(unfinished?.baselines.map(\.name) == ["db", "extra", "web"])
        try release("web") { $0.image = "plain:3.0" }
        #expect(Claim.all(in: cluster.store, now: cluster.now).isEmpty)
        let abort = run(undo(by: "b"))
        #expect(abort.keptServices == ["db", "extra", "web"] && abort.outcome == .superseded)
        #expect(images == ["plain:2.0", "plain:3.0"])
    }

    @Test mutating func `an undo keeps a later release that has the same image`() throws {
        run(deployment(web: "plain:crash", isAtomic: false))
        try release("db") { $0.hostname = "fixed" }
        #expect(run(undo(by: "b")).keptServices == ["db", "extra"])
        #expect(try cluster.service("db").spec.task.container.hostname == "fixed")
        #expect(cluster.images("web") == ["plain:1.0", "plain:1.0"])
    }

    @Test(arguments: ["db", "web"])
    mutating func `a resumed deployment keeps a later release`(name: String) throws {
        run(deployment(), crashAfter: 5)
        cluster.run(.seconds(10))
        try release(name) { $0.image = "plain:9.0" }
        let plan = try #require(unfinished?.plan)
        run(StackDeployment(of: "s", plan, owner: .named("b"), describedBy: nil))
        #expect(cluster.images(name) == ["plain:9.0", "plain:9.0"])
        #expect(cluster.images("extra") == ["plain:2.0"])
    }

    @Test mutating func `a failed fix removes no working service of an earlier deployment`() {
        run(deployment(web: "plain:crash", isAtomic: false))
        run(deployment(web: "plain:exit1", by: "b"))
        #expect(cluster.images("extra") == ["plain:2.0"])
        #expect(cluster.images("db") == ["plain:1.0", "plain:1.0"])
    }

    @Test(arguments: [(61, false), (4_000, true)])
    mutating func `a resumed atomic deployment removes its additions only while they are new`(
        seconds: Int,
        isKept: Bool
    ) throws {
        var first = deployment(web: "plain:crash")
        try cluster.follow(&first) { $0.wave == 4 }
        cluster.run(.seconds(seconds))
        #expect(run(deployment(web: "plain:crash", by: "b")).isUndone)
        #expect(cluster.images("extra").isEmpty != isKept)
    }

    @Test(arguments: ["plain:2.0", "plain:crash"], [false, true])
    mutating func `later waves and the rollback keep a scale`(web: String, isResumed: Bool) throws {
        var first = deployment(web: web)
        try cluster.follow(&first) { !$0.services.isEmpty }
        for name in ["db", "web"] {
            try cluster.docker(try cluster.update(name) { $0.mode = .replicated(replicas: 3) })
        }
        if isResumed {
            cluster.run(.seconds(61))
            first = StackDeployment(
                of: "s",
                try #require(unfinished?.plan),
                owner: .named("b"),
                describedBy: nil
            )
        }
        run(first)
        let expected = web == "plain:crash" ? "plain:1.0" : web
        #expect(
            cluster.images("db") + cluster.images("web") == Array(repeating: expected, count: 6)
        )
    }

    @Test(arguments: [false, true])
    mutating func `a later wave stops at a release or removal by another client`(isRemoved: Bool)
        throws
    {
        var first = deployment()
        try cluster.follow(&first) { !$0.services.isEmpty }
        try cluster.docker(
            isRemoved
                ? .removeService(cluster.service("web").id)
                : cluster.update("web") { $0.task.container.image = "plain:9.0" }
        )
        #expect(run(first).outcome == .superseded)
        #expect(
            cluster.store.service(named: "web")?.spec.task.container.image
                == (isRemoved ? nil : "plain:9.0")
        )
    }

    @Test mutating func `a lost response does not make a wave revert a scale`() throws {
        let web = try cluster.service("web")
        var spec = web.spec
        spec.mode = .replicated(replicas: 1)
        var sender = StepSender()
        sender.add([
            DeploymentStep(
                DeploymentPlan.Item(name: "web", spec: spec, replacing: web),
                in: cluster.store
            )
        ])
        _ = sender.nextSteps(atMost: 1, in: cluster.store)
        for command in sender.send(in: cluster.store).commands {
            try cluster.docker(command)
            _ = sender.receive(.failure(.noLeader), of: command)
        }
        try cluster.docker(try cluster.update("web") { $0.mode = .replicated(replicas: 6) })
        let steps = sender.nextSteps(atMost: 1, in: cluster.store)
        #expect(steps.isEmpty)
    }

    @Test mutating func `an atomic rollback keeps the fix of a service that had never worked`()
        throws
    {
        try cluster.create("extra", replicas: 1) {
            $0.labels[StackLabel.namespace] = "s"
            $0.task.container.image = "plain:crash"
        }
        let result = run(deployment(web: "plain:crash"))
        #expect(result.rollback?.scope.kept["extra"] == .noGoodRelease)
        #expect(
            cluster.images("extra") == ["plain:2.0"] && cluster.images("db").first == "plain:1.0"
        )
    }

    @Test mutating func `an atomic rollback changes nothing if an old build is gone`() throws {
        var first = deployment(web: "plain:crash")
        first.checksImages = true
        try cluster.follow(&first) { !$0.effects.isEmpty }
        first.finish(try #require(first.effects.first), .failed("gone"), now: cluster.now)
        #expect(run(first).failure?.hasSuffix("the rollback failed: gone") == true)
        #expect(cluster.images("db") == ["plain:2.0", "plain:2.0"] && record != nil)
    }

    @Test
    mutating func `an undo does not succeed if an interrupted rollback has restored everything`()
        throws
    {
        let start = cluster
        var checked = 0
        for commands in 1...40 {
            cluster = start
            run(deployment(web: "plain:crash"), crashAfter: commands)
            guard record?.progress.isUndoing == true else { continue }
            try cluster.superviseAll(90)
            guard images == ["plain:1.0"], cluster.images("web").count == 2 else { continue }
            #expect(cluster.undoRejection.contains("has left nothing to restore"))
            checked += 1
        }
        #expect(checked > 0)
    }
}

extension StackDeployment {
    fileprivate var isUndone: Bool { rollback?.isComplete == true }

    fileprivate var keptServices: [String] {
        (rollback?.scope.kept ?? [:]).filter { $1 == .laterRelease }.keys.sorted()
    }
}
