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

    private static let cacheLimit = 4_096

    private let epoch: WallTime
    /// The results for the parts of a prefix that repeat, because parsing them costs more than
    /// the rest of a line.
    private var origins: [String: (task: TaskID?, node: NodeID?)] = [:]
    private var minutes: [String: WallTime] = [:]
    private var latest: Prefix?

    init(epoch: WallTime) { self.epoch = epoch }

    /// Parses a frame, which is a line or a fragment.
    ///
    /// - Parameters:
    ///   - payload: the line with its prefix.
    ///   - stream: the stream of the line.
    ///   - task: the task to use if the prefix names none.
    /// - Returns: the line, or an empty array if the task is unknown.
    mutating func parts(_ payload: [UInt8], on stream: LogLine.Stream = .stdout, of task: TaskID?)
        -> [Part]
    {
        // Work on bytes, because a leading combining mark would merge with the preceding space.
        var text = payload[...]
        guard let prefix = prefix(of: &text, task) else { return [] }
        return [prefix.part(text, stream)]
    }

    /// Parses a line of a terminal.
    ///
    /// The next prefix directly follows a fragment, or a task's last line that has no line ending.
    /// Text without a prefix is the rest of a line that was delivered early.
    mutating func parts(ofTerminal payload: [UInt8], of task: TaskID?) -> [Part] {
        var text = payload[...]
        if let first = prefix(of: &text, task) { latest = first } else { text = payload[...] }
        var parts: [Part] = []
        for index in text.indices.dropLast(10)
        where index >= text.startIndex && payload[index + 10] == UInt8(ascii: "T")
            && payload[index + 4] == UInt8(ascii: "-")
        {
            var rest = payload[index...]
            guard let next = prefix(of: &rest, nil) else { continue }
            if let latest { parts.append(latest.part(text[..<index], .stdout)) }
            (latest, text) = (next, rest)
        }
        return parts + [latest?.part(text, .stdout)].compactMap(\.self)
    }

    private struct Prefix {
        let moment: Moment
        let task: TaskID
        let node: NodeID?

        func part(_ text: ArraySlice<UInt8>, _ stream: LogLine.Stream) -> Part {
            var text = text
            let isEnded = text.last == UInt8(ascii: "\n")
            if isEnded { text.removeLast() }
            // `json-file` replaces each byte of a character that the split cuts with three bytes.
            let continues = !isEnded && text.count >= LogLinePrefix.piece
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

    private mutating func prefix(of text: inout ArraySlice<UInt8>, _ task: TaskID?) -> Prefix? {
        guard let word = Self.word(of: &text, limit: 64), let time = time(of: word) else {
            return nil
        }
        let origin = origin(of: Self.string(Self.word(of: &text, limit: .max) ?? []))
        guard let owner = origin.task ?? task else { return nil }
        return Prefix(moment: .zero + (time - epoch), task: owner, node: origin.node)
    }

    /// Parses a timestamp, which engines write as `2027-01-03T10:00:59.000000001Z`.
    private mutating func time(of word: ArraySlice<UInt8>) -> WallTime? {
        let nanoseconds = word.dropFirst(17).withUnsafeBufferPointer { rest -> Int64? in
            guard rest.count == 13, rest[2] == UInt8(ascii: "."), rest[12] == UInt8(ascii: "Z")
            else { return nil }
            var value: Int64 = 0
            for index in 0..<12 where index != 2 {
                let digit = rest[index] &- UInt8(ascii: "0")
                guard digit < 10 else { return nil }
                value = value * 10 + Int64(digit)
            }
            return value
        }
        guard let nanoseconds else { return WallTime(rfc3339: Self.string(word)) }
        let minute = Self.string(word.prefix(17))
        if let start = minutes[minute] { return start + .nanoseconds(nanoseconds) }
        if minutes.count >= Self.cacheLimit { minutes = [:] }
        minutes[minute] = WallTime(rfc3339: minute + "00Z")
        return WallTime(rfc3339: Self.string(word))
    }

    private mutating func origin(of details: String) -> (task: TaskID?, node: NodeID?) {
        if let known = origins[details] { return known }
        let pairs = details.split(separator: ",").map { $0.split(separator: "=", maxSplits: 1) }
        func value(_ key: Substring) -> String {
            pairs.last { $0.count == 2 && $0[0] == key }.map { String($0[1]) } ?? ""
        }
        let origin = (
            TaskID(value("com.docker.swarm.task.id")), NodeID(value("com.docker.swarm.node.id"))
        )
        if origins.count >= Self.cacheLimit { origins = [:] }
        if origin.0 != nil { origins[details] = origin }
        return origin
    }

    private static func word(of text: inout ArraySlice<UInt8>, limit: Int) -> ArraySlice<UInt8>? {
        let length = text.prefix(limit).withUnsafeBufferPointer {
            $0.firstIndex(of: UInt8(ascii: " "))
        }
        guard let length else { return nil }
        defer { text = text.dropFirst(length + 1) }
        return text.prefix(length)
    }

    private static func string(_ bytes: ArraySlice<UInt8>) -> String {
        bytes.withUnsafeBufferPointer { String(decoding: $0, as: UTF8.self) }
    }
}
