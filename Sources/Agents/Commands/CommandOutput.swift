import Basics
import ClusterSession
import SwarmModel

/// What a command has written: its newest lines.
struct CommandOutput: Codable, Sendable {
    struct Line: Codable, Sendable {
        var moment: Moment
        var isError: Bool
        var text: String
    }

    private static let linesMaximum = 1_000
    private static let bytesMaximum = 131_072
    private static let lineMaximum = 16_384

    private(set) var lines: [Line] = []
    private var bytes = 0
    /// What has no line end yet, of the output and of the errors.
    private var open: [[UInt8]] = [[], []]

    /// Takes in what was written at a moment.
    mutating func add(_ new: [UInt8], isError: Bool, at moment: Moment) {
        if new.isEmpty { return }
        let stream = isError ? 1 : 0
        var rest = new[...]
        while let end = rest.firstIndex(of: 0x0A) {
            open[stream] += rest[..<end]
            endLine(stream, at: moment)
            rest = rest[(end + 1)...]
        }
        open[stream] += rest
        if open[stream].count > Self.lineMaximum { flush(at: moment) }
    }

    /// What has no line end is a line all the same once nothing follows for a while.
    mutating func flush(at moment: Moment) {
        for stream in 0...1 where !open[stream].isEmpty { endLine(stream, at: moment) }
    }

    /// Keeps what is open as a line, or as several if it is long, as engines do.
    private mutating func endLine(_ stream: Int, at moment: Moment) {
        let line = open[stream]
        open[stream] = []
        for start in stride(from: 0, to: max(1, line.count), by: Self.lineMaximum) {
            let piece = line[start..<min(start + Self.lineMaximum, line.count)]
            let text = String(decoding: piece, as: UTF8.self)
            lines.append(Line(moment: moment, isError: stream == 1, text: text))
            bytes += text.utf8.count + 32
            if lines.count > Self.linesMaximum || bytes > Self.bytesMaximum { dropOldest() }
        }
    }

    /// Many at a time, so that each line costs little.
    private mutating func dropOldest() {
        let dropped = max(1, lines.count / 4)
        bytes -= lines[..<dropped].reduce(0) { $0 + $1.text.utf8.count + 32 }
        lines.removeFirst(dropped)
    }

    /// The lines after one moment up to another, the newest `limit` of them.
    func lines(of task: SwarmTask, from: Moment, to: Moment, limit: Int?) -> [LogLine] {
        let wanted = lines.filter { $0.moment > from && $0.moment <= to }
        return wanted.suffix(limit ?? wanted.count).map { line in
            LogLine(
                moment: line.moment,
                task: task.id,
                node: task.nodeID,
                stream: line.isError ? .stderr : .stdout,
                text: line.text
            )
        }
    }

    /// When the next line after a moment is written, as far as it is known.
    func next(after moment: Moment) -> Moment? { lines.first { $0.moment > moment }?.moment }
}
