import Localization
import Reports
import SwarmModel

/// A table filter that the user typed.
///
/// Words have the syntax of a ``LogFilter``: `word`, `a|b`, `!word` and `-r PATTERN`. Each must match
/// in some column, except for ages, which keep changing.
///
/// A flag at the start takes the whole rest, and a `!` before it inverts the filter. `-r` takes a
/// regular expression and `-f wds` a fuzzy pattern. `-l key=value` matches labels, as do `-l key`,
/// `-l key!=value` and comma-separated lists.
struct RowFilter: Hashable, Sendable {
    /// A word or pattern to search for.
    struct Choice: Hashable, Sendable {
        /// The text as typed, without its flag.
        let text: String
        let search: TextSearch
        var isExpression = false

        /// A shorter word, such as `db` or `w2`, occurs in random IDs by chance.
        var searchesIDs: Bool { text.utf8.count >= 4 }
    }

    /// Words of which one must occur in a row, or none if the term is inverse.
    struct Term: Hashable, Sendable {
        let choices: [Choice]
        let isInverse: Bool
    }

    /// The filter as typed.
    let text: String
    /// The terms, all of which must hold.
    ///
    /// Empty for a label filter.
    let terms: [Term]
    /// The label conditions, all of which must match.
    private let labels: [LabelTerm]
    private let invertsLabels: Bool
    /// The reason why the filter is invalid, if it is.
    let problem: LocalizedText?

    private static let flags = ["-l", "-f", "-r"]

    init(_ text: String = "") {
        self.text = text
        let typed = text.drop { $0 == " " }
        let isInverse = typed.hasPrefix("!")
        let rest = isInverse ? typed.dropFirst() : typed
        let flag = Self.flags.first { rest == $0 || rest == "-" || rest.hasPrefix($0 + " ") }
        let pattern = String(flag == nil ? rest : rest.dropFirst(2).drop { $0 == " " })
        invertsLabels = isInverse
        var terms: [Term] = []
        var labels: [LabelTerm] = []
        var problem: LocalizedText?
        switch flag {
        case "-l":
            let read = pattern.split(separator: ",").map { LabelTerm(String($0)) }
            if read.contains(nil) {
                problem = "a label name is required before ="
            } else {
                labels = read.compactMap(\.self)
            }
        case "-f":
            let choice = Choice(text: pattern, search: TextSearch(scattered: pattern))
            terms = [Term(choices: [choice], isInverse: isInverse)]
        case "-r": terms = [Term(choices: [Self.expression(pattern)], isInverse: isInverse)]
        default: terms = Self.terms(in: text)
        }
        self.terms = terms.filter { term in term.choices.contains { !$0.search.isEmpty } }
        self.labels = labels
        self.problem = problem ?? terms.flatMap(\.choices).compactMap(\.search.problem).first
    }

    private static func expression(_ pattern: String) -> Choice {
        Choice(text: pattern, search: TextSearch(pattern: pattern), isExpression: true)
    }

    private static func terms(in text: String) -> [Term] {
        var words = CommandArguments.split(filter: text).map(\.word)[...]
        var terms: [Term] = []
        while let typed = words.popFirst() {
            let word = typed.trimmingPrefix("!")
            let choices =
                word == "-r"
                ? [expression(words.popFirst() ?? "")]
                : word.split(separator: "|").map {
                    Choice(text: String($0), search: TextSearch(text: String($0)))
                }
            terms.append(Term(choices: choices, isInverse: typed.hasPrefix("!")))
        }
        return terms
    }

    static let none = RowFilter()

    /// Whether the filter has no conditions.
    ///
    /// An incomplete filter (`!`, `-l`, `-r [`) matches every row.
    var isEmpty: Bool { terms.isEmpty && labels.isEmpty }

    /// Whether the filter is displayed, because it is either active or invalid.
    var isShown: Bool { !isEmpty || problem != nil }

    /// Whether the filter matches labels instead of cell text.
    var looksAtLabels: Bool { !labels.isEmpty }

    /// Whether any term looks like an age, such as `12m`.
    var looksForAge: Bool {
        terms.flatMap(\.choices).contains { choice in
            !choice.isExpression && choice.text.last.map { "smhd".contains($0) } == true
                && choice.text.count > 1
                && choice.text.dropLast().allSatisfy(\.isNumber)
        }
    }

    /// Whether a row with these cell texts passes the filter.
    func keeps(_ cells: [(column: ColumnID, text: String)]) -> Bool {
        func isFound(_ choice: Choice) -> Bool {
            cells.contains {
                ($0.column != .id || choice.searchesIDs) && choice.search.isFound(in: $0.text)
            }
        }
        return terms.allSatisfy { $0.choices.contains(where: isFound) != $0.isInverse }
    }

    /// Whether an object with these labels passes the filter.
    func keeps(labels: [String: String]) -> Bool {
        isEmpty || self.labels.allSatisfy { $0.holds(of: labels) } != invertsLabels
    }

    /// Returns the UTF-8 ranges of the matches in a cell's text.
    func highlights(in text: String) -> [Range<Int>] {
        terms.filter { !$0.isInverse }.flatMap(\.choices).flatMap { $0.search.ranges(in: text) }
    }
}

/// A label condition: `key`, `key=value` or `key!=value`.
private struct LabelTerm: Hashable, Sendable {
    let key: String
    /// The value to compare with, or `nil` to match any value.
    let value: String?
    /// Whether the label must be absent or have a different value.
    let isOther: Bool

    /// - Returns: `nil` if the key is empty.
    init?(_ text: String) {
        let text = text.drop { $0 == " " }
        let name = text.prefix { $0 != "=" }
        isOther = name.hasSuffix("!") && name.count < text.count
        key = String(isOther ? name.dropLast() : name)
        value = name.count < text.count ? String(text.dropFirst(name.count + 1)) : nil
        if key.isEmpty { return nil }
    }

    func holds(of labels: [String: String]) -> Bool {
        let isThere = labels[key].map { $0 == value ?? $0 } ?? false
        return isThere != isOther
    }
}
