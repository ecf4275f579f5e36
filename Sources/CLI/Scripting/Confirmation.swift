import Basics
import Cells

/// Prompts on the terminal before a risky change.
enum Confirmation {
    static func ask(_ question: String) throws -> Bool {
        ["y", "yes"].contains(try response(to: question + " [y/N]", flag: "--force").lowercased())
    }

    /// - Parameters:
    ///   - question: The prompt.
    ///   - flag: The option that replaces the prompt in a script.
    /// - Returns: The line that the user typed.
    /// - Throws: An error if stdin is not a terminal.
    static func response(to question: String, flag: String) throws -> String {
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
