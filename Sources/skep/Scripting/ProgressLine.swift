import Basics
import Cells
import Glibc
import Synchronization

/// Prints messages and progress to stderr.
///
/// On a terminal, the last line is redrawn in place. Otherwise each change gets its own line.
final class ProgressLine: Sendable {
    private struct State {
        /// The latest progress text.
        var status = SafeText()
        var isDrawn = false
    }

    private let isQuiet: Bool
    private let terminal: OutputTerminal
    private let state = Mutex(State())

    init(isQuiet: Bool = false, terminal: OutputTerminal = .standardError) {
        self.isQuiet = isQuiet
        self.terminal = terminal
    }

    var last: SafeText { state.withLock { $0.status } }

    /// Updates the progress text.
    func show(_ text: String) {
        state.withLock { state in
            let text = SafeText(sanitizing: text)
            guard text != state.status else { return }
            state.status = text
            if isQuiet { return }
            if terminal.isCapable { draw(&state) } else { write(text.string + "\n") }
        }
    }

    /// Shows `text` on a terminal, and otherwise prints the `changes` since the last call.
    func show(_ text: String, changes: [String]) {
        if terminal.isCapable { return show(text) }
        state.withLock { state in
            state.status = SafeText(sanitizing: text)
            if isQuiet { return }
            for line in changes { write(SafeText(sanitizing: line).string + "\n") }
        }
    }

    /// Prints a permanent line, unless in quiet mode.
    func note(_ text: String) {
        if isQuiet { return }
        state.withLock { state in
            let wasDrawn = state.isDrawn
            clear(&state)
            write(SafeText(sanitizing: text).string + "\n")
            if wasDrawn { draw(&state) }
        }
    }

    /// Prints a permanent line, even in quiet mode.
    func warn(_ text: String) {
        state.withLock { state in
            clear(&state)
            write(SafeText(sanitizing: text).string + "\n")
        }
    }

    /// Clears the progress line.
    func end() { state.withLock { clear(&$0) } }

    private func draw(_ state: inout State) {
        var text = state.status
        // Truncate the line, because a wrapped line cannot be erased.
        while text.width >= terminal.columns { text = text.prefix(text.count - 1) }
        write("\r\u{1B}[K" + text.string)
        state.isDrawn = true
    }

    private func clear(_ state: inout State) {
        if state.isDrawn { write("\r\u{1B}[K") }
        state.isDrawn = false
    }

    private func write(_ text: String) {
        let bytes = Array(text.utf8)
        _ = bytes.withUnsafeBytes { Glibc.write(STDERR_FILENO, $0.baseAddress, $0.count) }
    }
}
