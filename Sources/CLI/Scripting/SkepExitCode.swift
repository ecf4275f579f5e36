import Operations
import SwarmModel
import Basics
import ArgumentParser

/// The exit codes of non-interactive commands.
///
/// The values are a stable interface, documented in `docs/reference/commands.md`.
enum SkepExitCode: Int32 {
    case done = 0
    /// The operation failed or was rejected.
    case failed = 1
    /// `plan` found changes.
    case changes = 2
    case usage = 64
    case timedOut = 124
    case interrupted = 130

    /// Throws the exit code, unless it is `done`.
    func finish() throws {
        if self != .done { throw ExitCode(rawValue) }
    }

    /// The report of a command that has no other result than its messages.
    func report(_ messages: [SafeText]) -> CommandReport {
        let outcome =
            switch self {
            case .done, .changes: "done"
            case .failed, .usage: "failed"
            case .timedOut: "timeout"
            case .interrupted: "interrupted"
            }
        var report = CommandReport(schema: "skep.result/1", list: nil, titles: [])
        let json: KeyValuePairs<String, JSONValue> = [
            "Outcome": .string(outcome), "Messages": .strings(messages.map(\.string)),
        ]
        report.rows = [CommandReport.Row(name: outcome, json: json, cells: [])]
        return report
    }
}

/// Ends a command whose wait has made no progress.
struct WaitTimeout: Error, CustomStringConvertible {
    var description: String { "timed out: \(StopReason.stalled(ProgressClock.timeout))" }
}
