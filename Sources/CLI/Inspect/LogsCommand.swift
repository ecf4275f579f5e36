import ArgumentParser
import Basics
import ClusterSession
import Grammar
import POSIX
import Procedures
import Reports
import SwarmModel

/// `skep logs`: prints the merged logs of stacks, services, nodes or tasks.
struct LogsCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "logs",
        abstract: "Print the merged logs of a stack, service or node.",
        discussion: """
            Prints the lines of all tasks in time order, each after the name of its task and node. \
            --quiet omits those names. Lines from stderr also go to stdout. Times are in UTC. JSON output has one object per \
            line.

            Examples:
              skep logs shop --since 10m --grep 'error|timeout'
              skep logs shop_web shop_api --follow --level warning
              skep logs shop --since 1h --until 30m
              skep logs node3 --tail 20 --timestamps
            """
    )

    @Argument(
        help: ArgumentHelp("Stacks, services, nodes or tasks.", valueName: "name"),
        completion: .servicesAndStacks
    )
    var names: [String]

    @Flag(name: .shortAndLong, help: "Keep printing new lines, including those of new tasks.")
    var follow = false

    @Option(
        help: ArgumentHelp(
            "Print only lines since a duration ago, such as 10m, or an RFC 3339 time.",
            valueName: "time"
        )
    )
    var since: String?

    @Option(
        help: ArgumentHelp(
            "Print only lines until a duration ago, or an RFC 3339 time.",
            valueName: "time"
        )
    )
    var until: String?

    @Option(
        help: ArgumentHelp(
            "Print only lines of at least this level, with their stack traces: debug, info, warning, error or fatal.",
            valueName: "level"
        ),
        completion: .list(LogLevel.allCases.map { "\($0)" })
    )
    var level: String?

    @Option(
        help: ArgumentHelp(
            "Print only lines that match a regular expression.",
            valueName: "pattern"
        )
    )
    var grep: String?

    @Option(
        name: [.customShort("n"), .long],
        help: ArgumentHelp(
            "Number of existing lines to read from each task. (default: all)",
            valueName: "lines"
        )
    )
    var tail: Int?

    @Flag(name: .shortAndLong, help: "Print the time of each line.")
    var timestamps = false

    @Option(help: .stopAfter) var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        if let tail, tail < 0 { throw ValidationError("--tail must be 0 or more, not \(tail)") }
        try since.map(SinceOption.validate)
        if let until { try SinceOption.validate(until, of: "--until") }
        if let level, LogLevel(name: level) == nil {
            throw ValidationError(
                "invalid --level \(level): use debug, info, warning, error or fatal"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        var run = ScriptRun(target: target, progress: progress, timeout: timeout)
        run.onlyReads = true
        try await run.run { session in
            let snapshot = await session.snapshot()
            let start = since.flatMap { SinceOption.moment($0, in: snapshot) }
            let end = until.flatMap { SinceOption.moment($0, in: snapshot) }
            if let start, let end, end < start {
                throw RunError("--until is before --since, so no line can match; swap the two")
            }
            let isColored = output.format == "table" && progress.standardOutput.isColored
            let lowest = level.flatMap(LogLevel.init(name:)) ?? (isColored ? .debug : nil)
            let options = LogFeed.Options(pattern: grep, until: end, level: lowest)
            let feed = try LogFeed(names, options: options, in: snapshot, at: .now)
            let follows = follow && end.map { $0 > snapshot.now } ?? true
            let merger = LogMerger(session: session, follows: follows, until: end) {
                LogRequest(target: $0, follow: follows, tail: tail, since: start)
            }
            return try await merger.run(feed, progress: progress) {
                try print($0, isColored: isColored, progress)
            }
        }
    }

    private func colored(_ entry: LogFeed.Entry) -> TerminalText {
        let color: CommandReport.Color? =
            switch entry.level {
            case .error, .fatal: .bad
            case .warning: .warning
            case .debug: .dim
            case .info, nil: nil
            }
        var prefix = ""
        entry.appendPrefix(to: &prefix, withTime: timestamps, withSource: !output.quiet)
        let colors = ANSIColors(isColored: true)
        return colors.paint(SafeText(sanitizing: prefix), .accent) + colors.paint(entry.text, color)
            + "\n"
    }

    /// Prints lines, and returns false if the reader has closed the pipe.
    private func print(_ entries: [LogFeed.Entry], isColored: Bool, _ progress: ProgressLine) throws
        -> Bool
    {
        var output = output
        if output.format == "table" {
            progress.end()
            if isColored { return try progress.write(TerminalText(joining: entries.map(colored))) }
            let log = PrintedLog(entries, withTime: timestamps, withSource: !output.quiet)
            return try progress.write(TerminalText(log))
        }
        // A stream never closes a JSON array, so use JSON Lines.
        if output.format == "json" { output.format = "jsonl" }
        var report = CommandReport(schema: "skep.logs/1", list: nil, titles: [])
        report.rows = entries.map { entry in
            let json: KeyValuePairs<String, JSONValue> = [
                "Time": .string(entry.time.rfc3339), "Service": .string(entry.service),
                "Task": .string(entry.task),
                "Node": .string(entry.node),
                "Stream": .string(entry.isStandardError ? "stderr" : "stdout"),
                "Message": .string(entry.text.string),
            ]
            return CommandReport.Row(name: entry.task, json: json, cells: [])
        }
        return try output.print(report, after: progress)
    }
}
