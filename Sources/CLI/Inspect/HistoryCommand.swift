import ArgumentParser
import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel

/// `skep history`: lists who changed the swarm, and with which result.
struct HistoryCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "history",
        abstract: "List who changed the swarm, with each result and downtime.",
        discussion: """
            The swarm keeps the last 500 changes that any skep has made. Changes by other clients \
            appear as far as Swarm still shows them, without an author. Times are in UTC. To add \
            a note to a change, pass -m to its command.

            Examples:
              skep history
              skep history --since 12h
              skep history --format json
            """
    )

    @Option(
        help: ArgumentHelp(
            "List the changes since a duration ago, such as 12h, or an RFC 3339 time. (default: all)",
            valueName: "time"
        )
    )
    var since: String?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws { try since.map(SinceOption.validate) }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        try await ScriptRun(target: target, progress: progress, onlyReads: true).run { session in
            let snapshot = await session.snapshot()
            let list = await session.changes(
                since: since.flatMap { SinceOption.moment($0, in: snapshot) }
            )
            if let caveat = list.caveat { progress.warn(caveat.english) }
            var report = CommandReport(
                schema: "skep.changes/1",
                list: "Changes",
                titles: list.changes.isEmpty ? [] : ["WHEN", "WHO", "WHAT"]
            )
            report.rows = list.changes.map { Self.row($0, seenAt: list.now) }
            report.facts = [
                .init(key: "Unfinished", value: .strings(list.unfinished.map(\.jsonName)))
            ]
            report.remarks = list.reminders.map { .init($0.english, .warning) }
            if list.changes.isEmpty { report.remarks.insert(.init("No changes found"), at: 0) }
            try output.print(report, after: progress)
            return .done
        }
    }

    private static func row(_ change: ChangeList.Change, seenAt now: WallTime) -> CommandReport.Row
    {
        let entry = change.entry
        let downtime = (entry?.downtime ?? []).map { down -> JSONValue in
            [
                "Service": .string(down.service),
                "Milliseconds": JSONValue(down.milliseconds),
                "Since": json(down.since), "Until": json(down.until),
            ]
        }
        let color: CommandReport.Color? = [.ok: .good, .bad: .bad, .warn: .warning][change.role]
        let details = [entry?.note.map { "note: \($0)" }, change.outcome(seenAt: now).english]
        return CommandReport.Row(
            name: change.title.english,
            json: [
                "StartedAt": json(change.time),
                "EndedAt": json(entry?.result == nil ? nil : entry?.updatedAt),
                "Author": json(change.author), "Change": .string(change.title.english),
                "Note": json(entry?.note), "Result": .string(change.state.rawValue),
                "Reason": json(entry?.reason), "Downtime": .array(downtime),
            ],
            cells: [
                .init(change.time.map { Age.time($0, seenAt: now) } ?? "unknown"),
                .init(change.author ?? "unknown"), .init(change.title.english),
            ],
            below: zip(details, [nil, color]).compactMap { text, color in
                text.flatMap { $0.isEmpty ? nil : .init("  " + $0, color) }
            }
        )
    }

    private static func json(_ text: String?) -> JSONValue { text.map { .string($0) } ?? .null }
    private static func json(_ time: WallTime?) -> JSONValue { json(time?.rfc3339) }
}
