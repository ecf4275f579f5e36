import Basics
import ClusterSession
import Cells
import Procedures
import Reports
import Synchronization

/// Prints messages and progress to stderr.
///
/// On a terminal, the last line is redrawn in place. Otherwise each change gets its own line.
final class ProgressLine: FrontEnd {
    private struct State {
        /// The latest progress text.
        var status = SafeText()
        var isDrawn = false
        var outcome: Outcome?
        /// The permanent lines, for a command that has no report of its own.
        var messages: [SafeText] = []
        var hasReport = false
        var singleWarnings: Set<String> = []
    }

    private static let maximumMessages = 1_000

    /// The command's output options, or `nil` if it has none.
    let output: OutputOptions?
    private let isQuiet: Bool
    private let terminal: OutputTerminal
    private let state = Mutex(State())
    let console: HostingConsole?

    init(_ output: OutputOptions? = nil, isQuiet: Bool = false, in console: HostingConsole? = nil) {
        self.output = output
        self.console = console
        self.isQuiet = output?.quiet ?? isQuiet
        terminal = console == nil ? .standardError : .none
    }

    var standardOutput: OutputTerminal { console == nil ? .standardOutput : .none }

    /// Writes a command's result, and returns false if the reader has closed the pipe.
    @discardableResult
    func write(_ text: TerminalText) throws(RunError) -> Bool {
        guard let console else { return try StandardOutput.write(text) }
        console.note(text.string)
        return true
    }

    /// Writes a message of several lines to stderr.
    func writeError(_ message: String) {
        let text = TerminalText(quoting: message + "\n")
        guard let console else { return StandardOutput.writeError(text) }
        console.warn(text.string)
    }

    func print(_ report: CommandReport) throws { try output?.print(report, after: self) }

    func write(output lines: [LogLine]) {
        if let console { return console.write(output: lines) }
        end()
        // Only the report may go to stdout if a program reads it.
        let hasStdout = (output?.format ?? "table") == "table"
        for line in lines {
            let text = TerminalText(quoting: line.text + "\n")
            if line.stream == .stdout, hasStdout {
                guard StandardOutput.send(text) != 0 else { continue }
                // Ending a migration halfway would do more harm than losing its output.
                warnOnce(
                    "skep: cannot write the output, but the command continues. Press Ctrl-C to stop it."
                )
            } else {
                StandardOutput.writeError(text)
            }
        }
    }

    func write(archive: [UInt8]) throws { try StandardOutput.write(archive: archive) }

    /// The outcome that ``finish(_:)`` has printed.
    var outcome: Outcome? { state.withLock { $0.outcome } }

    /// Runs a procedure's work, and prints how it has ended.
    ///
    /// A mistyped name is a usage error, and has no outcome.
    func finish(_ work: () async throws -> Outcome) async throws -> SkepExitCode {
        var outcome: Outcome
        do { outcome = try await work() } catch {
            if error.isMistypedName || error is WaitTimeout { throw error }
            outcome = Outcome(error)
        }
        if Task.isCancelled { outcome.error = nil }
        state.withLock { [outcome] in $0.outcome = outcome }
        try print(outcome)
        if let error = outcome.error {
            remember(error)
            end()
            writeError(console == nil ? "Error: \(error)" : error)
        }
        return outcome.code
    }

    var canAsk: Bool { console != nil || OutputTerminal.standardInput.isTerminal }

    func response(to question: String, flag: String) async throws -> String {
        if let console { return try await console.response(to: question, flag: flag) }
        guard canAsk else {
            throw RunError(
                "cannot prompt for confirmation because stdin is not a terminal: use \(flag)"
            )
        }
        try StandardOutput.write(TerminalText(SafeText(sanitizing: question)) + " ")
        let line = readLine() ?? ""
        // Ctrl-C does not interrupt the read.
        try Task.checkCancellation()
        return line
    }

    /// The permanent lines so far, or `nil` once the command has printed a report.
    var unreported: [SafeText]? { state.withLock { $0.hasReport ? nil : $0.messages } }

    func markReported() { state.withLock { $0.hasReport = true } }

    var last: SafeText { state.withLock { $0.status } }

    func show(_ text: String, fraction: Double?) {
        state.withLock { state in
            let text = SafeText(sanitizing: text)
            guard text != state.status else { return }
            state.status = text
            if isQuiet { return }
            if let console {
                console.show(text.string, fraction: fraction)
            } else if terminal.isCapable {
                draw(&state)
            } else {
                write(text, &state)
            }
        }
    }

    func show(_ text: String, changes: [String]) {
        if console != nil || terminal.isCapable { return show(text) }
        state.withLock { state in
            state.status = SafeText(sanitizing: text)
            if isQuiet { return }
            for line in changes { write(SafeText(sanitizing: line), &state) }
        }
    }

    func note(_ text: String) {
        remember(text)
        if isQuiet { return }
        state.withLock { state in
            let wasDrawn = state.isDrawn
            clear(&state)
            write(SafeText(sanitizing: text), &state)
            if wasDrawn { draw(&state) }
        }
    }

    func warn(_ text: String) {
        remember(text)
        state.withLock { state in
            clear(&state)
            write(SafeText(sanitizing: text), &state, isWarning: true)
        }
    }

    func warnOnce(_ text: String) {
        if state.withLock({ $0.singleWarnings.insert(text).inserted }) { warn(text) }
    }

    func end() { state.withLock { clear(&$0) } }

    private func remember(_ text: String) {
        guard let output, output.format != "table" else { return }
        state.withLock { state in
            if state.messages.count == Self.maximumMessages { state.messages.removeFirst() }
            state.messages.append(SafeText(sanitizing: text))
        }
    }

    private func draw(_ state: inout State) {
        var text = state.status
        // Truncate the line, because a wrapped line cannot be erased.
        while text.width >= terminal.columns { text = text.prefix(text.count - 1) }
        StandardOutput.writeError(.eraseLine + TerminalText(text))
        state.isDrawn = true
    }

    private func clear(_ state: inout State) {
        if state.isDrawn { StandardOutput.writeError(.eraseLine) }
        state.isDrawn = false
    }

    private func write(_ line: SafeText, _ state: inout State, isWarning: Bool = false) {
        if let console {
            console.write(line.string, isWarning: isWarning)
        } else {
            StandardOutput.writeError(TerminalText(line) + "\n")
        }
    }
}

extension Error {
    /// Whether an argument names no object, which a console shows as a hint at its prompt.
    var isMistypedName: Bool { self is PromptError || (self as? RunError)?.isUnknownName == true }
}
