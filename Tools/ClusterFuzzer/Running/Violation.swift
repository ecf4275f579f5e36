package import Basics

/// An invariant violation and the point at which it occurred.
package struct Violation: Hashable, Sendable {
    package let rule: Invariant
    package let moment: Moment
    /// The number of scenario steps taken before the violation.
    package let step: Int
    package let text: String

    /// A one-line description.
    package var line: String {
        "\(rule.rawValue) after step \(step) at \(moment.nanoseconds / 1_000_000) ms: \(text)"
    }
}

/// Collects the violations that the invariant checks find.
struct Findings {
    private(set) var list: [(rule: Invariant, text: String)] = []

    mutating func record(_ rule: Invariant, _ text: @autoclosure () -> String) {
        list.append((rule, text()))
    }

    /// Records a violation unless the condition holds.
    mutating func expect(
        _ holds: Bool,
        _ rule: Invariant,
        _ text: @autoclosure () -> String
    ) {
        if !holds { record(rule, text()) }
    }
}
