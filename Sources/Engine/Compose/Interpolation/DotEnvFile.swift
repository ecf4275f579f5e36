/// Parses the project's `.env` file and a service's `env_file` as `docker compose` does.
///
/// The file may contain `export`, comments, quotes and variables. A quoted value may span lines.
/// Variables are not expanded in single quotes.
///
/// - Source: compose-spec/compose-go `dotenv/parser.go`.
struct DotEnvFile {
    private typealias Scalars = Substring.UnicodeScalarView

    private var rest: Scalars
    private var location: FileLocation

    /// Returns the variables of the `.env` file, given the caller's environment.
    static func variables(
        of file: SourceFile,
        outside: [String: String]
    ) throws(ComposeError) -> [String: String] {
        try variables(of: file, outside: { outside[$0] }, earlier: { _ in nil })
    }

    /// Returns the variables of a file.
    ///
    /// A variable is looked up in `outside`, then in the preceding lines, and then in `earlier`.
    static func variables(
        of file: SourceFile,
        outside: (String) -> String?,
        earlier: (String) -> String?
    ) throws(ComposeError) -> [String: String] {
        var parser = DotEnvFile(
            rest: try file.text[...].unicodeScalars,
            location: FileLocation(file: file.path, line: 1)
        )
        var values: [String: String] = [:]
        var template = VariableTemplate()
        while parser.findStatement() {
            let location = parser.location
            let name = try parser.name()
            guard parser.rest.first == "=" || parser.rest.first == ":" else {
                values[name] = outside(name) ?? values[name]
                continue
            }
            parser.rest.removeFirst()
            let (written, isLiteral) = try parser.value()
            do {
                values[name] =
                    isLiteral
                    ? written
                    : try template.substitute(written) { outside($0) ?? values[$0] ?? earlier($0) }
            } catch {
                throw .environmentFile(message(for: error, in: written), at: location)
            }
        }
        return values
    }

    /// Skips whitespace and comments, and returns false at the end of the file.
    private mutating func findStatement() -> Bool {
        while let next = rest.first {
            if next == "#" {
                rest = rest.drop { $0 != "\n" }
                continue
            }
            guard next.properties.isWhitespace else { return true }
            if rest.removeFirst() == "\n" { location.line += 1 }
        }
        return false
    }

    private static func isSpace(_ scalar: Unicode.Scalar) -> Bool {
        "\t\u{B}\u{C}\r \u{85}\u{A0}".unicodeScalars.contains(scalar)
    }

    private mutating func name() throws(ComposeError) -> String {
        if rest.starts(with: "export".unicodeScalars),
            rest.dropFirst(6).first.map(Self.isSpace) == true
        {
            rest = rest.dropFirst(6).drop(while: Self.isSpace)
        }
        let start = rest
        let name = rest.prefix {
            $0.properties.isAlphabetic || $0.properties.numericType != nil
                || "_.-[]".unicodeScalars.contains($0)
        }
        rest = rest[name.endIndex...].drop(while: Self.isSpace)
        guard !name.isEmpty, "=:\n".unicodeScalars.contains(rest.first ?? "\n") else {
            let line = String(start.prefix { $0 != "\n" && $0 != "\r" })
            throw .environmentFile(
                "unexpected character in variable name \(Quoted.text(line))",
                at: location
            )
        }
        return String(name)
    }

    /// Returns the value after `=`, and whether it must not be interpolated.
    private mutating func value() throws(ComposeError) -> (text: String, isLiteral: Bool) {
        rest = rest.drop(while: Self.isSpace)
        if let quote = rest.first, quote == "'" || quote == "\"" {
            rest.removeFirst()
            return (try quoted(by: quote), quote == "'")
        }
        var text = rest.prefix { $0 != "\n" }
        rest = rest[text.endIndex...]
        if let comment = zip(text.indices, text.dropFirst()).first(where: {
            $1 == "#" && text[$0] == " "
        }) {
            text = text[..<comment.0]
        }
        while text.last?.properties.isWhitespace == true { text = text.dropLast() }
        return (String(text), false)
    }

    /// The escape sequences in double quotes.
    ///
    /// `$$` is a literal dollar sign in a template.
    private static let escapes: [Unicode.Scalar: String] = [
        "a": "\u{7}", "b": "\u{8}", "f": "\u{C}", "n": "\n", "r": "\r", "t": "\t", "v": "\u{B}",
        "\\": "\\", "$": "$$",
    ]

    private mutating func quoted(by quote: Unicode.Scalar) throws(ComposeError) -> String {
        let start = location
        var result = ""
        while let next = rest.popFirst() {
            if next == quote { return result }
            if next == "\r", rest.first == "\n" { continue }
            if next == "\n" { location.line += 1 }
            guard next == "\\", let escaped = rest.first, escaped != "\n" else {
                result.unicodeScalars.append(next)
                continue
            }
            rest.removeFirst()
            if escaped == quote {
                result.unicodeScalars.append(quote)
            } else if quote == "\"", escaped == "0" {
                let digits = rest.prefix(3).prefix { ("0"..."9").contains($0) }
                rest = rest[digits.endIndex...]
                let code = digits.count == 3 ? UInt8(String(digits), radix: 8) : nil
                result += code.map { String(Unicode.Scalar($0)) } ?? "\\" + String(digits)
            } else {
                result += (quote == "\"" ? Self.escapes[escaped] : nil) ?? "\\\(escaped)"
            }
        }
        throw .environmentFile("unterminated quoted value", at: start)
    }

    private static func message(for error: VariableTemplate.SubstitutionError, in text: String)
        -> String
    {
        switch error {
        case .limit(let message): message
        case .invalid: "invalid variable in \(Quoted.text(text))"
        case .required(let name, let reason):
            "required variable \(name) is missing a value: \(reason)"
        }
    }
}
