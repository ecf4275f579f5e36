import ArgumentParser
import Basics
import ClusterSession
import Grammar
import POSIX
import Procedures
import Reports
import SwarmModel

/// `skep events`: streams cluster events, one per line.
struct EventsCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Stream cluster events.",
        discussion: """
            Prints events until you press Ctrl-C. Unlike `docker events`, it includes task \
            events and the reasons for failures. Times are in UTC. JSON output uses Docker's \
            event format, with the text in an additional Message field.

            With --since, skep first rebuilds the past from the engine's last 256 events, the \
            tasks that Swarm still lists and the release history.

            Examples:
              skep events
              skep events --since 30m --no-stream
              skep events --format json --timeout 10m
            """
    )

    @Flag(
        name: .shortAndLong,
        help: "Has no effect. Events are always streamed, as with `docker events`."
    )
    var follow = false

    @Option(help: .stopAfter) var timeout: TimeLimit?

    @Option(
        help: ArgumentHelp(
            "Start with the events since a duration ago, such as 10m, or an RFC 3339 time.",
            valueName: "time"
        )
    )
    var since: String?

    @Flag(name: .customLong("no-stream"), help: "With --since, exit after the past events.")
    var exitsAfterPast = false

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        try since.map(SinceOption.validate)
        if exitsAfterPast, since == nil { throw ValidationError("--no-stream requires --since") }
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        let form = try output.form
        var run = ScriptRun(target: target, progress: progress, timeout: timeout)
        run.onlyReads = true
        try await run.run { session in
            try await withThrowingTaskGroup(of: Void.self) { group in
                defer { group.cancelAll() }
                group.addTask { try await report(session, form, progress) }
                group.addTask { await StandardOutput.untilUnread() }
                try await group.next()
            }
            return .done
        }
    }

    /// Prints events until stdout is closed or the session ends.
    private func report(
        _ session: any ClusterSession,
        _ form: OutputFormat,
        _ progress: ProgressLine
    ) async throws {
        var feed = ClusterEventFeed()
        let first = await session.snapshot()
        _ = feed.read(first, at: .now)
        if case .table = form { progress.note("skep: times are in UTC") }
        if let start = since.flatMap({ SinceOption.moment($0, in: first) }) {
            let known = await session.pastEvents(since: first.wallTime(of: start))
            for event in feed.past(since: start, known) {
                guard try print(event, form, progress) else { return }
            }
            if exitsAfterPast { return }
        }
        for await snapshot in await session.snapshots() {
            for event in feed.read(snapshot, at: .now) {
                guard try print(event, form, progress) else { return }
            }
        }
    }

    /// Prints an event, and returns false if the reader has closed the pipe.
    private func print(
        _ event: ClusterEventFeed.Event,
        _ form: OutputFormat,
        _ progress: ProgressLine
    ) throws -> Bool {
        var response = CommandReport(schema: "skep.events/1", list: nil, titles: [])
        var row = CommandReport.Row(
            name: event.message.string,
            json: [:],
            cells: [.init(event.message.string, event.isBad ? .bad : nil)]
        )
        if case .object(let members) = event.json { row.json = members }
        response.rows = [row]
        var output = output
        // A stream never closes a JSON array, so use JSON Lines.
        if case .json = form { output.format = "jsonl" }
        return try output.print(response, after: progress)
    }
}
