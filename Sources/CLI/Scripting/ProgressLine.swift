import Basics
import Cells
import Synchronization

/// Prints messages and progress to stderr.
///
/// On a terminal, the last line is redrawn in place. Otherwise each change gets its own line.
final class ProgressLine: Sendable {
    private struct State {
        /// The latest progress text.
        var status = SafeText()
        var isDrawn = false
        /// Receives the lines instead of stderr.
        var destination: (@Sendable (SafeText) -> Void)?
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
    /// The console that shows the output, or `nil` in a shell.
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
    func write(_ text: TerminalText) throws(CLIError) -> Bool {
        guard let console else { return try StandardOutput.write(text) }
        console.print(text.string)
        return true
    }

    /// Writes a message of several lines to stderr.
    func writeError(_ message: String) {
        let text = TerminalText(quoting: message + "\n")
        guard let console else { return StandardOutput.writeError(text) }
        console.print(text.string, isWarning: true)
    }

    /// Creates a destination that prints nothing, for work that runs in the console.
    static func forwarding(to destination: @escaping @Sendable (SafeText) -> Void) -> ProgressLine {
        let progress = ProgressLine()
        progress.state.withLock { $0.destination = destination }
        return progress
    }

    /// The permanent lines so far, or `nil` once the command has printed a report.
    var unreported: [SafeText]? { state.withLock { $0.hasReport ? nil : $0.messages } }

    func markReported() { state.withLock { $0.hasReport = true } }

    var last: SafeText { state.withLock { $0.status } }

    /// Updates the progress text, and the completed `fraction` that a console draws as a bar.
    func show(_ text: String, fraction: Double? = nil) {
        state.withLock { state in
            let text = SafeText(sanitizing: text)
            guard text != state.status else { return }
            state.status = text
            if isQuiet { return }
            if let console {
                console.show(text, fraction: fraction)
            } else if terminal.isCapable, state.destination == nil {
                draw(&state)
            } else {
                write(text, &state)
            }
        }
    }

    /// Shows `text` on a terminal, and otherwise prints the `changes` since the last call.
    func show(_ text: String, changes: [String]) {
        if console != nil || terminal.isCapable, state.withLock({ $0.destination == nil }) {
            return show(text)
        }
        state.withLock { state in
            state.status = SafeText(sanitizing: text)
            if isQuiet { return }
            for line in changes { write(SafeText(sanitizing: line), &state) }
        }
    }

    /// Prints a permanent line, unless in quiet mode.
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

    /// Prints a permanent line, even in quiet mode.
    func warn(_ text: String) {
        remember(text)
        state.withLock { state in
            clear(&state)
            write(SafeText(sanitizing: text), &state, isWarning: true)
        }
    }

    /// Prints a warning that both a preview and the change itself can report.
    func warnOnce(_ text: String) {
        if state.withLock({ $0.singleWarnings.insert(text).inserted }) { warn(text) }
    }

    /// Clears the progress line.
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
            console.print(line.string, isWarning: isWarning)
        } else if let destination = state.destination {
            destination(line)
        } else {
            StandardOutput.writeError(TerminalText(line) + "\n")
        }
    }
}
