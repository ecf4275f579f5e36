import ArgumentParser
import Basics
import ClusterSession
import POSIX
import Reports
import SwarmModel

/// `skep events`: streams cluster events, one per line.
struct EventsCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "events",
        abstract: "Stream cluster events.",
        discussion: """
            Prints events until you press Ctrl-C. Unlike `docker events`, it includes task \
            events and the reasons for failures. Times are in UTC. JSON output uses Docker's \
            event format, with the text in an additional Message field.

            Examples:
              skep events
              skep events --format json --timeout 10m
            """
    )

    @Flag(
        name: .shortAndLong,
        help: "Has no effect. Events are always streamed, as with `docker events`."
    )
    var follow = false

    @Option(
        help: ArgumentHelp(
            "Stop after this long, such as 90s or 5m. (default: no limit)",
            valueName: "duration"
        )
    )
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
        _ = feed.read(await session.snapshot(), at: .now)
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
