import ArgumentParser
import ClusterSession
import Grammar
import Operations
import Procedures
import Reports

/// `skep rollout`: manages service updates and stack deployments.
struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "Manage service updates and stack deployments.",
        discussion: """
            Each subcommand accepts the name of a service or a stack.

            Examples:
              skep rollout status web
              skep rollout pause web
              skep rollout promote shop
              skep rollout history shop
              skep rollout undo shop
            """,
        subcommands: [
            RolloutStatusCommand.self, RolloutPauseCommand.self, RolloutResumeCommand.self,
            RolloutPromoteCommand.self, RolloutAbortCommand.self, RolloutUndoCommand.self,
            RolloutRestartCommand.self, RolloutHistoryCommand.self,
        ]
    )
}

/// `skep rollout status NAME…`: prints the progress of updates.
///
/// Unlike `skep wait`, it does not wait.
struct RolloutStatusCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show the status of the latest update.",
        discussion: """
            Exits with 1 if an update has failed or was rolled back. Use `skep wait` to wait \
            for an update to finish. For a canary, it compares the old and the new release.

            Examples:
              skep rollout status web
              skep rollout status shop --format json
            """
    )

    @OptionGroup var selection: ServiceNames

    @OptionGroup var eligibility: EligibilityOption
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            let services = try ServiceSelection(in: snapshot.store, progress).services(
                selection.names
            )
            var watch = RolloutWatch(
                services.map { ServiceWatch($0, after: .lastUpdate, now: snapshot.now) }
            )
            if eligibility.allowNoEligibleNode { watch.allowNoEligibleNode() }
            _ = watch.look(at: snapshot)
            let outcome = watch.outcome.map { RolloutResult.Outcome($0) } ?? .updating
            var result = await RolloutWait(session: session, progress: progress)
                .result(of: watch.services, outcome, in: snapshot)
            result.canaries = await CanaryStatus.compared(result.canaries, in: session)
            return try await progress.finish { Outcome(reporting: result) }
        }
    }
}

/// `skep rollout pause NAME…`: pauses updates that are in progress.
struct RolloutPauseCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause",
        abstract: "Pause updates that are in progress.",
        discussion: """
            Swarm has no pause request, so skep sets an update delay of 30 days. Swarm finishes \
            the tasks in progress and replaces one more. The original update config is kept in \
            a label.

            Examples:
              skep rollout pause web
            """
    )

    @OptionGroup var selection: ServiceNames
    @OptionGroup var risks: AcceptOption
    @OptionGroup var options: NodeOptions<DetachOption>

    func run(in console: HostingConsole?) async throws {
        try await options.run(PauseUpdates(selection.names), in: console, accepting: risks.accept)
    }
}

/// `skep rollout resume NAME…`: resumes updates that an operator or a failure has paused.
struct RolloutResumeCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume paused updates.",
        discussion: """
            Resumes updates that an operator or a failure has paused. If the failure action is \
            rollback, this command rolls the update back if it fails, because \
            Swarm cannot do that after a pause.

            Examples:
              skep rollout resume web
              skep rollout resume shop --timeout 10m
            """
    )

    @OptionGroup var selection: ServiceNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(ResumeUpdates(selection.names), in: console)
    }
}
