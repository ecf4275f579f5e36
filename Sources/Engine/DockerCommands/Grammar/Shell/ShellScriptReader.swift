extension ShellScript {
    /// Parses the subset of `sh` syntax that Docker tutorials use.
    ///
    /// - Parameter line: The line as typed.
    /// - Returns: The parsed script.
    /// - Throws: An error for unsupported or incomplete syntax.
    package static func read(_ line: String) throws(DockerCommandError) -> ShellScript {
        var reader = ShellScriptReader(line)
        return try reader.script(isInner: false)
    }
}

/// Reads a line that may change a real cluster.
///
/// The containers' `ShellReader` accepts all of BusyBox's syntax with its error messages, and its
/// tree is a stored format. This reader rejects unsupported syntax with advice before anything runs.
private struct ShellScriptReader {
    private var rest: Substring
    /// The nesting depth of `$(`.
    private var depth = 0
    private static let deepest = 20

    init(_ line: String) { rest = line[...] }

    private static func unknown(_ form: String, _ instead: String = "") -> DockerCommandError {
        DockerCommandError("\(form) is not supported" + instead, status: 2)
    }

    private static func open(_ symbol: String) -> DockerCommandError {
        DockerCommandError("missing closing \(symbol)", status: 2)
    }

    private static func stray(_ symbol: String) -> DockerCommandError {
        DockerCommandError("missing command before or after \(symbol)", status: 2)
    }

    /// Parses to the end of the line, or to the parenthesis that closes a `$(`.
    mutating func script(isInner: Bool) throws(DockerCommandError) -> ShellScript {
        var script = ShellScript()
        var link = ShellScript.Link.always
        while true {
            var pipeline = try pipeline()
            pipeline.link = link
            let symbol = rest.popFirst()
            let next = try self.link(beginningWith: symbol)
            if !pipeline.stages.isEmpty {
                script.pipelines.append(pipeline)
            } else if let tie = [link, next].first(where: { $0 != .always }) {
                throw Self.stray(tie.rawValue)
            }
            link = next
            guard symbol == nil || symbol == ")" else { continue }
            if isInner == (symbol == ")") { return script }
            throw isInner ? Self.open(")") : Self.unknown("an unmatched )")
        }
    }

    private mutating func link(
        beginningWith symbol: Character?
    ) throws(DockerCommandError) -> ShellScript.Link {
        guard symbol == "&" || symbol == "|" else { return .always }
        guard rest.popFirst() == symbol else {
            throw Self.unknown(
                "running in the background (&)",
                ": commands always run in the foreground"
            )
        }
        return symbol == "&" ? .ifSucceeded : .ifFailed
    }

    private mutating func pipeline() throws(DockerCommandError) -> ShellScript.Pipeline {
        var pipeline = ShellScript.Pipeline()
        var words: [ShellWord] = []
        while true {
            skipBlanks()
            switch rest.first {
            case "|" where !rest.hasPrefix("||"):
                if words.isEmpty || pipeline.target != nil { throw Self.stray("|") }
                rest.removeFirst()
                pipeline.stages.append(words)
                words = []
            case let symbol where symbol.map { $0.isNewline || ";&|)".contains($0) } ?? true:
                if rest.hasPrefix("&>") {
                    throw Self.unknown("&>", ": use > to redirect the output")
                }
                if words.isEmpty, !pipeline.stages.isEmpty { throw Self.stray("|") }
                if words.isEmpty, pipeline.target != nil { throw Self.stray(">") }
                if !words.isEmpty { pipeline.stages.append(words) }
                return pipeline
            case ">":
                let isAppended = rest.hasPrefix(">>")
                rest = rest.dropFirst(isAppended ? 2 : 1)
                if rest.first == "&" { throw Self.unknown(">&") }
                skipBlanks()
                let file = try word()
                if file.parts.isEmpty {
                    throw DockerCommandError("missing file name after >", status: 2)
                }
                pipeline.target = ShellScript.Target(file: file, isAppended: isAppended)
            case "<": throw Self.unknown("<", ": pass the file as an argument")
            default:
                let start = rest
                let word = try word()
                // `2>` is a single operator, not a word followed by an operator.
                let typed = start[..<rest.startIndex]
                if "<>".contains(rest.first ?? " "), ["1", "2"].contains(typed) {
                    throw Self.unknown("\(typed)>", ": use > to redirect the output")
                }
                if word.parts.isEmpty { continue }
                if words.isEmpty { try Self.checkCommand(word) }
                words.append(word)
            }
        }
    }

    /// Rejects shell keywords, unsupported built-ins and assignments at the start of a command.
    private static func checkCommand(_ word: ShellWord) throws(DockerCommandError) {
        guard case .text(let text)? = word.parts.first else { return }
        switch text {
        case "for", "while", "until": throw unknown("a loop (\(text))")
        case "if", "case", "[", "[[", "test": throw unknown("a conditional (\(text))")
        case "{", "!", "function", "export", "alias", "set", "source", ".", "sudo":
            throw unknown(text, text == "sudo" ? ": run the command without it" : "")
        default:
            let name = text.prefix { $0.isLetter || $0.isNumber || $0 == "_" }
            if !name.isEmpty, text.dropFirst(name.count).first == "=" {
                throw unknown("variable assignment (\(name)=)")
            }
        }
    }

    private mutating func skipBlanks() {
        rest = rest.drop { $0 == " " || $0 == "\t" }
        // A comment runs to the end of the line.
        if rest.first == "#" { rest = rest.drop { !$0.isNewline } }
    }

    private mutating func word() throws(DockerCommandError) -> ShellWord {
        var word = ShellWord()
        while let character = rest.first, !character.isNewline, !" \t;&|<>)".contains(character) {
            rest.removeFirst()
            switch character {
            case "'":
                guard let end = rest.firstIndex(of: "'") else { throw Self.open("'") }
                word.append(String(rest[..<end]))
                rest = rest[rest.index(after: end)...]
            case "\"": try quoted(&word)
            case "\\":
                // A backslash at the end of a line continues the line.
                if let next = rest.popFirst(), !next.isNewline { word.append(String(next)) }
            case "$": try dollar(&word, isQuoted: false)
            case "`": throw Self.unknown("` (backtick)", ": use $(…) instead")
            case "(": throw Self.unknown("(", ": quote it if it is part of an argument")
            default: word.append(String(character))
            }
        }
        return word
    }

    private mutating func quoted(_ word: inout ShellWord) throws(DockerCommandError) {
        word.append("")
        while let character = rest.popFirst() {
            switch character {
            case "\"": return
            case "\\" where rest.first.map { "\"\\$`\n".contains($0) } ?? false:
                let next = rest.removeFirst()
                if next != "\n" { word.append(String(next)) }
            case "$": try dollar(&word, isQuoted: true)
            case "`": throw Self.unknown("` (backtick)", ": use $(…) instead")
            default: word.append(String(character))
            }
        }
        throw Self.open("\"")
    }

    private mutating func dollar(
        _ word: inout ShellWord,
        isQuoted: Bool
    ) throws(DockerCommandError) {
        if rest.hasPrefix("((") { throw Self.unknown("$((…))") }
        if rest.first == "(" {
            rest.removeFirst()
            if depth == Self.deepest { throw Self.unknown("nesting $(…) this deeply") }
            depth += 1
            word.parts.append(.output(try script(isInner: true), isQuoted: isQuoted))
            depth -= 1
            return
        }
        let isBraced = rest.first == "{"
        let name = rest.dropFirst(isBraced ? 1 : 0)
            .prefix { $0.isLetter || $0.isNumber || $0 == "_" }
        if !name.isEmpty || isBraced || rest.first.map({ "?$!#@*".contains($0) }) == true {
            let symbol = name.isEmpty ? String(rest.prefix(1)) : String(name)
            throw Self.unknown("variable expansion ($\(symbol))", ": type the value instead")
        }
        word.append("$")
    }
}
