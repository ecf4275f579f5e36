import Testing

@testable import DockerCommands

/// The output of Docker 28.2.2 for a command run against the ``ServedCluster``.
struct RealOutput: CustomTestStringConvertible {
    /// The arguments after `docker`, as typed.
    let line: String
    let result: ShellRun.Outcome

    /// - Parameters:
    ///   - line: the arguments after `docker`.
    ///   - output: stdout without its final newline, or `nil` if empty.
    ///   - errors: stderr without its final newline.
    ///   - status: the exit code.
    init(_ line: String, output: String? = nil, errors: String? = nil, status: Int32 = 0) {
        self.line = line
        result = ShellRun.Outcome(
            output: output.map { $0 + "\n" } ?? "",
            errors: errors.map { $0 + "\n" } ?? "",
            status: status
        )
    }

    var testDescription: String { line }
}

extension Invocation {
    private static let switches: Set<String> = [
        "all", "digests", "latest", "no-resolve", "no-trunc", "pretty", "quiet", "size",
    ]
    private static let letters: [String: String] = [
        "-a": "all", "-l": "latest", "-n": "last", "-q": "quiet", "-s": "size",
    ]

    /// Parses a line whose command name has `words` words.
    ///
    /// Single quotes group text that contains spaces.
    init(typed line: String, fields: Int = 2) {
        var parts = [""]
        var isQuoted = false
        for character in line {
            switch character {
            case "'": isQuoted.toggle()
            case " " where !isQuoted: parts.append("")
            default: parts[parts.count - 1].append(character)
            }
        }
        var (flags, arguments): ([String: [String]], [String]) = ([:], [])
        var rest = parts.dropFirst(fields)
        while let part = rest.popFirst() {
            let long = part.hasPrefix("--") ? String(part.dropFirst(2)) : Self.letters[part]
            guard let name = part == "-f" ? "format" : long else {
                arguments.append(part)
                continue
            }
            flags[name, default: []]
                .append(Self.switches.contains(name) ? "true" : rest.popFirst() ?? "")
        }
        self.init(command: Array(parts.prefix(fields)), flags: flags, arguments: arguments)
    }
}
