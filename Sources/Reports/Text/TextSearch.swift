package import Localization
import PureCalls

/// A substring, fuzzy or regular expression search.
package struct TextSearch: Hashable, Sendable {
    private enum Means: Hashable, Sendable {
        case substring(ByteSearch)
        case scattered(ByteSearch)
        case pattern(RegularExpression)
    }

    private let means: Means
    /// The reason why the regular expression is invalid.
    ///
    /// The search is then empty.
    package let problem: LocalizedText?

    /// Creates a substring search that ignores case.
    package init(text: String) {
        means = Self.pattern(for: text, gap: "") ?? .substring(ByteSearch(text))
        problem = nil
    }

    /// Creates a fuzzy search for characters in order, possibly with gaps.
    package init(scattered letters: String) {
        // The first occurrence of each letter is the best one, so backtracking is useless.
        means = Self.pattern(for: letters, gap: "(*COMMIT).*?") ?? .scattered(ByteSearch(letters))
        problem = nil
    }

    /// Returns a pattern if the text has letters whose case the faster ``ByteSearch`` cannot ignore.
    private static func pattern(for text: String, gap: String) -> Means? {
        guard text.contains(where: { !$0.isASCII && $0.isCased }) else { return nil }
        let literals = text.unicodeScalars.map {
            "\\x{\(String($0.value, radix: 16))}"
        }
        return (try? RegularExpression(literals.joined(separator: gap))).map(Means.pattern)
    }

    /// Creates a regular expression search.
    package init(pattern: String) {
        do {
            means =
                pattern.isEmpty
                ? .substring(ByteSearch("")) : .pattern(try RegularExpression(pattern))
            problem = nil
        } catch {
            means = .substring(ByteSearch(""))
            problem = Self.message(for: error, in: pattern)
        }
    }

    /// Shortens and translates the errors that appear while a pattern is being typed.
    private static func message(
        for error: RegularExpression.SyntaxError,
        in pattern: String
    ) -> LocalizedText {
        switch error.kind {
        case .missingBracket: return "missing closing ]"
        case .missingParenthesis: return "missing closing )"
        case .unmatchedParenthesis: return "unmatched )"
        case .nothingToRepeat:
            let symbol = pattern.utf8.prefix(error.offset + 1).last(where: "*+?{".utf8.contains)
            return "nothing to repeat before \(Unicode.Scalar(symbol ?? UInt8(ascii: "*")))"
        case .other: return "invalid pattern: \(error.message)"
        }
    }

    /// Parses the text typed after `/`: a substring, or a regular expression after `-r`.
    package init(typed text: String) {
        if text.hasPrefix("-r ") {
            self.init(pattern: String(text.dropFirst(3)))
        } else {
            self.init(text: text)
        }
    }

    package var isEmpty: Bool {
        switch means {
        case .substring(let search), .scattered(let search): search.isEmpty
        case .pattern: false
        }
    }

    /// Whether the search is a regular expression, which is slower.
    package var isPattern: Bool {
        if case .pattern = means { return true }
        return false
    }

    /// Whether a regular expression has needed too many steps for a text, which then did not match.
    package var hasReachedLimit: Bool {
        if case .pattern(let pattern) = means { pattern.hasReachedLimit } else { false }
    }

    /// Whether the text matches.
    ///
    /// An empty search matches every text.
    package func isFound(in text: String) -> Bool {
        switch means {
        case .substring(let search): search.isFound(in: text)
        case .scattered(let search): search.isScattered(in: text)
        case .pattern(let pattern): pattern.isFound(in: text)
        }
    }

    /// Returns the non-overlapping UTF-8 ranges of the matches, in ascending order.
    ///
    /// A fuzzy search returns no ranges.
    package func ranges(in text: String) -> [Range<Int>] {
        switch means {
        case .substring(let search): search.ranges(in: text)
        case .scattered: []
        case .pattern(let pattern): pattern.ranges(in: text)
        }
    }
}
