/// The help text for a command or a group, in Docker's layout.
///
/// - Source: docker/cli `usageTemplate` in `cli/cobra.go`; pflag's `FlagUsagesWrapped`.
struct CommandHelp {
    let text: String

    init?(_ path: [String], table: CommandTable, width: Int) {
        let name = (["docker"] + path).joined(separator: " ")
        guard !path.isEmpty else {
            text = Self.root(table)
            return
        }
        guard let command = table.command(path) else { return nil }
        let usage = command.usage.isEmpty ? name : "\(name) \(command.usage)"
        var parts = ["Usage:  \(usage)", command.summary]
        if command.isGroup {
            let members = table.members(of: path)
            parts.append(
                "Commands:\n" + Self.columns(members.map { ($0.name, $0.command.summary) })
            )
            parts.append("Run '\(name) COMMAND --help' for more information on a command.")
        } else {
            if command.names.count > 1 {
                let names = command.names.map { "docker " + $0.joined(separator: " ") }
                parts.append("Aliases:\n  " + names.joined(separator: ", "))
            }
            let flags = command.flags.filter { !$0.isHidden }
            if !flags.isEmpty {
                parts.append("Options:\n" + Self.flags(flags, width: width - 1))
            }
        }
        text = parts.joined(separator: "\n\n")
    }

    private static func root(_ table: CommandTable) -> String {
        let members = table.members(of: [])
        func section(_ title: String, where isIn: (DockerCommand) -> Bool) -> String {
            let rows = members.filter { isIn($0.command) }.map { ($0.name, $0.command.summary) }
            return "\(title):\n" + columns(rows)
        }
        let local = [["container"], ["image"], ["network"], ["volume"], ["system"]]
        return [
            "Usage:  docker COMMAND",
            "Docker commands that run against the current cluster",
            section("Swarm Commands") { $0.isGroup && !local.contains($0.path) },
            section("Management Commands") { $0.isGroup && local.contains($0.path) },
            section("Commands") { !$0.isGroup },
            "Run 'docker COMMAND --help' for more information on a command.",
        ].joined(separator: "\n\n")
    }

    private static func columns(_ rows: [(name: String, summary: String)]) -> String {
        let widest = max(11, rows.map(\.name.count).max() ?? 0)
        return rows.map { row in
            "  \(row.name)\(String(repeating: " ", count: widest - row.name.count)) \(row.summary)"
        }
        .joined(separator: "\n")
    }

    private static func flags(_ flags: [DockerFlag], width: Int) -> String {
        let heads = flags.map { flag in
            (flag.letter.map { "  -\($0), " } ?? "      ") + "--\(flag.name)"
                + (flag.kind.word.isEmpty ? "" : " \(flag.kind.word)")
        }
        let indent = (heads.map(\.count).max() ?? 0) + 3
        return zip(heads, flags).map { head, flag in
            let start = head + String(repeating: " ", count: indent - head.count)
            let lines = wrapped(described(flag), to: max(24, width - indent))
            return start + lines.joined(separator: "\n" + String(repeating: " ", count: indent))
        }
        .joined(separator: "\n")
    }

    /// Returns a flag's description with its allowed values and its default.
    private static func described(_ flag: DockerFlag) -> String {
        var text = flag.summary
        let plain = flag.choices.flatMap(\.choices).compactMap { word in
            if case .word(let word) = word { "\"\(word)\"" } else { nil }
        }
        if flag.kind == .string, !flag.isOpen, plain.count > 1 {
            text += " (\(plain.joined(separator: ", ")))"
        }
        if let standard = flag.standard {
            text += flag.kind == .string ? " (default \"\(standard)\")" : " (default \(standard))"
        }
        return text
    }

    private static func wrapped(_ text: String, to width: Int) -> [String] {
        var lines: [String] = []
        for word in text.split(separator: " ") {
            if let last = lines.last, last.count + 1 + word.count <= width {
                lines[lines.count - 1] = "\(last) \(word)"
            } else {
                lines.append(String(word))
            }
        }
        return lines
    }
}
