import Basics
import ClusterSession
import Compose
import Grammar
import Localization
import Operations
import POSIX
import Reports
import StackDeployment
import SwarmModel
import SwarmStore

// Deployments with --ordered or --atomic.
extension StackWork {
    /// Deploys the stack in waves and waits for the result.
    func deployInWaves(_ request: StackRequest, message: String, _ wait: RolloutWait) async throws
        -> (RolloutResult, Outcome)
    {
        let before = await session.snapshot().store
        let (stack, note) = (request.name.text, StackRecord(of: request, message, in: before))
        let waves = try await explainingFailure { () async throws(StackError) in
            try await StackDeployer(session: session).prepareWaves(request, report: report)
        }
        var plan = DeploymentPlan(waves: waves)
        plan.pruned = request.pruned(in: before)
        plan.isAtomic = request.rollout.isAtomic
        plan.sendsRegistryAuth = request.options.sendsRegistryAuth
        plan.allowsNoEligibleNode = wait.allowsNoEligibleNode
        plan.hasGates = !wait.automaticGates.isEmpty
        plan.accepted = request.rollout.accepted.map(\.description)
        plan.message = note.message
        plan.files = note.files
        plan.changes = note.changes
        let takesOver = request.rollout.accepted.accepts(.operation, service: stack, node: stack)
        return try await deploy(
            plan,
            of: stack,
            isForced: request.rollout.isForced || takesOver,
            wait
        )
    }

    /// Runs a new plan, or the one that an interrupted deployment has recorded.
    func deploy(_ plan: DeploymentPlan, of stack: String, isForced: Bool, _ wait: RolloutWait)
        async throws -> (RolloutResult, Outcome)
    {
        let owner = OperationOwner.current()
        var deployment = StagedDeployment(
            of: stack,
            plan,
            isForced: isForced,
            owner: owner,
            describedBy: RolloutDescriber()
        )
        deployment.checksImages = true
        var wait = wait
        wait.sendsRegistryAuth = plan.sendsRegistryAuth
        wait.accepted = plan.accepted.compactMap { RiskAcceptance($0) }
        var runner = OperationRunner(
            deployment,
            accepted: wait.accepted,
            timeout: wait.timeout?.duration
        )
        let result = try await follow(&runner, wait)
        var note = StackRecord(
            moment: owner.startedAt,
            author: owner.author,
            files: plan.files,
            message: plan.message,
            changes: plan.changes
        )
        note.deltas = runner.operation.deltas(in: result.snapshot.store)
        let number = result.outcome == .done ? await remember(note, of: stack) : nil
        let index = PlanIndex(of: stack, in: result.snapshot.store)
        return (result, Outcome(services: [], index: index, number: number))
    }

    private func follow(_ deployment: inout OperationRunner<StagedDeployment>, _ wait: RolloutWait)
        async throws -> RolloutResult
    {
        try await session.writeGate.check()
        let stack = deployment.stack
        let choices =
            "Run the same command again to resume the deployment, or skep rollout abort \(stack) to undo it."
        var result: RolloutResult
        do {
            result = try await wait.follow(&deployment)
        } catch {
            progress.warn(choices)
            throw error
        }
        result.add(deployment.failure, deployment.rollback)
        if deployment.outcome != .done, deployment.progress.wave > 0,
            let left = UnfinishedDeployment(
                of: stack,
                in: result.snapshot.store,
                now: result.snapshot.now
            ),
            !left.record.isActive(at: result.snapshot.now)
        {
            result.notes.append(choices)
        }
        return result
    }
}
