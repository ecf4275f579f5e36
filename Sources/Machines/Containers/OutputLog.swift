package import Basics

/// What a container has written, line by line, oldest first; the oldest go when it is too much.
package struct OutputLog: Codable, Hashable, Sendable {
    package struct Line: Codable, Hashable, Sendable {
        package let time: WallTime
        package let isError: Bool
        /// With its end, if it has one.
        package let bytes: [UInt8]
    }

    private static let sizeMaximum = 8 * 1_048_576
    /// What a line takes besides its bytes: some programs write letter by letter.
    private static let lineSize = 64

    package private(set) var lines: [Line] = []
    /// How many lines there were before the first one.
    private var gone = 0
    private var size = 0

    package init() {}

    /// The number that the next line gets.
    package var end: Int { gone + lines.count }

    /// The lines from a number on.
    package func lines(from number: Int) -> ArraySlice<Line> {
        lines.dropFirst(max(0, number - gone))
    }

    mutating func append(_ bytes: [UInt8], isError: Bool, at time: WallTime) {
        var start = bytes.startIndex
        while start < bytes.endIndex {
            let end = bytes[start...].firstIndex(of: 0x0A).map { $0 + 1 } ?? bytes.endIndex
            lines.append(Line(time: time, isError: isError, bytes: Array(bytes[start..<end])))
            size += end - start + Self.lineSize
            start = end
        }
        if size > Self.sizeMaximum { forgetHalf() }
    }

    private mutating func forgetHalf() {
        var count = 0
        while size > Self.sizeMaximum / 2, count < lines.count {
            size -= lines[count].bytes.count + Self.lineSize
            count += 1
        }
        lines.removeFirst(count)
        gone += count
    }
}
