import Basics
import ClusterSession
import Localization
package import Operations
import SwarmModel
import SwarmStore

/// Runs the undo of a stack that a dialog has shown.
package struct UndoStack: Procedure, Hashable {
    private let rollback: StackRollback

    package init(_ rollback: StackRollback) { self.rollback = rollback }

    package var title: String? { "rollout undo \(rollback.stack)" }

    package func run(in context: RunContext) async throws -> Outcome {
        try await StackRunner(wait: context.wait).undo(rollback, checksImages: true)
    }
}

extension RunContext {
    func rollBack(stack: String, to target: StackRollbackRequest.Target, allAtOnce: Bool = false)
        async throws -> Outcome
    {
        let snapshot = await session.snapshot()
        let plan: StackRollbackPlan
        do {
            plan = try StackRollbackRequest(
                stack,
                to: target,
                allAtOnce: allAtOnce,
                accepting: accepted
            ).plan(in: snapshot)
        } catch {
            throw failure(error, of: stack, now: snapshot.now)
        }
        let joined = plan.rollback.joined.compactMap { snapshot.store.service(named: $0)?.spec }
        let specs = plan.steps.changes.compactMap(\.command.spec) + joined
        try wait.checkDetaching(from: specs, in: snapshot)
        if wait.isDetached, plan.rollback.takesLock {
            throw RunError("skep must stay to end the deployment of \(stack), so remove --detach")
        }
        try await preview(plan, in: snapshot.store)
        if isDryRun { return .done }
        try await progress.confirm("Roll back stack \(stack)?")
        var runner = StackRunner(wait: wait)
        runner.wait.accepted = accepted
        return try await reportingTemporaryConfigs(of: specs) {
            try await runner.undo(plan.rollback, checksImages: false)
        }
    }

    /// Prints the plan with its risks, and throws if an old image is gone.
    private func preview(_ plan: StackRollbackPlan, in store: Store) async throws {
        progress.note(plan.headline.english)
        for step in plan.steps.changes {
            let line = step.line(in: store).english
            if step.action == .remove { progress.warn(line) } else { progress.note(line) }
        }
        for note in plan.notes { progress.note(note.english) }
        try await wait.checkImages(of: plan.steps.releases, accepting: accepted, isDryRun: isDryRun)
        for warning in plan.warnings { progress.warn(warning.english) }
        guard isDryRun || progress.needsConfirmation else { return }
        let expected = await ExpectedResult(before: store, progress) { () throws(EngineError) in
            try await session.rehearse(plan.rollback.dryRun(accepting: accepted))
        }
        for warning in expected?.warnings ?? [] { progress.warn(warning.message) }
        if let expected { progress.note(expected.summary) }
    }

    private func failure(_ rejection: StackRollbackRequest.Rejection, of stack: String, now: Moment)
        -> any Error
    {
        let text = rejection.text(stack: stack).english
        switch rejection {
        case .notAdmitted(let refusal): return refusal
        case .impossible: return RunError(refusing: text)
        case .unclear(_, let choices):
            for choice in choices {
                let option = choice.release.map { " --to \($0)" } ?? ""
                progress.warn(
                    "\(choice.summary), released \(Age.text(now - choice.releasedAt)) ago: skep rollout undo \(choice.name)\(option)"
                )
            }
            return RunError(
                refusing: "\(text)\nRun the commands above for the services that you mean."
            )
        }
    }
}
