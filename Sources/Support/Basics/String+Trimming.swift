extension StringProtocol {
    /// The string without leading and trailing whitespace.
    package var withoutOuterSpaces: String { withoutEnds(\.isWhitespace) }

    /// Returns the string without leading and trailing characters that match the predicate.
    package func withoutEnds(_ isLeftOut: (Character) -> Bool) -> String {
        let start = drop(while: isLeftOut)
        guard let last = start.lastIndex(where: { !isLeftOut($0) }) else { return "" }
        return String(start[...last])
    }
}
