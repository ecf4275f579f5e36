import Basics
import ClusterSession
import Compose
import Console
import FoundationEssentials
import Localization
import Operations
import POSIX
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
        await warnOfVolumes(request, in: before)
        let waves = try await explainingFailure { () async throws(StackError) in
            try await StackDeployer(session: session).prepareWaves(request, report: report)
        }
        var deployment = StagedDeployment(
            of: stack,
            waves: waves,
            pruned: request.pruned(in: before),
            options: request.rollout,
            runner: .init(author: note.author, at: .now),
            in: await session.snapshot()
        )
        var wait = wait
        wait.stackOptions = RequestOptions(
            sendsRegistryAuth: request.options.sendsRegistryAuth,
            replacesSpec: true
        )
        let result = try await follow(&deployment, wait)
        let number = deployment.outcome == .done ? await remember(note, of: stack) : nil
        return (
            result,
            Outcome(
                services: [],
                index: PlanIndex(of: stack, in: result.snapshot.store),
                number: number
            )
        )
    }

    /// Undoes the unfinished deployment of a stack.
    func undo(_ record: DeploymentRecord, _ wait: RolloutWait) async throws -> RolloutResult {
        let started = record.progress.startedAt.toTheSecond.rfc3339
        progress.note(
            "undoing the deployment of stack \(record.stack) that \(record.progress.author) started at \(started)"
        )
        var deployment = StagedDeployment(
            undoing: record.stack,
            runner: .init(author: StackRecord.currentAuthor, at: .now),
            in: await session.snapshot()
        )
        return try await follow(&deployment, wait)
    }

    private func follow(_ deployment: inout StagedDeployment, _ wait: RolloutWait) async throws
        -> RolloutResult
    {
        deployment.allowsNoEligibleNode = wait.allowsNoEligibleNode
        let stack = deployment.stack
        let choices =
            "Run the same command again to resume the deployment, or skep rollout abort \(stack) to undo it."
        var result: RolloutResult
        do {
            result = try await wait.wait(for: &deployment)
        } catch {
            // An unstructured task still runs after this one was canceled.
            await Task { [deployment] in
                guard let command = deployment.release(in: await session.snapshot().store) else {
                    return
                }
                _ = try? await session.perform(command)
            }.value
            progress.warn(choices)
            throw error
        }
        result.isRolledBack = deployment.isUndone
        if let failure = deployment.failure { result.notes.append("skep: \(failure)") }
        if deployment.isUndone {
            result.notes.append("Stack \(stack) is back at its last good release.")
            if !deployment.progress.jobs.isEmpty {
                result.notes.append(deployment.progress.jobsText.english)
            }
        } else if deployment.outcome != .done, deployment.progress.wave > 0,
            DeploymentRecord(of: stack, in: result.snapshot.store)?.isActive(
                at: result.snapshot.now
            ) == false
        {
            result.notes.append(choices)
        }
        return result
    }
}
