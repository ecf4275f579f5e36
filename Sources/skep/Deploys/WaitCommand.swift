import ArgumentParser
import Basics
import ClusterSession
import Console
import Operations
import SwarmModel

/// `skep wait SERVICE|STACK…`: until the last update has come to its end.
struct WaitCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "wait",
        abstract: "Wait until services are as they were told last.",
        discussion: """
            Ends with 0 when all tasks are new and run, with 1 when an update has stopped, was rolled \
            back or superseded by a later one, and with 124 when the time is up. What was meant to end, \
            such as a job, is waited for until it has.
            """
    )

    @Argument(help: ArgumentHelp("Services and stacks.", valueName: "service|stack"))
    var names: [String]

    @OptionGroup var waiting: WaitOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await waiting.run(on: target, progress) { session in
            let snapshot = await session.snapshot()
            let services = try ServiceSelection.services(names, in: snapshot.store)
            let watch = RolloutWatch(
                services.map { ServiceWatch($0, after: .lastUpdate, now: snapshot.now) }
            )
            let wait = RolloutWait(session: session, progress: progress, timeout: waiting.timeout)
            return try output.finish(try await wait.wait(for: watch), after: progress)
        }
    }
}

/// How long a command waits.
struct WaitOptions: ParsableArguments {
    @Option(
        help: ArgumentHelp(
            "How long to wait at most, as in 90s or 5m; exit code 124 when it is over.",
            valueName: "time"
        )
    )
    var timeout: TimeLimit?

    /// What is left to tell why it was not done in time.
    private static let grace = Duration.seconds(20)

    /// Does work that minds the time by itself.
    func run(
        on target: TargetOptions,
        _ progress: ProgressLine,
        _ work: @escaping @Sendable (any ClusterSession) async throws -> CommandEnd
    ) async throws {
        let run = ScriptRun(
            target: target,
            progress: progress,
            timeout: timeout,
            grace: Self.grace
        )
        try await run.run(work)
    }
}

extension OutputOptions {
    /// Prints what a rollout has come to, its reasons first.
    func finish(
        _ result: RolloutResult,
        after progress: ProgressLine,
        facts: KeyValuePairs<String, JSONValue> = [:]
    ) throws -> CommandEnd {
        for line in result.reasons { progress.warn(line) }
        if result.outcome == .timeout { progress.warn("skep: the time is up") }
        var answer = result.answer
        answer.facts += facts.map { .init(key: $0.key, value: $0.value) }
        try print(answer, after: progress)
        return result.outcome.end
    }
}
