/// Cuts a stream of bytes into lines; pieces may end anywhere.
package struct LineCutter: Sendable {
    private static let longest = 4 << 20
    private var waiting: [UInt8] = []

    package init() {}

    /// Takes bytes in; gives the lines that are whole by now, without their ends.
    package mutating func feed(_ bytes: [UInt8]) -> [[UInt8]] {
        waiting += bytes
        var lines = waiting.split(separator: UInt8(ascii: "\n"), omittingEmptySubsequences: false)
        let rest = lines.removeLast()
        let whole = lines.filter { !$0.isEmpty }.map { Array($0) }
        waiting = rest.count > Self.longest ? [] : Array(rest)
        return whole
    }
}
