import ClusterSession

/// Parses a multiplexed log stream into frames, each with an 8-byte header and a payload.
///
/// Bytes may arrive in chunks of any size. A frame longer than ``longest`` marks the stream as
/// malformed.
///
/// - Source: API-6.
package struct LogFrames: Sendable {
    package struct Frame: Hashable, Sendable {
        /// The stream number: 1 is stdout, 2 is stderr and 3 is an engine error.
        ///
        /// Future Docker versions may add other stream numbers.
        package let stream: UInt8
        package var payload: [UInt8]
        /// Whether the payload is a line of a terminal, in which only a prefix separates two messages.
        var isRaw = false

        /// Whether the payload is an error message from the engine.
        var isFromEngine: Bool { stream == 3 }
        var logStream: LogLine.Stream { stream == 2 ? .stderr : .stdout }
    }

    package static let longest = 16 << 20

    private var waiting: [UInt8] = []
    /// Whether the stream is malformed, in which case further input is ignored.
    package private(set) var isBroken = false

    package init() {}

    /// Appends bytes and returns the completed frames.
    package mutating func feed(_ bytes: some Sequence<UInt8>) -> [Frame] {
        guard !isBroken else { return [] }
        waiting += bytes
        var frames: [Frame] = []
        var start = 0
        while waiting.count - start >= 8 {
            let header = waiting[start..<start + 8]
            let length = header.suffix(4).reduce(0) { $0 << 8 | Int($1) }
            // Three bytes of every header are zero.
            guard header[(start + 1)..<(start + 4)].allSatisfy({ $0 == 0 }), length <= Self.longest
            else {
                isBroken = true
                waiting = []
                return frames
            }
            guard waiting.count - start >= 8 + length else { break }
            let payload = Array(waiting[start + 8..<start + 8 + length])
            frames.append(Frame(stream: header[start], payload: payload))
            start += 8 + length
        }
        waiting.removeFirst(start)
        return frames
    }
}
