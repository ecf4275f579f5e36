import ArgumentParser
import Basics
import ClusterSession
import Console
import Rollouts
import StackDeployment
import SwarmModel
import SwarmStore

/// `skep rollout`: updates of services, and deployments of stacks.
struct RolloutCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollout",
        abstract: "See, hold, resume and undo updates and deployments.",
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
        abstract: "Stop updates after the tasks at work.",
        discussion: """
            Swarm knows no such request: the update gets a delay of 30 days, as the console's `hold` \
            gives it, and `skep rollout resume` takes it back.
            """
    )

    @OptionGroup var options: RolloutChangeOptions

    func run() async throws {
        try await options.run(.hold, "is held") { $0.updateStatus?.state == .updating }
    }
}

/// `skep rollout resume NAME…`.
struct RolloutResumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Go on with updates that are held, or that a failure has paused."
    )

    @OptionGroup var options: RolloutChangeOptions

    func run() async throws {
        try await options.run(.resume, "goes on") { service in
            service.updateStatus?.state.isPaused == true || service.updateStatus?.state == .updating
        }
    }
}

/// What commands take that change updates under way.
struct RolloutChangeOptions: ParsableArguments {
    @Argument(help: ArgumentHelp("Services and stacks.", valueName: "service|stack"))
    var names: [String]

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    /// Changes the services that it is about; of a stack only those.
    func run(
        _ kind: ServiceChange.Kind,
        _ words: String,
        where isConcerned: @escaping @Sendable (Service) -> Bool
    ) async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let store = await session.snapshot().store
            let all = try ServiceSelection.services(names, in: store)
            let concerned = all.filter { isConcerned($0) }
            let work = ServiceWork(session: session, progress: progress)
            // A service that stands alone is refused in the console's words.
            for service in concerned.isEmpty ? Array(all.prefix(1)) : concerned {
                try await work.change(service, kind)
                progress.note("\(service.name) \(words)")
            }
            return .done
        }
    }
}

/// `skep rollout undo NAME`: back to the spec before, or to an earlier deployment.
struct RolloutUndoCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "undo",
        abstract: "Take a service's last update back, or a whole stack to an earlier deployment.",
        discussion: """
            Of a service Swarm keeps one spec, the one before. Of a stack the swarm keeps the last \
            deployments by `skep deploy`: images, numbers of replicas and all else that services are told; \
            services that came later are removed. What volumes hold stays as it is.
            """
    )

    @Argument(help: ArgumentHelp("A service or stack.", valueName: "service|stack"))
    var name: String

    @Option(help: ArgumentHelp("The stack's deployment to go back to.", valueName: "deploy"))
    var to: Int?

    @Flag(help: "Wait until all tasks are as they were.")
    var wait = false

    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress) { session in
            let store = await session.snapshot().store
            let wait = RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            if to == nil, let service = try? ServiceSelection.one(name, in: store) {
                let work = ServiceWork(session: session, progress: progress)
                try await work.change(service, .rollback)
                let watch = try await work.watch([service])
                return try await output.finish(watch, waits: self.wait, wait)
            }
            let record = try record(in: StackHistory(of: name, in: store))
            let request: StackRequest
            do { request = try StackRequest(restoring: record, as: name) } catch {
                throw Failure(error)
            }
            let time = record.moment.toTheSecond.rfc3339
            progress.note("stack \(name) goes back to deploy \(record.number) of \(time)")
            let outcome = try await StackWork(session: session, progress: progress).deploy(
                request,
                message: "back to deploy \(record.number)"
            )
            return try await output.finish(outcome, of: name, waits: self.wait, wait)
        }
    }

    private func record(in history: StackHistory) throws -> StackRecord {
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
        guard let before = history.records.dropLast().last else {
            throw Failure("deploy \(last.number) is the only one of \(name) that is known")
        }
        return before
    }
}

/// `skep rollout history NAME`.
struct RolloutHistoryCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "List the deployments of a stack that the swarm remembers.",
        discussion: """
            The swarm keeps the last 10 that `skep deploy` has made, in configs of the stack \
            (STACK_deploy.N); `docker stack rm` removes them with it. They hold the specs of the services, \
            and no secret's data.
            """
    )

    @Argument(help: ArgumentHelp("A stack.", valueName: "stack"))
    var name: String

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress).run { session in
            let store = await session.snapshot().store
            let records = StackHistory(of: name, in: store).records
            guard !records.isEmpty || store.services.contains(where: { $0.stack == name }) else {
                throw Failure("nothing found in stack: \(name)")
            }
            try output.print(HistoryAnswer(stack: name, records: records).answer, after: progress)
            return .done
        }
    }
}

/// A stack's deployments for readers and for scripts; `skep.history/1`.
struct HistoryAnswer {
    let stack: String
    let records: [StackRecord]

    var answer: Answer {
        var answer = Answer(
            schema: "skep.history/1",
            list: "Deploys",
            titles: ["DEPLOY", "TIME", "BY", "FILES", "MESSAGE"]
        )
        answer.facts = [.init(key: "Stack", value: .string(stack))]
        answer.rows = records.reversed().map { record in
            let time = record.moment.toTheSecond
            return Answer.Row(
                name: "\(record.number)",
                json: [
                    "Deploy": .number("\(record.number)"), "Time": .string(time.rfc3339),
                    "By": .string(record.author), "Files": .array(record.files.map { .string($0) }),
                    "Message": .string(record.message),
                    "Changes": .array(record.changes.map { .string($0) }),
                    "Images": .object(
                        (record.services ?? []).map {
                            .init(key: $0.name, value: .string($0.task.container.image))
                        }
                    ),
                ],
                cells: [
                    .init("\(record.number)"), .init(time.rfc3339), .init(record.author),
                    .init(record.files.joined(separator: ", ")), .init(record.message),
                ],
                below: record.changes.map { .init("    \($0)", .dim) }
            )
        }
        return answer
    }
}
