import ArgumentParser
import Basics
import ClusterSession
import Localization
import Operations
import Reports
import StackDeployment
import SwarmModel
import SwarmStore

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
              skep rollout undo shop --wait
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
struct RolloutStatusCommand: AsyncParsableCommand {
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

    @Argument(
        help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var names: [String]

    @OptionGroup var eligibility: EligibilityOption
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let snapshot = await session.snapshot()
            let services = try ServiceSelection.services(names, in: snapshot.store)
            var watch = RolloutWatch(
                services.map { ServiceWatch($0, after: .lastUpdate, now: snapshot.now) }
            )
            if eligibility.allowNoEligibleNode { watch.allowNoEligibleNode() }
            _ = watch.look(at: snapshot)
            let outcome = watch.outcome.map { RolloutResult.Outcome($0) } ?? .updating
            var result = await RolloutWait(session: session, progress: progress)
                .result(of: watch.services, outcome, in: snapshot)
            result.canaries = await CanaryStatus.compared(result.canaries, in: session)
            return try output.finish(result, after: progress)
        }
    }
}

/// `skep rollout pause NAME…`: pauses updates that are in progress.
struct RolloutPauseCommand: AsyncParsableCommand {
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

    @OptionGroup var options: RolloutChangeOptions
    @OptionGroup var timeout: TimeoutOption

    func run() async throws {
        let (progress, isDryRun) = (options.output.progress, options.dryRun.isSet)
        try await ScriptRun(
            changing: options.target,
            progress,
            timeout: timeout.limit,
            isDryRun: isDryRun
        ).run { session in
            let work = ServiceWork(session: session, progress: progress)
            let services = try await options.services(in: session, where: UpdatePause.canPause)
            let changes = services.map { ($0, ServiceChange.Kind.pause) }
            if isDryRun { return try await work.preview(changes) }
            try await work.confirm(changes, "Pause the update of")
            for service in services {
                try await work.change(service, .pause)
                progress.note("\(service.name) is paused")
            }
            return .done
        }
    }
}

/// `skep rollout resume NAME…`: resumes updates that an operator or a failure has paused.
struct RolloutResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume paused updates.",
        discussion: """
            Resumes updates that an operator or a failure has paused. If the failure action is \
            rollback, this command waits for the update and rolls it back if it fails, because \
            Swarm cannot do that after a pause.

            Examples:
              skep rollout resume web
              skep rollout resume shop --timeout 10m
            """
    )

    @Flag(help: "Wait until the updates have finished.")
    var wait = false

    @OptionGroup var options: RolloutChangeOptions
    @OptionGroup var waiting: WaitOptions

    func run() async throws {
        let progress = options.output.progress
        try await waiting.run(on: options.target, progress) { session in
            let work = ServiceWork(session: session, progress: progress)
            let services = try await options.services(in: session, where: UpdatePause.isPaused)
            let changes = services.map { ($0, ServiceChange.Kind.resume) }
            if options.dryRun.isSet { return try await work.preview(changes) }
            try await work.confirm(changes, "Resume the update of")
            let before = await session.snapshot()
            for service in services { try await work.change(service, .resume) }
            var watch = try await work.watch(services)
            let store = await session.snapshot().store
            let rolledBack = services.filter {
                store.service($0.id)?.userSpec.isSameRelease(as: $0.userSpec) == false
            }
            for service in rolledBack { watch.noteRollback(of: service, in: before) }
            for service in services where !rolledBack.contains(service) {
                progress.note("\(service.name) is resumed")
            }
            let wait = waiting.wait(in: session, progress)
            var end = CommandEnd.done
            if await wait.needsSupervision(watch) || self.wait {
                end = try options.output.finish(try await wait.wait(for: watch), after: progress)
            } else {
                for service in rolledBack {
                    progress.warn("\(service.name): the update failed and is being rolled back")
                }
            }
            return rolledBack.isEmpty ? end : .failed
        }
    }
}

/// The options of commands that change an update in progress.
struct RolloutChangeOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var names: [String]

    @OptionGroup var dryRun: DryRunOption
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// The services that the command applies to.
    ///
    /// If it applies to none, the first service is returned so that the command reports its error.
    func services(
        in session: any ClusterSession,
        where applies: (Service) -> Bool
    ) async throws -> [Service] {
        let all = try ServiceSelection.services(names, in: await session.snapshot().store)
        return all.contains(where: applies) ? all.filter(applies) : Array(all.prefix(1))
    }
}
