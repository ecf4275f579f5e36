import Basics
import Cells

extension ProgressLine {
    /// Whether a console will ask the user to confirm what the command prints.
    var needsConfirmation: Bool { console?.needsConfirmation == true }

    var canAsk: Bool { console != nil || OutputTerminal.standardInput.isTerminal }

    /// Asks in a console, but never in a shell.
    func confirm(_ question: String, typing name: String? = nil) async throws {
        if needsConfirmation { try await console?.confirm(question, typing: name) }
    }

    func ask(_ question: String) async throws -> Bool {
        if let console {
            try await console.confirm(question)
            return true
        }
        return ["y", "yes"].contains(
            try await response(to: question + " [y/N]", flag: "--yes").lowercased()
        )
    }

    /// - Parameters:
    ///   - question: The prompt.
    ///   - flag: The option that replaces the prompt in a script.
    /// - Returns: The line that the user typed.
    /// - Throws: An error if stdin is not a terminal.
    func response(to question: String, flag: String) async throws -> String {
        if let console {
            return try await console.response(to: question)
        }
        guard canAsk else {
            throw CLIError(
                "cannot prompt for confirmation because stdin is not a terminal: use \(flag)"
            )
        }
        try StandardOutput.write(TerminalText(SafeText(sanitizing: question)) + " ")
        let line = readLine() ?? ""
        // Ctrl-C does not interrupt the read.
        try Task.checkCancellation()
        return line
    }
}
