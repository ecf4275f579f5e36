import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel

/// `skep events`: what happens, line by line.
struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Tell what happens in a cluster, line by line, until Ctrl-C.",
        discussion: """
            Tells of tasks, too, of which `docker events` says nothing, and why they failed. Times are in \
            UTC. As JSON the events have the shape of docker's own, and the sentence as Message.
            """
    )

    @Flag(name: .shortAndLong, help: "Go on until Ctrl-C; it always does, as docker events.")
    var follow = false

    @Option(help: ArgumentHelp("End after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        let form = try output.form
        var run = ScriptRun(target: target, progress: progress, timeout: timeout)
        run.onlyReads = true
        try await run.run { session in
            try await withThrowingTaskGroup(of: Void.self) { group in
                defer { group.cancelAll() }
                group.addTask { try await tell(session, form, progress) }
                group.addTask { await StandardOutput.untilUnread() }
                try await group.next()
            }
            return .done
        }
    }

    /// Tells until nobody reads any more, or the cluster ends.
    private func tell(
        _ session: any ClusterSession,
        _ form: AnswerForm,
        _ progress: ProgressLine
    ) async throws {
        var feed = ClusterEventFeed()
        _ = feed.read(await session.snapshot(), at: .current)
        for await snapshot in await session.snapshots() {
            for event in feed.read(snapshot, at: .current) {
                guard try print(event, form, progress) else { return }
            }
        }
    }

    /// Says whether anybody reads on.
    private func print(
        _ event: ClusterEventFeed.Event,
        _ form: AnswerForm,
        _ progress: ProgressLine
    ) throws -> Bool {
        var answer = Answer(schema: "skep.events/1", list: nil, titles: [])
        var row = Answer.Row(
            name: event.words.string,
            json: [:],
            cells: [.init(event.words.string, event.isBad ? .bad : nil)]
        )
        if case .object(let members) = event.json { row.json = members }
        answer.rows = [row]
        var output = output
        // A stream has no end that would close a list.
        if case .json = form { output.format = "jsonl" }
        return try output.print(answer, after: progress)
    }
}
