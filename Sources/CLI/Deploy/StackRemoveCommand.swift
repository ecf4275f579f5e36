import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import POSIX
import Reports
import Stacks
import SwarmModel
import SwarmStore

/// `skep stack rm STACK…`: removes stacks, as `docker stack rm` does.
struct StackRemoveCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "rm",
        abstract: "Remove stacks, except for their volumes.",
        discussion: """
            Prints the plan and its warnings, and removes the services, secrets, configs and \
            networks. It asks first only in a terminal. A stack that does not exist is not an \
            error, so a pipeline can repeat the command.

            Examples:
              skep stack rm review-412
              skep stack rm shop --dry-run
            """,
        aliases: ["remove", "down"]
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var risks: AcceptOption
    @OptionGroup var options: NodeOptions<DetachOption>

    var asksFirst: Bool { true }

    func run(in console: HostingConsole?) async throws {
        try await options.run(in: console) { session, progress in
            if !options.isDryRun { try await session.writeGate.check() }
            let cluster = ClusterState(await session.snapshot(), receivedAt: .now)
            let names = stacks.names.uniqued()
            var isComplete = true
            for name in names where try await !preview(name, in: cluster, session, progress) {
                isComplete = false
            }
            if options.isDryRun { return isComplete ? .done : .failed }
            let existing = names.filter { cluster.stacks.members[$0] != nil }
            guard try await isConfirmed(existing, progress) else { return .failed }
            return try await remove(names, in: session, progress)
        }
    }

    /// Prints the plan, and returns whether all of the stack can be removed.
    private func preview(
        _ name: String,
        in cluster: ClusterState,
        _ session: any ClusterSession,
        _ progress: ProgressLine
    ) async throws -> Bool {
        try cluster.snapshot.requireAccess(to: ["service"])
        guard let text = StackRemovalText(of: name, in: cluster) else {
            if options.isDryRun { progress.note(StackEvent.nothingFound(name).line) }
            return true
        }
        let plan = try ChangePlan(
            cluster.store.services(of: .stack(name)).map { .removeService($0.id) },
            by: Requester(accepting: risks.accept),
            in: cluster.snapshot
        ).checked()
        for line in text.lines { progress.note("\(name): \(line.english)") }
        progress.note("\(name): Volumes are kept.")
        let forecast =
            plan.commands.isEmpty
            ? nil : try? await session.forecast(ForecastRequest(plan.commands))
        let expected = forecast.map { ExpectedResult($0, before: cluster.store).warnings } ?? []
        let warnings = (plan.warnings + expected).map(\.message) + text.kept.map(\.english)
        warnings.uniqued().forEach(progress.warn)
        return text.kept.isEmpty
    }

    private func isConfirmed(_ names: [String], _ progress: ProgressLine) async throws -> Bool {
        guard !names.isEmpty else { return true }
        let question = "Remove \(Amount.list(names, limit: names.count))?"
        try await progress.confirm(question, typing: names.joined(separator: " "))
        let asks = progress.console == nil && OutputTerminal.standardInput.isTerminal
        return asks && !options.yes.isSet ? try await progress.ask(question) : true
    }

    private func remove(_ names: [String], in session: any ClusterSession, _ progress: ProgressLine)
        async throws -> SkepExitCode
    {
        var end = SkepExitCode.done
        for name in names {
            do throws(StackError) {
                try await StackRemoval(session: session).remove(
                    name,
                    isStopped: { Task.isCancelled }
                ) { event in
                    if case .notRemoved = event { return progress.warn(event.line) }
                    progress.note(event.line)
                }
            } catch {
                try Task.checkCancellation()
                progress.warn("skep: \(error.message)")
                end = .failed
            }
        }
        guard !options.waiting.detach, end == .done else { return end }
        try await NodeRunner(session: session, progress: progress).wait { snapshot in
            snapshot.lostContact == nil
                && names.allSatisfy { snapshot.store.services(of: .stack($0)).isEmpty }
        }
        let runner = StackRunner(wait: options.wait(in: session, progress))
        for name in names {
            try await runner.waitForRemoval(of: name)
            progress.note("stack \(name) has no tasks left")
        }
        return end
    }
}
