import Basics
import ClusterSession
import SwarmModel

/// Parses the prefix of a log line, which holds its timestamp and task.
///
/// - Source: API-6.
struct LogLinePrefix {
    /// A line, or a fragment of a long line.
    struct Part {
        let moment: Moment
        let task: TaskID
        let node: NodeID?
        let stream: LogLine.Stream
        /// The text without the line ending.
        ///
        /// A fragment may start or end inside a character.
        var bytes: [UInt8]
        /// Whether more fragments of the line follow.
        ///
        /// The engine adds a line ending only to the last fragment. A shorter text without a line
        /// ending is the container's final output.
        var continues: Bool

        var line: LogLine {
            let text = String(decoding: bytes, as: UTF8.self)
            return LogLine(moment: moment, task: task, node: node, stream: stream, text: text)
        }
    }

    /// The size at which engines split long lines.
    ///
    /// - Source: moby: daemon/logger/copier.go (`defaultBufSize`), and the drivers' readers.
    private static let piece = 16 << 10

    let epoch: WallTime
    let stream: LogLine.Stream

    /// Parses a line.
    ///
    /// With a terminal, the fragments of a long line follow each other without a separator, each
    /// with its own prefix.
    ///
    /// - Parameters:
    ///   - payload: the line with its prefix.
    ///   - task: the task to use if the prefix names none.
    /// - Returns: the line or its fragments, or an empty array if the task is unknown.
    func parts(_ payload: [UInt8], of task: TaskID?) -> [Part] {
        // Work on bytes, because a leading combining mark would merge with the preceding space.
        var text = payload[...]
        var parts: [Part] = []
        while let prefix = prefix(of: &text, task) {
            if text.count > Self.piece {
                var rest = text.dropFirst(Self.piece)
                if self.prefix(of: &rest, nil) != nil {
                    parts.append(prefix.part(text.prefix(Self.piece), stream))
                    text = text.dropFirst(Self.piece)
                    continue
                }
            }
            parts.append(prefix.part(text, stream))
            return parts
        }
        return parts
    }

    private struct Prefix {
        let moment: Moment
        let task: TaskID
        let node: NodeID?

        func part(_ text: ArraySlice<UInt8>, _ stream: LogLine.Stream) -> Part {
            var text = text
            let isEnded = text.last == UInt8(ascii: "\n")
            if isEnded { text.removeLast() }
            let continues = !isEnded && text.count == LogLinePrefix.piece
            if !continues, text.last == UInt8(ascii: "\r") { text.removeLast() }
            return Part(
                moment: moment,
                task: task,
                node: node,
                stream: stream,
                bytes: Array(text),
                continues: continues
            )
        }
    }

    private func prefix(of text: inout ArraySlice<UInt8>, _ task: TaskID?) -> Prefix? {
        guard let time = Self.word(of: &text).flatMap({ WallTime(rfc3339: $0) }) else {
            return nil
        }
        let details = Self.details(Self.word(of: &text) ?? "")
        let owner = details["com.docker.swarm.task.id"].flatMap { TaskID($0) } ?? task
        guard let owner else { return nil }
        return Prefix(
            moment: .zero + (time - epoch),
            task: owner,
            node: details["com.docker.swarm.node.id"].flatMap { NodeID($0) }
        )
    }

    private static func word(of text: inout ArraySlice<UInt8>) -> String? {
        // A long run without a space cannot be a prefix field.
        guard let end = text.prefix(4_000).firstIndex(of: UInt8(ascii: " ")) else { return nil }
        defer { text = text[(end + 1)...] }
        return String(decoding: text[..<end], as: UTF8.self)
    }

    private static func details(_ word: String) -> [String: String] {
        var pairs: [String: String] = [:]
        for pair in word.split(separator: ",") {
            guard let separator = pair.firstIndex(of: "=") else { continue }
            pairs[String(pair[..<separator])] = String(pair[pair.index(after: separator)...])
        }
        return pairs
    }
}
