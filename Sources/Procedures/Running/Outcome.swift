package import Basics
package import Localization
import Operations
import Stacks
import SwarmModel

/// How a procedure has ended, which gives it its last lines, its toast, its JSON and its exit code.
package struct Outcome: Sendable {
    /// The result in one line, for a console's toast.
    package enum Summary: Sendable {
        case success(LocalizedText)
        case warning(LocalizedText)
        case failure(LocalizedText)
    }

    package static let done = Outcome(.done)
    package static let failed = Outcome(.failed)
    static var sent: Outcome {
        var outcome = done
        outcome.isDetached = true
        return outcome
    }

    package var code: SkepExitCode
    /// The exit code of the user's own command, which replaces `code`.
    package var exitStatus: Int32?
    /// The reasons and the notes that precede the report.
    package var lines: [String] = []
    /// The result as a table and as JSON, if the verb has a schema of its own.
    package var report: CommandReport?
    var nextStep: String?
    /// Says more than the exit code does, if there is more to say.
    package var summary: Summary?
    /// Whether Swarm still carries out the change, which can therefore fail.
    package var isDetached = false
    /// The error that has ended the procedure.
    package var error: String?
    /// Why skep has declined to make the change.
    package var refusal: String?
    /// The steps of a stack's change that has stopped halfway.
    package var completed: [String] = []
    package var skipped: [String] = []
    /// The step that may have been applied, because its response was not awaited.
    package var unanswered: String?

    package init(_ code: SkepExitCode, report: CommandReport? = nil) {
        self.code = code
        self.report = report
    }

    package init(_ error: any Error) {
        switch error {
        case StackError.stopped(let left, let unanswered):
            code = .interrupted
            skipped = left
            self.unanswered = unanswered
        case is CancellationError: code = .interrupted
        default:
            code = error is WaitTimeout ? .timedOut : .failed
            self.error = errorText(error)
            if case StackError.partial(_, let steps) = error { completed = steps }
            let isReadOnly = (error as? EngineError)?.status == 403
            if error is Refusal || (error as? RunError)?.isRefusal == true || isReadOnly {
                refusal = self.error
            }
        }
    }

    /// Creates the outcome of a change whose risks the procedure has already explained.
    init(refusing reasons: [String]) {
        code = .failed
        refusal = reasons.joined(separator: "; ")
    }

    /// Creates the outcome of a wait, without its table of services.
    package init(of result: RolloutResult) {
        code = result.outcome.end
        isDetached = [.sent, .canary].contains(result.outcome)
        lines = result.reasons + result.notes
        if code == .timedOut, result.notes.isEmpty { lines.append("skep: timed out") }
    }

    package init(reporting result: RolloutResult) {
        self.init(of: result)
        report = result.response
        let canaries = result.canaries.values
        guard result.outcome == .canary,
            let name = canaries.map(\.member.service).map({ $0.stack ?? $0.name }).min()
        else { return }
        let verb = canaries.contains(where: \.canary.isManual) ? "rollout promote" : "wait"
        let quoted = QuotedCommand.quoted(name)
        nextStep = "Next: skep \(verb) \(quoted), or skep rollout abort \(quoted)."
    }

    /// Why the procedure has failed, in one message.
    package var failure: String? {
        guard code != .done else { return nil }
        return error ?? refusal ?? lines.first { $0.hasPrefix("skep: ") } ?? lines.first
    }

    /// The JSON of a verb that has no report of its own.
    package func result(with messages: [SafeText]) -> CommandReport {
        let word =
            switch code {
            case .done, .changes: "done"
            case .failed, .usage: "failed"
            case .timedOut: "timeout"
            case .interrupted: "interrupted"
            }
        var report = CommandReport(schema: "skep.result/1", list: nil, titles: [])
        let json: KeyValuePairs<String, JSONValue> = [
            "Outcome": .string(word), "Refusal": refusal.map { .string($0) } ?? .null,
            "Messages": .strings(messages.map(\.string)),
        ]
        report.rows = [CommandReport.Row(name: word, json: json, cells: [])]
        return report
    }
}
