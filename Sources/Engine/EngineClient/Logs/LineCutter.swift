/// Splits a byte stream into lines, regardless of chunk boundaries.
package struct LineCutter: Sendable {
    private static let longest = 4 << 20
    private var waiting: [UInt8] = []

    package init() {}

    /// Appends bytes and returns the completed lines, without line endings.
    package mutating func feed(_ bytes: [UInt8]) -> [[UInt8]] {
        waiting += bytes
        var lines = waiting.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let rest = lines.removeLast()
        let whole = lines.filter { !$0.isEmpty }.map { Array($0) }
        waiting = rest.count > Self.longest ? [] : Array(rest)
        return whole
    }
}
