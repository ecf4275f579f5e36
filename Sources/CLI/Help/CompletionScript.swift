import ArgumentParser

/// Generates a shell completion script that offers the same options as `--help`.
enum CompletionScript {
    /// ArgumentParser offers every declared option, so the inapplicable ones are removed here.
    static func text(for shell: CompletionShell) throws -> String {
        let commands = try CommandReference().withDescendants
        // bash and zsh have one function per command. fish names the command on each line.
        let functions = Dictionary(
            uniqueKeysWithValues: commands.map { ("_\($0.path.joined(separator: "_"))() {", $0) }
        )
        var hidden: Set<String> = []
        let lines = Skep.completionScript(for: shell)
            .split(separator: "\n", omittingEmptySubsequences: false).map { String($0) }
        return lines.compactMap { line in
            if line.hasSuffix("() {") { hidden = functions[line]?.inapplicableOptions ?? [] }
            if shell == .fish {
                let command = commands.first {
                    line.contains("\"\($0.path.joined(separator: " "))\"")
                }
                let options = command?.inapplicableOptions ?? []
                return options.contains { line.contains("-l '\($0.dropFirst(2))'") } ? nil : line
            }
            if hidden.contains(where: { line.contains("'\($0)[") }) { return nil }
            guard line.contains("repeating_"), line.hasSuffix(")"),
                let open = line.firstIndex(of: "(")
            else { return line }
            let choices = line[open...].dropFirst().dropLast().split(separator: " ")
            return line[...open]
                + choices.filter { !hidden.contains("\($0)") }.joined(separator: " ")
                + ")"
        }
        .joined(separator: "\n")
    }
}
