package import Localization

/// A substring, fuzzy or regular expression search.
package struct TextSearch: Hashable, Sendable {
    private enum Means: Hashable, Sendable {
        case substring(ByteSearch)
        case scattered(ByteSearch)
        case pattern(Pattern)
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
        means = Self.pattern(for: letters, gap: ".*") ?? .scattered(ByteSearch(letters))
        problem = nil
    }

    /// Returns a pattern if the text has letters whose case the faster ``ByteSearch`` cannot ignore.
    private static func pattern(for text: String, gap: String) -> Means? {
        guard text.contains(where: { !$0.isASCII && $0.isCased }) else { return nil }
        let literals = text.unicodeScalars.map {
            $0.properties.isAlphabetic ? String($0) : "\\" + String($0)
        }
        return (try? Pattern(literals.joined(separator: gap))).map(Means.pattern)
    }

    /// Creates a regular expression search.
    package init(pattern: String) {
        do throws(Pattern.SyntaxError) {
            means = pattern.isEmpty ? .substring(ByteSearch("")) : .pattern(try Pattern(pattern))
            problem = nil
        } catch {
            means = .substring(ByteSearch(""))
            problem = error.message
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
