import Localization

/// Splits a command line into words like a shell.
///
/// Quotes preserve spaces.
///
/// The line is read as Unicode scalars, because a combining mark would hide the quote or space
/// before it.
enum CommandArguments {
    static func split(_ line: String) -> [String] { read(line).arguments }

    static func hasUnclosedQuote(_ line: String) -> Bool { read(line).isQuoteOpen }

    /// The word that is being typed at the end of a line.
    static func lastWord(of line: String) -> String {
        line.hasSuffix(" ") && !hasUnclosedQuote(line) ? "" : split(line).last ?? ""
    }

    /// Quotes a word so that ``split(_:)`` returns it unchanged.
    static func quoted(_ word: String) -> String {
        let scalars = word.unicodeScalars
        if scalars.contains("\"") {
            return "'" + scalars.map { $0 == "'" ? #"'"'"'"# : String($0) }.joined() + "'"
        }
        return word.isEmpty || scalars.contains(" ") || scalars.contains("'") ? "\"\(word)\"" : word
    }

    private static func read(_ line: String) -> (arguments: [String], isQuoteOpen: Bool) {
        var arguments: [String] = []
        var word = ""
        var isOpen = false
        var quote: Unicode.Scalar?
        for scalar in line.unicodeScalars {
            if let open = quote {
                if scalar == open { quote = nil } else { word.unicodeScalars.append(scalar) }
            } else if scalar == "\"" || scalar == "'" {
                quote = scalar
                isOpen = true
            } else if scalar == " " {
                if isOpen { arguments.append(word) }
                word = ""
                isOpen = false
            } else {
                word.unicodeScalars.append(scalar)
                isOpen = true
            }
        }
        if isOpen { arguments.append(word) }
        return (arguments, quote != nil)
    }
}
