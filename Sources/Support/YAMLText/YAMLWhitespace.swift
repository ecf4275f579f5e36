/// Finds the invisible characters that are a likely cause of an error in a YAML text.
package enum YAMLWhitespace {
    /// Characters that look like a space, but that YAML treats like a letter.
    private static let lookalikes: [Unicode.Scalar: String] = [
        "\u{A0}": "a no-break space (U+00A0)", "\u{2002}": "an en space (U+2002)",
        "\u{2003}": "an em space (U+2003)", "\u{2007}": "a figure space (U+2007)",
        "\u{2009}": "a thin space (U+2009)", "\u{200B}": "a zero-width space (U+200B)",
        "\u{202F}": "a narrow no-break space (U+202F)", "\u{3000}": "a full-width space (U+3000)",
    ]

    /// Returns advice that names a false space and its line, or `nil` if there is none.
    ///
    /// Such a character changes the structure of the document, so the error is often on another
    /// line. It is valid inside a value, so call this function only for a text that has an error.
    package static func advice(for text: [UInt8], errorLine: Int) -> String? {
        for (number, line) in zip(1..., lines(of: text)) {
            // Only the indentation, the key and the separator after it affect the structure.
            let key = line.prefix { !":#\"'".unicodeScalars.contains($0) }
            let rest = line[key.endIndex...]
            var suspects = Array(key) + Array(rest.prefix(rest.first == ":" ? 3 : 0))
            if number == errorLine { suspects = Array(line.prefix { $0 != "#" }) }
            if let name = suspects.lazy.compactMap({ lookalikes[$0] }).first {
                return "line \(number) contains \(name): replace it with a regular space"
            }
        }
        return nil
    }

    /// Returns advice if the parser stopped at a tab, or on a line that is indented with one.
    static func tabAdvice(for text: [UInt8], at location: YAMLLocation) -> String? {
        guard let line = lines(of: text).dropFirst(location.line - 1).first,
            line.dropFirst(location.column - 1).first == "\t"
                || line.prefix(while: { $0 == " " || $0 == "\t" }).contains("\t")
        else { return nil }
        return "line \(location.line) contains a tab (U+0009): replace it with spaces"
    }

    private static func lines(of text: [UInt8]) -> [Substring.UnicodeScalarView] {
        let scalars = String(validating: text, as: UTF8.self)?.unicodeScalars
        return scalars?.split(separator: "\n", omittingEmptySubsequences: false) ?? []
    }
}

extension YAMLError {
    /// Adds the name and line of an invisible character to a syntax error.
    func namingWhitespace(in text: [UInt8]) -> YAMLError {
        guard kind == .syntax,
            let advice = YAMLWhitespace.tabAdvice(for: text, at: location)
                ?? YAMLWhitespace.advice(for: text, errorLine: location.line)
        else { return self }
        return YAMLError(kind: kind, problem: "\(problem); \(advice)", location: location)
    }
}
