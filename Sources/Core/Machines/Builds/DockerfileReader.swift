package import SwarmModel

/// One instruction of a Dockerfile.
package struct DockerfileLine: Hashable, Sendable {
    /// The instruction's name in uppercase.
    package let name: String
    /// The text after the name and the flags.
    package let text: String
    /// The whole instruction on one line, for display.
    package let original: String
    /// The `--NAME=VALUE` flags by name.
    package var flags: [String: String] = [:]
    package let number: Int

    package init(
        name: String,
        text: String,
        original: String,
        flags: [String: String] = [:],
        number: Int
    ) {
        self.name = name
        self.text = text
        self.original = original
        self.flags = flags
        self.number = number
    }

    /// The arguments in JSON array form, or `nil` if the text is not a JSON array of strings.
    package var list: [String]? {
        guard text.first == "[", let value = try? JSONParser.parse(Array(text.utf8)),
            case .array(let elements) = value
        else { return nil }
        let arguments = elements.compactMap(\.text)
        return arguments.count == elements.count ? arguments : nil
    }
}

/// Parses Dockerfiles as the classic builder does.
///
/// - Source: the Dockerfile reference; moby's vendored frontend/dockerfile/parser.
package struct DockerfileReader {
    private static let names: Set<String> = [
        "ADD", "ARG", "CMD", "COPY", "ENTRYPOINT", "ENV", "EXPOSE", "FROM", "HEALTHCHECK", "LABEL",
        "MAINTAINER", "ONBUILD", "RUN", "SHELL", "STOPSIGNAL", "USER", "VOLUME", "WORKDIR",
    ]
    private static let withFlags: Set<String> = ["ADD", "COPY", "FROM", "HEALTHCHECK", "RUN"]

    /// The character that continues a line and escapes other characters.
    package private(set) var escape: Character = "\\"
    package private(set) var lines: [DockerfileLine] = []

    /// - Throws: 400, naming the line that is not a valid instruction.
    package init(_ text: String) throws(EngineError) {
        var open = ""
        var start = 0
        var mayDirect = true
        let rows = text.split(omittingEmptySubsequences: false) { $0 == "\n" || $0 == "\r\n" }
        for (index, row) in rows.enumerated() {
            let trimmed = row.drop { $0.isWhitespace }
            if trimmed.first == "#" {
                if mayDirect { readDirective(trimmed.dropFirst()) }
                continue
            }
            if trimmed.isEmpty { continue }
            mayDirect = false
            if open.isEmpty { start = index + 1 }
            var line = String(open.isEmpty ? trimmed : row)
            while line.last?.isWhitespace == true { line.removeLast() }
            if line.last == escape {
                open += line.dropLast()
                continue
            }
            try add(open + line, start)
            open = ""
        }
        if !open.isEmpty { try add(open, start) }
    }

    private mutating func readDirective(_ text: Substring) {
        let parts = text.split(separator: "=").map { $0.filter { !$0.isWhitespace } }
        if parts.count == 2, parts[0].lowercased() == "escape", let symbol = parts[1].first {
            escape = symbol
        }
    }

    private mutating func add(_ whole: String, _ number: Int) throws(EngineError) {
        let word = whole.prefix { !$0.isWhitespace }
        let name = word.uppercased()
        guard Self.names.contains(name) else {
            throw .wrong("dockerfile parse error line \(number): unknown instruction: \(name)")
        }
        var text = whole.dropFirst(word.count).drop { $0.isWhitespace }
        var flags: [String: String] = [:]
        while Self.withFlags.contains(name), text.hasPrefix("--") {
            let flag = text.prefix { !$0.isWhitespace }
            let parts = flag.dropFirst(2).split(separator: "=", maxSplits: 1)
            flags[String(parts.first ?? "")] = parts.count > 1 ? String(parts[1]) : ""
            text = text.dropFirst(flag.count).drop { $0.isWhitespace }
        }
        if text.isEmpty {
            throw .wrong(
                "dockerfile parse error line \(number): \(name) requires at least one argument"
            )
        }
        lines.append(
            DockerfileLine(
                name: name,
                text: String(text),
                original: name + " " + whole.dropFirst(word.count).drop { $0.isWhitespace },
                flags: flags,
                number: number
            )
        )
    }
}

/// Expands variables and removes quotes in the arguments of instructions.
package struct DockerfileWords {
    package var variables: [String: String]
    package var escape: Character = "\\"

    package init(_ variables: [String: String] = [:], escape: Character = "\\") {
        self.variables = variables
        self.escape = escape
    }

    /// Expands a string to a single word.
    package func word(_ text: String) -> String { read(text, splits: false).first ?? "" }

    /// Expands a string and splits it at whitespace.
    package func arguments(_ text: String) -> [String] { read(text, splits: true) }

    /// Parses `NAME=VALUE …` or the legacy form `NAME VALUE`.
    package func pairs(_ text: String) -> [(name: String, value: String)] {
        let first = text.prefix { !$0.isWhitespace }
        guard first.contains("=") else {
            let rest = text.dropFirst(first.count).drop { $0.isWhitespace }
            return [(word(String(first)), word(String(rest)))]
        }
        return arguments(text).map { word in
            let name = word.prefix { $0 != "=" }
            return (String(name), String(word.dropFirst(name.count + 1)))
        }
    }

    private func read(_ text: String, splits: Bool) -> [String] {
        var arguments: [String] = []
        var word = ""
        var isOpen = false
        var quote: Character?
        var rest = text[...]
        while let symbol = rest.popFirst() {
            if symbol == "'", quote != "\"" {
                quote = quote == nil ? "'" : nil
                isOpen = true
            } else if symbol == "\"", quote != "'" {
                quote = quote == nil ? "\"" : nil
                isOpen = true
            } else if symbol == escape, quote != "'", let next = rest.first {
                rest.removeFirst()
                // Inside double quotes, only special characters can be escaped.
                if quote == "\"", !["\"", "$", escape].contains(next) { word.append(symbol) }
                word.append(next)
                isOpen = true
            } else if symbol == "$", quote != "'" {
                word += value(&rest)
                isOpen = true
            } else if splits, quote == nil, symbol.isWhitespace {
                if isOpen { arguments.append(word) }
                (word, isOpen) = ("", false)
            } else {
                word.append(symbol)
                isOpen = true
            }
        }
        if isOpen { arguments.append(word) }
        return arguments
    }

    /// Expands the variable reference after a dollar sign.
    private func value(_ rest: inout Substring) -> String {
        let isName: (Character) -> Bool = {
            $0.isASCII && ($0.isLetter || $0.isNumber) || $0 == "_"
        }
        guard rest.first == "{" else {
            let name = rest.prefix(while: isName)
            rest = rest.dropFirst(name.count)
            return name.isEmpty ? "$" : variables[String(name)] ?? ""
        }
        // The alternative value may contain nested `${…}` references.
        var depth = 0
        var last: Character = "{"
        let inside = rest.dropFirst().prefix { symbol in
            if symbol == "{", last == "$" { depth += 1 }
            if symbol == "}" { depth -= 1 }
            last = symbol
            return depth >= 0
        }
        rest = rest.dropFirst(inside.count + 2)
        let name = inside.prefix(while: isName)
        let known = variables[String(name)] ?? ""
        let change = inside.dropFirst(name.count)
        let other = String(change.dropFirst(2))
        if change.hasPrefix(":-") { return known.isEmpty ? word(other) : known }
        if change.hasPrefix(":+") { return known.isEmpty ? "" : word(other) }
        return known
    }
}
