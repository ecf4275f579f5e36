/// Splits a log stream into lines, whether it is multiplexed or raw terminal output.
///
/// The first byte identifies the format: a frame starts with its stream number, and a raw line with
/// a digit of its timestamp. The content type does not distinguish them before API version 1.42.
///
/// - Source: API-6.
package struct LogBytes: Sendable {
    private enum Form {
        case framed, raw
    }

    private var form: Form?
    private var frames = LogFrames()
    private var lines = LineCutter()

    /// Whether the stream is malformed, in which case further input is ignored.
    var isBroken: Bool { frames.isBroken }
    var isWithinLine: Bool { lines.isWithinLine }

    package init() {}

    /// Appends bytes and returns the completed lines.
    package mutating func feed(_ bytes: [UInt8]) -> [LogFrames.Frame] {
        if form == nil, let first = bytes.first { form = first < 0x20 ? .framed : .raw }
        switch form {
        case .framed: return frames.feed(bytes)
        case .raw: return lines.feed(bytes).map(Self.frame)
        case nil: return []
        }
    }

    /// Removes and returns a terminal's last line, if it has no line ending.
    package mutating func finish() -> [LogFrames.Frame] { lines.finish().map(Self.frame) }

    private static func frame(of line: [UInt8]) -> LogFrames.Frame {
        LogFrames.Frame(stream: 1, payload: line + [UInt8(ascii: "\n")], isRaw: true)
    }
}
