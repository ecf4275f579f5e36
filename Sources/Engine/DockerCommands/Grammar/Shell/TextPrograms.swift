import ContainerShell

/// The few text utilities that tutorials combine with docker to produce or filter text.
enum TextPrograms {
    /// Runs a utility on its input, or returns `nil` if the program is not a supported utility.
    static func run(_ arguments: [String], input: String?) -> ShellRun.Outcome? {
        guard let program = arguments.first else { return nil }
        let rest = Array(arguments.dropFirst())
        switch program {
        case "echo":
            let isOpen = rest.first == "-n"
            return ShellRun.Outcome(
                output: (isOpen ? rest.dropFirst() : rest[...]).joined(separator: " ")
                    + (isOpen ? "" : "\n")
            )
        case "printf": return printf(rest)
        case "grep", "head", "tail", "wc": break
        default: return nil
        }
        guard let input else { return failure(program, "no input; pipe a command into it with |") }
        let lines = Self.lines(of: input)
        switch program {
        case "grep": return grep(rest, lines)
        case "wc":
            return rest == ["-l"]
                ? ShellRun.Outcome(output: "\(lines.count)\n")
                : failure(program, "only -l is supported")
        default: return end(program, rest, lines)
        }
    }

    private static func failure(_ program: String, _ reason: String) -> ShellRun.Outcome {
        ShellRun.Outcome(errors: "\(program): \(reason)\n", status: 2)
    }

    private static func lines(of text: String) -> [Substring] {
        let lines = text.split(omittingEmptySubsequences: false, whereSeparator: \.isNewline)
        return lines.last == "" ? lines.dropLast() : lines
    }

    private static func text(_ lines: some Sequence<Substring>) -> String {
        lines.map { $0 + "\n" }.joined()
    }

    private static func printf(_ arguments: [String]) -> ShellRun.Outcome {
        guard arguments.count == 1 || arguments.count == 2 && arguments[0] == "%s",
            let last = arguments.last,
            arguments.count == 2 || !last.contains("%")
        else {
            return failure("printf", "only a plain string, or %s with one argument, is supported")
        }
        if arguments.count == 2 { return ShellRun.Outcome(output: last) }
        var text = ""
        var rest = last[...]
        while let character = rest.popFirst() {
            let escapes: [Character: Character] = ["n": "\n", "t": "\t", "\\": "\\"]
            if character == "\\", let symbol = rest.first.flatMap({ escapes[$0] }) {
                text.append(symbol)
                rest.removeFirst()
            } else {
                text.append(character)
            }
        }
        return ShellRun.Outcome(output: text)
    }

    /// Implements `head` and `tail`, with `-5`, `-n 5` or `-n5`.
    private static func end(
        _ program: String,
        _ arguments: [String],
        _ lines: [Substring]
    ) -> ShellRun.Outcome {
        let typed = arguments.joined()
        let number = typed.trimmingPrefix(typed.hasPrefix("-n") ? "-n" : "-")
        guard let count = arguments.isEmpty ? 10 : Int(number), count >= 0 else {
            return failure(program, "only a line count, such as -n 5, is supported")
        }
        return ShellRun.Outcome(
            output: text(program == "head" ? lines.prefix(count) : lines.suffix(count))
        )
    }

    private static func grep(_ arguments: [String], _ lines: [Substring]) -> ShellRun.Outcome {
        var options: Set<Character> = []
        var patterns: [String] = []
        for word in arguments {
            if patterns.isEmpty, word.hasPrefix("-"), word.count > 1 {
                options.formUnion(word.dropFirst())
            } else {
                patterns.append(word)
            }
        }
        guard let pattern = patterns.first, patterns.count == 1 else {
            return failure("grep", "specify exactly one pattern; input is read only from a pipe")
        }
        if let other = options.subtracting("ivEFc").min() {
            return failure("grep", "-\(other) is not supported; use -i, -v, -E, -F or -c")
        }
        let expression = TextPattern(
            pattern,
            isExtended: options.contains("E"),
            ignoresCase: options.contains("i"),
            isFixed: options.contains("F")
        )
        guard let expression else { return failure("grep", "invalid pattern: \(pattern)") }
        let found: [Substring]
        do {
            found = try lines.filter {
                try expression.isFound(in: Array($0.utf8), stepLimit: 10_000_000)
                    != options.contains("v")
            }
        } catch {
            return failure("grep", "\(error)")
        }
        return ShellRun.Outcome(
            output: options.contains("c") ? "\(found.count)\n" : text(found),
            status: found.isEmpty ? 1 : 0
        )
    }
}
