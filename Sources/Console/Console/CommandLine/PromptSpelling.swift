import Reports

/// Reads the lines of a shell at the prompt.
enum PromptSpelling {
    /// Removes the `skep` of a line that was copied from a shell or from a fix.
    static func withoutProgram(_ line: String) -> String {
        let command = line.drop { " $:".contains($0) }
        guard command.hasPrefix("skep ") || command == "skep" else { return line }
        let rest = command.dropFirst("skep".count).drop { $0 == " " }
        return ["", "-h", "--help", "--version"].contains(rest) ? "help" : String(rest)
    }

    /// Replaces docker's name for a command with the console's.
    static func resolved(_ words: [String]) -> [String] {
        if words.count == 2, ["ls", "list"].contains(words[1]),
            ViewCommands.kinds.contains(words[0])
        {
            return [words[0] + "s"]
        }
        return DockerSpelling.resolved(words)
    }
}
