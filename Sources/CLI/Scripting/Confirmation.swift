import Basics
import Cells

/// Prompts on the terminal before a risky change.
enum Confirmation {
    static func ask(_ question: String) async throws -> Bool {
        if let console = HostingConsole.current {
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
    static func response(to question: String, flag: String) async throws -> String {
        if let console = HostingConsole.current {
            return try await console.response(to: question)
        }
        guard OutputTerminal.standardInput.isTerminal else {
            throw Failure(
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
