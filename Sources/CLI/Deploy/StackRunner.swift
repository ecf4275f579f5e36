import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// Runs a ``StackDeployment`` for the shell and the console, with the same warnings and waits.
struct StackRunner: Sendable {
    struct Outcome: Sendable {
        let stack: String
        let result: RolloutResult
        /// The number in the stack's history, or `nil` if the change was not recorded.
        let number: Int?
    }

    var wait: RolloutWait
    /// Whether to wait for the services, even if nothing else requires that.
    var waits = false

    private var session: any ClusterSession { wait.session }
    private var progress: ProgressLine { wait.progress }

    /// Waits until a removed stack with this name has no tasks left.
    func waitForRemoval(of stack: String) async throws {
        while !wait.isStopped() {
            let left = StoppingStackTasks(of: stack, in: await session.snapshot().store).count
            if left == 0 { return }
            progress.show(
                "stack \(stack) is still being removed: \(Amount.count(left, "task")) left to stop"
            )
            try await Task.sleep(for: .milliseconds(250))
        }
    }

    /// Deploys a stack's files, whose images have been resolved.
    func deploy(_ request: StackRequest) async throws -> Outcome {
        var work = self
        work.wait.gates = request.rollout.gates
        await warnOfBrokenRoutes(request)
        let snapshot = await session.snapshot()
        var deployment = try await beforeAnyChange {
            try StackDeployment(
                request,
                in: snapshot,
                owner: .current(),
                describedBy: RolloutDescriber()
            )
        }
        deployment.checksImages = true
        return try await work.run(deployment)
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
            result = try await waitForServices(of: runner.operation, wait)
        }
        if runner.number != nil, [.done, .failed].contains(result.outcome) {
            let snapshot = await session.snapshot()
            await session.storeOutcomes(of: deployment.stack, in: snapshot)
        }
        return Outcome(stack: deployment.stack, result: result, number: runner.number)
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

    private func waitForServices(of deployment: StackDeployment, _ wait: RolloutWait) async throws
        -> RolloutResult
    {
        let services = deployment.services
        guard let rollback = deployment.rollback, !waits else {
            return try await wait.follow(services, toEnd: waits)
        }
        // Another service that is already down must not keep the command running.
        let restored = RolloutWatch(services.filter { rollback.covers($0.name) })
        guard await wait.needsSupervision(restored) else {
            return await wait.currentProgress(at: RolloutWatch(services))
        }
        return try await wait.supervise(restored)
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
func beforeAnyChange<Value>(_ step: () async throws -> Value) async throws -> Value {
    do {
        return try await step()
    } catch  where !(error is CancellationError) {
        let message = (error as? StackError)?.advice ?? errorText(error)
        throw CLIError("\(message)\nNothing was changed, so there is nothing to undo.")
    }
}
