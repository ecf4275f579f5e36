import ArgumentParser
import Basics
import ClusterSession
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel
import SwarmStore

/// `skep rollout undo NAME`: returns a service or a stack to its previous good release.
struct RolloutUndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Roll back to the previous good release.",
        discussion: """
            Rolls back a service or a stack. Failed releases are skipped, and a second undo \
            goes further back. For a stack, undo restores all service specs and removes \
            services that were added later. It does not change the contents of volumes.

            If the rollback needs a temporary update config, the command waits even without \
            --wait, so that it can restore the original config.

            Examples:
              skep rollout undo web --wait
              skep rollout undo shop --to 3
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @Option(
        help: ArgumentHelp(
            """
            Release or deployment to restore, from `skep rollout history`. (default: the \
            previous good one)
            """,
            valueName: "number"
        )
    )
    var to: Int?

    @Flag(help: "Do not exit until the rollback finishes.")
    var wait = false

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var risks: AcceptOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress) { session in
            let snapshot = await session.snapshot()
            let store = snapshot.store
            let history = StackHistory(of: name, in: store)
            let wait = waiting.wait(in: session, progress)
            // An unfinished deployment is not in the history yet, so an undo would go back too far.
            if to == nil, let deployment = try unfinishedDeployment(in: snapshot) {
                let admission = Admission(snapshot, accepting: risks.accept)
                if let refusal = admission.refusal(ofDeploying: name) { throw refusal }
                if dryRun.isSet { return deployment.previewUndo(in: store, progress) }
                try await HostingConsole.current?.confirm(
                    "Undo the unfinished deployment of stack \(name)?"
                )
                return try output.finish(
                    try await StackWork(session: session, progress: progress).undo(
                        deployment.record,
                        accepting: risks.accept,
                        wait
                    ),
                    after: progress
                )
            }
            if to == nil || history.records.isEmpty,
                let service = try? ServiceSelection.one(name, in: store)
            {
                let work = ServiceWork(session: session, progress: progress, accepted: risks.accept)
                if dryRun.isSet { return try await work.preview([(service, .rollback(to: to))]) }
                try await HostingConsole.current?.confirm("Roll back service \(service.name)?")
                try await work.change(service, .rollback(to: to))
                let watch = try await work.watch([service])
                let mustWait = await wait.needsSupervision(watch)
                return try await output.finish(watch, waits: self.wait || mustWait, wait)
            }
            let record = try record(in: history, snapshot)
            var request: StackRequest
            do { request = try StackRequest(restoring: record, as: name) } catch {
                throw Failure(error)
            }
            request.rollout.accepted = risks.accept
            let time = record.moment.toTheSecond.rfc3339
            progress.note("rolling back stack \(name) to deployment \(record.number) from \(time)")
            for line in Self.notes(on: record, in: history, store) { progress.note(line) }
            let work = StackWork(session: session, progress: progress)
            if dryRun.isSet {
                if let rejection = StackPlan(request, in: store).rejection {
                    throw Failure(rejection.message)
                }
                await work.preview(request, in: store)
                return .done
            }
            if let console = HostingConsole.current {
                await work.preview(request, in: store)
                try await console.confirm("Roll back stack \(name) to deployment \(record.number)?")
            }
            let outcome = try await work.deploy(
                request,
                message: record.undoMessage
            )
            let mustWait = await wait.needsSupervision(RolloutWatch(outcome.services))
            return try await output.finish(outcome, of: name, waits: self.wait || mustWait, wait)
        }
    }

    /// Returns the stack's unfinished deployment, if it is also the stack's latest release.
    ///
    /// - Throws: An error after a later release, because the history has neither of the two.
    private func unfinishedDeployment(in snapshot: ClusterSnapshot) throws -> UnfinishedDeployment?
    {
        let store = snapshot.store
        guard let record = DeploymentRecord(of: name, in: store) else { return nil }
        let released = record.releasedServices(in: store, now: snapshot.now)
        guard released.isEmpty else {
            throw Failure(
                """
                cannot roll back stack \(name): \(Amount.list(released)) changed after its \
                unfinished deployment, so the previous state of the stack is unclear. Roll back \
                one service with skep rollout undo SERVICE.
                """
            )
        }
        let deployment = UnfinishedDeployment(of: name, in: store, now: snapshot.now)
        if deployment?.removesWorkingStack == true {
            throw Failure(
                "cannot roll back stack \(name): it has no earlier release, and its services work. "
                    + "Deploy it again to finish its first deployment."
            )
        }
        return deployment
    }

    /// Names the services that do not get the release of the deployment, or get one without a digest.
    private static func notes(on target: StackRecord, in history: StackHistory, _ store: Store)
        -> [String]
    {
        let recorded = history.record(target.number)?.services ?? []
        return zip(recorded, target.services ?? []).flatMap { recorded, spec -> [String] in
            let isKept = store.service(named: spec.name)?.userSpec.isSameRelease(as: spec) == true
            let image = ImageMessages.short(spec.task.container.image)
            var notes = isKept ? [] : [spec.unpinnedWarning?.english].compactMap(\.self)
            if !recorded.isSameRelease(as: spec) {
                notes.append(
                    isKept
                        ? "stays on \(image), because it has no good release to return to"
                        : "returns to its last good release, \(image)"
                )
            }
            return notes.reversed().map { "\(spec.name): \($0)" }
        }
    }

    private func record(in history: StackHistory, _ snapshot: ClusterSnapshot) throws -> StackRecord
    {
        guard let last = history.records.last else {
            throw Failure(
                """
                \(name) is not a service or a stack with a deployment history. Use `skep \
                deploy` to record deployments.
                """
            )
        }
        if let to {
            if let record = history.record(to) { return record }
            let known = history.records.map { "\($0.number)" }.joined(separator: ", ")
            throw Failure(
                "deployment \(to) is not in the history of stack \(name) (available: \(known))"
            )
        }
        if let record = history.previousGood(in: snapshot.store, now: snapshot.now) {
            return record
        }
        guard history.records.count > 1 else {
            throw Failure(
                """
                cannot roll back: deployment \(last.number) is the only one in the history of \
                stack \(name)
                """
            )
        }
        throw Failure(
            "stack \(name) has no earlier good deployment. "
                + "Run skep rollout history \(name), and choose one with --to."
        )
    }
}

extension UnfinishedDeployment {
    /// Prints what undoing this unfinished deployment would do.
    func previewUndo(in store: Store, _ progress: ProgressLine) -> CommandEnd {
        progress.note(
            "would return the services of stack \(record.stack) to their releases before its unfinished deployment"
        )
        for baseline in baselines where baseline.undo(in: store) != nil {
            progress.note(baseline.undoText.english)
        }
        return .done
    }
}
