/// Splits a byte stream into lines, regardless of chunk boundaries.
package struct LineCutter: Sendable {
    private static let longest = 4 << 20
    private var waiting: [UInt8] = []

    var isWithinLine: Bool { !waiting.isEmpty }

    package init() {}

    /// Appends bytes and returns the completed lines, without line endings.
    ///
    /// A line that exceeds the limit is returned in parts.
    package mutating func feed(_ bytes: [UInt8]) -> [[UInt8]] {
        waiting += bytes
        var lines = waiting.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        waiting = Array(lines.removeLast())
        let whole = lines.filter { !$0.isEmpty }.map { Array($0) }
        return waiting.count > Self.longest ? whole + finish() : whole
    }

    /// Removes and returns the line that has no line ending yet.
    mutating func finish() -> [[UInt8]] {
        defer { waiting = [] }
        return waiting.isEmpty ? [] : [waiting]
    }
}
