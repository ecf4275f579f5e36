import ArgumentParser
import Basics
import ClusterSession
import Console
import Operations
import StackDeployment
import SwarmModel
import SwarmStore

/// `skep rollout`: updates of services, and deployments of stacks.
struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "Show, pause, resume and undo updates and deployments.",
        subcommands: [
            RolloutStatusCommand.self, RolloutPauseCommand.self, RolloutResumeCommand.self,
            RolloutUndoCommand.self, RolloutHistoryCommand.self,
        ]
    )
}

/// `skep rollout status NAME…`: how far updates are now; `skep wait` waits for them.
struct RolloutStatusCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "status",
        abstract: "Show how far the last update of services is.",
        discussion: "Ends with 1 when one has stopped or was rolled back."
    )

    @Argument(help: ArgumentHelp("Services and stacks.", valueName: "service|stack"))
    var names: [String]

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
            _ = watch.look(at: snapshot)
            let outcome = watch.outcome.map { RolloutResult.Outcome($0) } ?? .updating
            let result = await RolloutWait(session: session, progress: progress)
                .result(of: watch, outcome, in: snapshot)
            return try output.finish(result, after: progress)
        }
    }
}

/// `skep rollout pause NAME…`.
struct RolloutPauseCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pause",
        abstract: "Pause updates that are in progress.",
        discussion: """
            Swarm has no pause request, so skep sets an update delay of 30 days. Swarm finishes the \
            tasks in progress and replaces one more. The original update config is kept in a label.

                skep rollout pause web
            """
    )

    @OptionGroup var options: RolloutChangeOptions

    func run() async throws {
        let progress = options.output.progress
        try await ScriptRun(target: options.target, progress: progress).run { session in
            let work = ServiceWork(session: session, progress: progress)
            for service in try await options.services(in: session, where: UpdatePause.canPause) {
                try await work.change(service, .hold)
                progress.note("\(service.name) is paused")
            }
            return .done
        }
    }
}

/// `skep rollout resume NAME…`.
struct RolloutResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume updates that an operator or a failure has paused.",
        discussion: """
            If the failure action is rollback, this command waits for the update and rolls it back \
            when it fails. Swarm cannot do that after a pause.

                skep rollout resume web
            """
    )

    @OptionGroup var options: RolloutChangeOptions
    @OptionGroup var waiting: WaitOptions

    func run() async throws {
        let progress = options.output.progress
        try await waiting.run(on: options.target, progress) { session in
            let work = ServiceWork(session: session, progress: progress)
            let services = try await options.services(in: session, where: UpdatePause.isPaused)
            for service in services { try await work.change(service, .resume) }
            let watch = try await work.watch(services)
            let store = await session.snapshot().store
            let rolledBack = services.filter {
                store.service($0.id)?.userSpec.isSameRelease(as: $0.userSpec) == false
            }
            for service in services where !rolledBack.contains(service) {
                progress.note("\(service.name) is resumed")
            }
            let wait = RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            var end = CommandEnd.done
            if await wait.needsSupervision(watch) {
                end = try options.output.finish(try await wait.wait(for: watch), after: progress)
            }
            return rolledBack.isEmpty ? end : .failed
        }
    }
}

/// What commands take that change updates under way.
struct RolloutChangeOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("Services and stacks.", valueName: "service|stack"))
    var names: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// The services that the command applies to.
    ///
    /// If there is none, the first one gets the error.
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
        abstract: "Roll a service or a stack back to its previous good release.",
        discussion: """
            Failed releases are skipped, and a second undo goes further back. For a stack, undo \
            restores all service specs and removes services that were added later. It does not \
            change the contents of volumes. If the rollback needs a temporary update config, the \
            command waits even without --wait, so that it can restore the original config.

                skep rollout undo web --wait
                skep rollout undo shop --to 3
            """
    )

    @Argument(help: ArgumentHelp("A service or stack.", valueName: "service|stack"))
    var name: String

    @Option(
        help: ArgumentHelp(
            "A number from skep rollout history (default: the previous good one).",
            valueName: "number"
        )
    )
    var to: Int?

    @Flag(help: "Wait until all tasks are as they were.")
    var wait = false

    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress) { session in
            let snapshot = await session.snapshot()
            let store = snapshot.store
            let history = StackHistory(of: name, in: store)
            let wait = RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            if to == nil || history.records.isEmpty,
                let service = try? ServiceSelection.one(name, in: store)
            {
                let work = ServiceWork(session: session, progress: progress)
                let change = to.map { ServiceChange.Kind.rollbackTo(release: $0) } ?? .rollback
                try await work.change(service, change, announces: true)
                let watch = try await work.watch([service])
                let mustWait = await wait.needsSupervision(watch)
                return try await output.finish(watch, waits: self.wait || mustWait, wait)
            }
            let record = try record(in: history, snapshot)
            let request: StackRequest
            do { request = try StackRequest(restoring: record, as: name) } catch {
                throw Failure(error)
            }
            let time = record.moment.toTheSecond.rfc3339
            progress.note("stack \(name) goes back to deploy \(record.number) of \(time)")
            let outcome = try await StackWork(session: session, progress: progress).deploy(
                request,
                message: record.undoMessage
            )
            let mustWait = await wait.needsSupervision(RolloutWatch(outcome.services))
            return try await output.finish(outcome, of: name, waits: self.wait || mustWait, wait)
        }
    }

    private func record(in history: StackHistory, _ snapshot: ClusterSnapshot) throws -> StackRecord
    {
        guard let last = history.records.last else {
            throw Failure(
                "no such service, and no deployment of a stack \(name) is noted: `skep deploy` notes them"
            )
        }
        if let to {
            if let record = history.record(to) { return record }
            let known = history.records.map { "\($0.number)" }.joined(separator: ", ")
            throw Failure("deploy \(to) of \(name) is not known any more: there are \(known)")
        }
        if let record = history.previousGood(in: snapshot.store, now: snapshot.now) {
            return record
        }
        guard history.records.count > 1 else {
            throw Failure("deploy \(last.number) is the only one of \(name) that is known")
        }
        throw Failure(
            "stack \(name) has no earlier good deployment. "
                + "Run skep rollout history \(name), and choose one with --to."
        )
    }
}
