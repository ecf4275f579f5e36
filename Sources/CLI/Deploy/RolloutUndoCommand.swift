import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// `skep rollout undo NAME`: returns a service or a stack to its previous good release.
struct RolloutUndoCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Roll back to the previous good release.",
        discussion: """
            Rolls back a service or a stack, and skips failed releases. If a rollback is \
            running, undo joins it. After an undo has finished, another one goes further back. \
            For a stack, undo reverts what its last deployment changed, even if docker made \
            that deployment. It keeps later scaling, and does not change the contents of \
            volumes. It exits with 1 if there is nothing to restore, as after an automatic \
            rollback.

            Examples:
              skep rollout undo web
              skep rollout undo web --all-at-once
              skep rollout undo shop --to 3
              skep rollout undo shop --with-registry-auth
            """
    )

    @OptionGroup var arguments: UndoArguments

    func run(in console: HostingConsole?) async throws { try await arguments.run(in: console) }
}

/// The arguments and the work that this command shares with its short form.
struct UndoArguments: ParsableArguments {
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

    @Flag(help: "Replace all tasks at the same time, and keep the service's own rollback settings.")
    var allAtOnce = false

    /// Selects the stack if a service has the same name.
    @Flag(name: .customLong("stack"), help: .private)
    var isStack = false

    @OptionGroup var registryAuth: RegistryAuthOption
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console) { runner, snapshot in
            var runner = runner
            runner.wait.sendsRegistryAuth = registryAuth.isSet
            guard let service = try service(in: snapshot, runner.progress) else {
                return try await runner.rollBack(
                    stack: name,
                    to: to.map { .deployment($0) } ?? .previous,
                    allAtOnce: allAtOnce
                )
            }
            return try await runner.run(
                "Roll back service",
                [ServiceRequest(.rollback(to: to, allAtOnce: allAtOnce), of: service.id)]
            )
        }
    }

    /// Returns the service with the name, or `nil` if the name means a stack.
    private func service(in snapshot: ClusterSnapshot, _ progress: ProgressLine) throws -> Service?
    {
        let store = snapshot.store
        let hasHistory = store.configs.contains { $0.stack == name && StackEntry.isRecord($0) }
        let isUnfinished = DeploymentRecord(of: name, in: store) != nil
        if isStack || (to == nil ? isUnfinished : hasHistory) { return nil }
        // A removed stack keeps its history, and its name can be the prefix of another service.
        if hasHistory, store.service(named: name) == nil { return nil }
        if let service = try? ServiceSelection(in: store, progress).one(name) { return service }
        if store.services.contains(where: { $0.stack == name }) { return nil }
        throw CLIError(noSuch: "service or stack", name)
    }
}

extension ChangeRunner {
    func rollBack(stack: String, to target: StackRollbackRequest.Target, allAtOnce: Bool = false)
        async throws -> SkepExitCode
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
            throw CLIError("skep must stay to end the deployment of \(stack), so remove --detach")
        }
        try await preview(plan, in: snapshot.store)
        if isDryRun { return .done }
        try await progress.confirm("Roll back stack \(stack)?")
        var runner = StackRunner(wait: wait)
        runner.wait.accepted = accepted
        return try await reportingTemporaryConfigs(of: specs) {
            try await output.finish(after: progress) {
                try await runner.undo(plan.rollback, checksImages: false)
            }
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
    }

    private func failure(_ rejection: StackRollbackRequest.Rejection, of stack: String, now: Moment)
        -> any Error
    {
        let text = rejection.text(stack: stack).english
        switch rejection {
        case .notAdmitted(let refusal): return refusal
        case .impossible: return CLIError(text)
        case .unclear(_, let choices):
            for choice in choices {
                let option = choice.release.map { " --to \($0)" } ?? ""
                progress.warn(
                    "\(choice.summary), released \(Age.text(now - choice.releasedAt)) ago: skep rollout undo \(choice.name)\(option)"
                )
            }
            return CLIError("\(text)\nRun the commands above for the services that you mean.")
        }
    }
}
