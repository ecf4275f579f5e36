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
            RolloutHistoryCommand.self,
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

    @Argument(help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"))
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

    func run() async throws {
        let progress = options.output.progress
        try await ScriptRun(target: options.target, progress: progress).run { session in
            let work = ServiceWork(session: session, progress: progress)
            for service in try await options.services(in: session, where: UpdatePause.canPause) {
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

    @OptionGroup var options: RolloutChangeOptions
    @OptionGroup var waiting: WaitOptions

    func run() async throws {
        let progress = options.output.progress
        try await waiting.run(on: options.target, progress) { session in
            let work = ServiceWork(session: session, progress: progress)
            let services = try await options.services(in: session, where: UpdatePause.isPaused)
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
            if await wait.needsSupervision(watch) {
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
    @Argument(help: ArgumentHelp("Names of services or stacks.", valueName: "service|stack"))
    var names: [String]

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

    @Argument(help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"))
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
            if to == nil, let record = DeploymentRecord(of: name, in: store) {
                let admission = Admission(snapshot, accepting: risks.accept)
                if let refusal = admission.refusal(ofDeploying: name) { throw refusal }
                try await HostingConsole.current?.confirm(
                    "Undo the unfinished deployment of stack \(name)?"
                )
                return try output.finish(
                    try await StackWork(session: session, progress: progress).undo(
                        record,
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
