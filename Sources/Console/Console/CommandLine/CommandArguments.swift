/// Splits a command line into words as a POSIX shell does, but expands nothing.
///
/// The line is read as Unicode scalars, because a combining mark would hide the quote or space
/// before it.
///
/// - Source: POSIX.1-2024, Shell Command Language, 2.2 Quoting.
struct CommandArguments {
    private static let blanks = " \t\n".unicodeScalars
    private static let escapedInDoubleQuotes = "$`\"\\\n".unicodeScalars

    private var finished: [String] = []
    /// The finished words with their quotes, and then the text after them.
    private var typed = [""]
    /// The word that reaches the end of the line.
    private var word: String?
    /// The open quote, or a backslash at the end of the line.
    private var quote: Unicode.Scalar?

    static func split(_ line: String) -> [String] { Self(line).words }

    /// Splits a filter, whose backslashes belong to its patterns.
    ///
    /// Each word is also returned as it was typed, with its quotes.
    static func split(filter: String) -> [(word: String, typed: String)] {
        let arguments = Self(filter, hasEscapes: false)
        return zip(arguments.words, arguments.typed).map { ($0, $1) }
    }

    static func hasUnclosedQuote(_ line: String) -> Bool { Self(line).quote != nil }

    /// The word that is being typed at the end of a line.
    static func lastWord(of line: String) -> String { Self(line).word ?? "" }

    /// Quotes a word so that ``split(_:)`` returns it unchanged.
    static func quoted(_ word: String) -> String {
        let scalars = word.unicodeScalars
        if scalars.contains("\"") || scalars.contains("\\") {
            return "'" + scalars.map { $0 == "'" ? #"'"'"'"# : String($0) }.joined() + "'"
        }
        let needsQuotes = word.isEmpty || scalars.contains { $0 == "'" || blanks.contains($0) }
        return needsQuotes ? "\"\(word)\"" : word
    }

    static func line(of words: [String]) -> String { words.map(quoted).joined(separator: " ") }

    private var words: [String] { finished + [word].compactMap(\.self) }

    private init(_ line: String, hasEscapes: Bool = true) {
        var rest = line.unicodeScalars[...]
        while let scalar = rest.popFirst() {
            if quote != nil || !Self.blanks.contains(scalar) {
                typed[finished.count].unicodeScalars.append(scalar)
            }
            if scalar == "\\", hasEscapes, quote != "'" {
                escape(rest.popFirst())
            } else if let open = quote {
                if scalar == open { quote = nil } else { append(scalar) }
            } else if scalar == "\"" || scalar == "'" {
                quote = scalar
                word = word ?? ""
            } else if Self.blanks.contains(scalar) {
                if let word {
                    finished.append(word)
                    typed.append("")
                }
                word = nil
            } else {
                append(scalar)
            }
        }
    }

    private mutating func escape(_ scalar: Unicode.Scalar?) {
        guard let scalar else {
            quote = "\\"
            return
        }
        if quote != nil, !Self.escapedInDoubleQuotes.contains(scalar) { append("\\") }
        if scalar != "\n" { append(scalar) }
    }

    private mutating func append(_ scalar: Unicode.Scalar) {
        if word == nil { word = "" }
        word?.unicodeScalars.append(scalar)
    }
}
