/// One part of a goal, and how the cluster stands to it.
///
/// The words are a text of the console's own with `%@` for each value.
package struct LessonFinding: Hashable, Sendable {
    package var holds: Bool
    package var words: String
    package var values: [String]
    /// The lesson's own words for it.
    package var text: LessonText?
    /// What it is made of, in the place of its last value.
    package var parts: [LessonFinding] = []

    init(_ holds: Bool, _ words: String, _ values: String...) {
        self.init(holds, words, values: values)
    }

    init(_ holds: Bool, _ words: String, values: [String]) {
        self.holds = holds
        self.words = words
        self.values = values
    }

    init(_ holds: Bool, _ words: String, parts: [LessonFinding]) {
        self.init(holds, words, parts.map(\.english).joined(separator: ", "))
        self.parts = parts
    }

    /// The finding in English.
    package var english: String {
        let parts = words.split(separator: "%@", omittingEmptySubsequences: false)
        return zip(parts, values + [""]).map { $0 + $1 }.joined()
    }
}

/// What came of looking at several conditions that must all hold.
package struct LessonVerdict: Hashable, Sendable {
    package internal(set) var holds = true
    /// What holds and what does not, in the order of the conditions.
    package internal(set) var findings: [LessonFinding] = []
    /// How long until time alone may change it; `nil` = never.
    package internal(set) var pause: Duration?

    package init() {}

    mutating func add(_ finding: LessonFinding) {
        findings.append(finding)
        if !finding.holds { holds = false }
    }

    mutating func add(_ other: LessonVerdict) {
        findings += other.findings
        if !other.holds { holds = false }
        note(other.pause)
    }

    mutating func note(_ other: Duration?) {
        guard let other else { return }
        pause = min(pause ?? other, other)
    }

    var missing: Int { findings.count { !$0.holds } }
}
