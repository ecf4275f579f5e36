import Localization
import Reports
import SwarmModel

/// A table filter that the user typed.
///
/// Each word must occur in some column of a row. Age columns are ignored because they keep
/// changing. `-r` takes a regular expression and `-f wds` a fuzzy pattern, and both must match
/// within one column. `-l key=value` matches labels, as do `-l key`, `-l key!=value` and
/// comma-separated lists. A leading `!` inverts the filter.
struct RowFilter: Hashable, Sendable {
    /// A word or pattern that must occur in a row.
    struct Term: Hashable, Sendable {
        /// The term as typed, without its flag.
        let text: String
        let search: TextSearch
    }

    /// The filter as typed.
    let text: String
    let isInverse: Bool
    let isExpression: Bool
    /// The terms, each of which must occur in some column.
    ///
    /// Empty for a label filter.
    let terms: [Term]
    /// The label conditions, all of which must match.
    private let labels: [LabelTerm]
    /// The reason why the filter is invalid, if it is.
    let problem: LocalizedText?

    private static let flags = ["-l", "-f", "-r"]

    init(_ text: String = "") {
        self.text = text
        let typed = text.drop { $0 == " " }
        isInverse = typed.hasPrefix("!")
        let rest = isInverse ? typed.dropFirst() : typed
        let flag = Self.flags.first { rest == $0 || rest == "-" || rest.hasPrefix($0 + " ") }
        let pattern = String(flag == nil ? rest : rest.dropFirst(2).drop { $0 == " " })
        isExpression = flag == "-r"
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
            terms = [Term(text: pattern, search: TextSearch(scattered: pattern))]
        case "-r":
            let search = TextSearch(pattern: pattern)
            problem = search.problem
            terms = [Term(text: pattern, search: search)]
        default:
            terms = pattern.split(separator: " ").map {
                Term(text: String($0), search: TextSearch(text: String($0)))
            }
        }
        self.terms = terms.filter { !$0.search.isEmpty }
        self.labels = labels
        self.problem = problem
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
        !isExpression
            && terms.contains { term in
                term.text.last.map { "smhd".contains($0) } == true && term.text.count > 1
                    && term.text.dropLast().allSatisfy(\.isNumber)
            }
    }

    /// Whether a row with these cell texts passes the filter.
    func keeps(_ texts: [String]) -> Bool {
        isEmpty
            || terms.allSatisfy { term in texts.contains { term.search.isFound(in: $0) } }
                != isInverse
    }

    /// Whether an object with these labels passes the filter.
    func keeps(labels: [String: String]) -> Bool {
        isEmpty || self.labels.allSatisfy { $0.holds(of: labels) } != isInverse
    }

    /// Returns the UTF-8 ranges of the matches in a cell's text.
    func highlights(in text: String) -> [Range<Int>] {
        isInverse ? [] : terms.flatMap { $0.search.ranges(in: text) }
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
