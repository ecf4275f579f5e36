import ClusterSession
import Compose
import Grammar
import Localization
import Operations
import Reports
import Sending
import Stacks
import SwarmModel
import SwarmStore

/// Runs a ``StackDeployment`` for the shell and the console, with the same warnings and waits.
struct StackRunner: Sendable {
    var wait: RolloutWait

    private var session: any ClusterSession { wait.session }
    private var progress: any FrontEnd { wait.progress }

    /// Waits until a removed stack with this name has no tasks left.
    func waitForRemoval(of stack: String) async throws {
        var clock = ProgressClock()
        while !progress.isStopped {
            let snapshot = await session.snapshot()
            let left = StoppingStackTasks(of: stack, in: snapshot.store).tasks
            if left.isEmpty { return }
            clock.observe(left, in: snapshot.store, now: snapshot.now)
            try wait.checkProgress(clock, now: snapshot.now)
            progress.show(
                "stack \(stack) is still being removed: \(Amount.count(left.count, "task")) left to stop"
            )
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Deploys a stack's files, whose images have been resolved.
    func deploy(_ request: StackRequest) async throws -> Outcome {
        var work = self
        work.wait.gates = request.rollout.gates
        try await beforeAnyChange { try await prepareTasks(for: request) }
        await warnOfBrokenRoutes(request)
        let snapshot = await session.snapshot()
        if !snapshot.store.services(of: .stack(request.name.text)).isEmpty {
            work.wait.undoCommands = ["skep rollout undo \(request.name.text)"]
        }
        var deployment = try await beforeAnyChange {
            try wait.checkDetaching(from: request.sentSpecs(in: snapshot.store), in: snapshot)
            return try StackDeployment(
                request,
                in: snapshot,
                owner: .current(),
                describedBy: RolloutDescriber()
            )
        }
        deployment.checksImages = true
        return try await work.run(deployment)
    }

    /// Makes sure that the new tasks can start, and that no run is in their way.
    private func prepareTasks(for request: StackRequest) async throws {
        let store = await session.snapshot().store
        let unpullable = request.unpullableSpecs(in: store)
        var runs = request.awaitedRuns(in: store)
        if unpullable.isEmpty, runs.isEmpty { return }
        try request.check(in: store)
        if wait.isDetached, let run = runs.first {
            throw RunError(
                "skep must stay until \(run.name) has exited, so remove --detach. To stop that run, add --accept job:\(run.name)."
            )
        }
        try await wait.provideImages(of: unpullable, accepting: request.rollout.accepted)
        while let run = runs.first {
            if progress.isStopped { throw CancellationError() }
            progress.show(
                "waiting for \(run.name) to exit; --accept job:\(run.name) stops it instead"
            )
            try await NodeRunner(session: session, progress: progress).pause()
            let store = await session.snapshot().store
            runs.removeAll { store.service($0.id)?.isRunningOnce(in: store) != true }
        }
    }

    /// Runs the plan that an interrupted deployment has recorded.
    func resume(_ plan: DeploymentPlan, of stack: String) async throws -> Outcome {
        var deployment = StackDeployment(
            of: stack,
            plan,
            owner: .current(),
            describedBy: RolloutDescriber()
        )
        deployment.checksImages = true
        return try await run(deployment)
    }

    /// Pass `checksImages` unless a preview has already checked them.
    func undo(_ rollback: StackRollback, checksImages: Bool) async throws -> Outcome {
        var deployment = StackDeployment(
            rollback,
            owner: .current(),
            describedBy: RolloutDescriber()
        )
        deployment.checksImages = checksImages
        deployment.plan.sendsRegistryAuth = wait.sendsRegistryAuth
        deployment.plan.allowsNoEligibleNode = wait.allowsNoEligibleNode
        deployment.plan.accepted = wait.accepted.map(\.description)
        return try await run(deployment)
    }

    private func warnOfBrokenRoutes(_ request: StackRequest) async {
        let store = await session.snapshot().store
        // A forecast delays the deployment.
        guard store.services.contains(where: \.spec.isProxy) else { return }
        let expected = await ExpectedResult(before: store, progress) { () throws(EngineError) in
            try await session.rehearse(request.dryRun)
        }
        for warning in expected?.warnings ?? [] where [.unreachable, .data].contains(warning.cause)
        {
            progress.warnOnce(warning.message)
        }
    }

    // MARK: - Running

    private func run(_ deployment: StackDeployment) async throws -> Outcome {
        try await session.writeGate.check()
        var wait = wait
        wait.sendsRegistryAuth = deployment.plan.sendsRegistryAuth
        wait.accepted = deployment.plan.acceptances
        wait.skipped = deployment.skippedServices
        if deployment.isStaged { wait.canaryStop = .never }
        var runner = OperationRunner(
            deployment,
            accepted: wait.accepted,
            timeout: deployment.isStaged ? wait.timeout?.duration : nil
        )
        var loop: OperationLoop<StackDeployment> = wait.loop()
        loop.concurrentRequests = await session.snapshot().concurrentRequests
        var printed = 0
        loop.save = { deployment in
            for message in deployment.messages[printed...] {
                if message.isWarning {
                    progress.warnOnce(message.text)
                } else {
                    progress.note(message.text)
                }
            }
            printed = deployment.messages.count
        }

        let result: RolloutResult
        if deployment.isStaged {
            result = try await follow(&runner, in: loop, wait)
        } else {
            try await send(&runner, in: loop)
            // A deployment without changes has no record, so an undo would revert the one before it.
            if runner.number == nil { wait.undoCommands = [] }
            result = try await wait.wait(for: RolloutWatch(runner.services))
        }
        if runner.number != nil, [.done, .failed].contains(result.outcome) {
            let snapshot = await session.snapshot()
            await session.storeOutcomes(of: deployment.stack, in: snapshot)
        }
        var outcome = Outcome(reporting: result)
        let index = PlanIndex(of: deployment.stack, in: result.snapshot.store)
        outcome.report?.facts += [
            .init(key: "Stack", value: .string(deployment.stack)),
            .init(key: "Index", value: .number("\(index)")),
            .init(key: "Deploy", value: runner.number.map { .number("\($0)") } ?? .null),
        ]
        return outcome
    }

    private func send(
        _ runner: inout OperationRunner<StackDeployment>,
        in loop: OperationLoop<StackDeployment>
    ) async throws {
        var loop = loop
        loop.interval = .milliseconds(20)
        loop.abandonsRequests = true
        loop.report = { _, snapshot in progress.reportSilence(of: snapshot) }
        do {
            try await loop.run(&runner)
        } catch {
            throw runner.operation.error ?? error
        }
        if let error = runner.operation.error { throw error }
    }

    private func follow(
        _ runner: inout OperationRunner<StackDeployment>,
        in loop: OperationLoop<StackDeployment>,
        _ wait: RolloutWait
    ) async throws -> RolloutResult {
        let stack = runner.stack
        let choices =
            "Run the same command again to resume the deployment, or skep rollout abort \(QuotedCommand.quoted(stack)) to undo it."
        var result: RolloutResult
        do {
            result = try await wait.follow(&runner, in: loop)
        } catch {
            if !runner.plan.waves.isEmpty { progress.warn(choices) }
            throw error
        }
        if let failure = runner.failure { result.notes.append("skep: \(failure)") }
        if let rollback = runner.rollback, rollback.isComplete { result.add(rollback) }
        let now = result.snapshot.now
        if runner.outcome != .done, runner.wave > 0,
            let left = UnfinishedDeployment(of: stack, in: result.snapshot.store, now: now),
            !left.record.isActive(at: now)
        {
            result.notes.append(choices)
        }
        return result
    }
}

extension RolloutResult {
    /// Adds what a complete rollback has restored.
    fileprivate mutating func add(_ rollback: RollbackSender) {
        isRolledBack = !rollback.isSuperseded
        restored = Set(rollback.sent.keys)
        var summary = rollback.summary.map(\.english)
        let stack = rollback.scope.stack
        let untouched = snapshot.store.services(of: .stack(stack)).filter {
            rollback.scope.kept[$0.name] == nil && rollback.sent[$0.name] == nil
        }
        let failing = untouched.filter {
            ReleaseVerdict(of: $0, in: snapshot.store, now: snapshot.now) == .failing
        }
        let canaries = untouched.filter { $0.spec.canary != nil }
        let ended = "The deployment of stack \(stack) has ended."
        if !failing.isEmpty {
            summary[0] = "\(ended) Still on a failed release: \(Amount.list(failing.map(\.name)))"
        } else if !canaries.isEmpty {
            summary[0] = ended
        }
        if !canaries.isEmpty {
            summary.append(
                "An earlier canary of \(Amount.list(canaries.map(\.name))) is still in progress. "
                    + "To end it too, run skep rollout abort \(QuotedCommand.quoted(stack))."
            )
        }
        notes += summary
    }
}

/// Runs a step of a deployment that leaves no record, so that an undo would revert the deployment before it.
package func beforeAnyChange<Value>(_ step: () async throws -> Value) async throws -> Value {
    do {
        return try await step()
    } catch  where !(error is CancellationError) {
        let message = (error as? StackError)?.advice ?? errorText(error)
        throw RunError(refusing: "\(message)\nNothing was changed, so there is nothing to undo.")
    }
}
