import Basics
import ClusterSession
import Localization
import Operations
import POSIX
import Reports
import Sending
import Stacks
import SwarmModel

/// Removes stacks, except for their volumes.
package struct RemoveStacks: Procedure, Hashable {
    private let names: [String]
    /// Whether a shell asks for confirmation.
    private var asks = false
    /// Whether a dialog has shown the plan.
    ///
    /// The console then shows how the tasks stop.
    private var isPreviewed = false

    package init(_ names: [String], asks: Bool) {
        self.names = names.uniqued()
        self.asks = asks
    }

    package init(previewed name: String) {
        names = [name]
        isPreviewed = true
    }

    package var title: String? { "stack rm " + names.joined(separator: " ") }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        if !context.isDryRun { try await session.writeGate.check() }
        if isPreviewed { return try await remove(in: context) }
        let cluster = ClusterState(await session.snapshot(), receivedAt: .now)
        var isComplete = true
        for name in names where try await !preview(name, in: cluster, context) {
            isComplete = false
        }
        if context.isDryRun { return isComplete ? .done : .failed }
        let existing = names.filter { cluster.stacks.members[$0] != nil }
        guard try await isConfirmed(existing, progress) else { return .failed }
        let outcome = try await remove(in: context)
        guard !context.wait.isDetached, outcome.code == .done else { return outcome }
        try await context.nodes.wait { snapshot in
            snapshot.lostContact == nil
                && names.allSatisfy { snapshot.store.services(of: .stack($0)).isEmpty }
        }
        for name in names {
            try await StackRunner(wait: context.wait).waitForRemoval(of: name)
            progress.note("stack \(name) has no tasks left")
        }
        return .done
    }

    /// Prints the plan, and returns whether all of the stack can be removed.
    private func preview(_ name: String, in cluster: ClusterState, _ context: RunContext)
        async throws -> Bool
    {
        let progress = context.progress
        try cluster.snapshot.requireAccess(to: ["service"])
        guard let text = StackRemovalText(of: name, in: cluster) else {
            if context.isDryRun { progress.note(StackEvent.nothingFound(name).line) }
            return true
        }
        let plan = try DirectRequest.remove(.stack(name))
            .plan(in: cluster.snapshot, accepting: context.accepted).checked()
        for line in text.lines { progress.note("\(name): \(line.english)") }
        progress.note("\(name): Volumes are kept.")
        let forecast =
            plan.commands.isEmpty
            ? nil : try? await context.session.forecast(ForecastRequest(plan.commands))
        let expected = forecast.map { ExpectedResult($0, before: cluster.store).warnings } ?? []
        let warnings = (plan.warnings + expected).map(\.message) + text.kept.map(\.english)
        warnings.uniqued().forEach(progress.warn)
        return text.kept.isEmpty
    }

    private func isConfirmed(_ names: [String], _ progress: any FrontEnd) async throws -> Bool {
        guard !names.isEmpty else { return true }
        let question = "Remove \(Amount.list(names, limit: names.count))?"
        try await progress.confirm(question, typing: names.joined(separator: " "))
        return asks ? try await progress.ask(question) : true
    }

    private func remove(in context: RunContext) async throws -> Outcome {
        let progress = context.progress
        var errors: [String] = []
        for name in names {
            do throws(StackError) {
                try await StackRemoval(session: context.session).remove(
                    name,
                    isStopped: { Task.isCancelled || progress.isStopped }
                ) { event in
                    if case .notRemoved = event { return progress.warn(event.line) }
                    progress.note(event.line)
                }
            } catch {
                if case .stopped = error { throw error }
                errors.append(error.message)
            }
        }
        return errors.isEmpty ? .done : Outcome(RunError(errors.joined(separator: "\n")))
    }
}
