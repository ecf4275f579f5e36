import ClusterSession

/// The streams that feed each merged log.
struct MergedLogs: Sendable {
    /// The maximum number of streams for one log.
    ///
    /// Each stream uses a connection to a live engine.
    static let limit = 64

    /// The open streams, keyed by their destination buffer.
    private var streams: [LogStreamID: [LogRequest.Target: LogStreamID]] = [:]
    /// The sources that each buffer has had, which would repeat their lines if they were reopened.
    private var seen: [LogStreamID: Set<LogRequest.Target>] = [:]
    private var buffers: [LogStreamID: LogStreamID] = [:]

    mutating func begin(_ buffer: LogStreamID) { streams[buffer] = [:] }

    /// Returns whether a source has had no stream yet and the limit allows another stream.
    func wants(_ source: LogRequest.Target, in buffer: LogStreamID) -> Bool {
        guard let known = streams[buffer] else { return false }
        return known.count < Self.limit && seen[buffer]?.contains(source) != true
    }

    mutating func add(_ stream: LogStreamID, of source: LogRequest.Target, to buffer: LogStreamID) {
        streams[buffer]?[source] = stream
        seen[buffer, default: []].insert(source)
        buffers[stream] = buffer
    }

    /// Returns the destination buffer of a stream, or `nil` if it is not part of a merged log.
    func buffer(of stream: LogStreamID) -> LogStreamID? { buffers[stream] }

    /// Returns the number of open streams.
    func count(in buffer: LogStreamID) -> Int { streams[buffer]?.count ?? 0 }

    /// Closes the oldest streams, so that at most `count` stay open.
    mutating func trim(_ buffer: LogStreamID, to count: Int) -> [ConsoleEffect] {
        let oldest = (streams[buffer] ?? [:]).sorted { $0.value < $1.value }.dropLast(count)
        for (source, stream) in oldest {
            streams[buffer]?[source] = nil
            buffers[stream] = nil
        }
        return oldest.map { .closeLogs($0.value) }
    }

    /// Removes a merged log.
    ///
    /// - Returns: The effects that close its streams, or `nil` if the buffer is not a merged log.
    mutating func close(_ buffer: LogStreamID) -> [ConsoleEffect]? {
        guard streams[buffer] != nil else { return nil }
        seen[buffer] = nil
        defer { streams[buffer] = nil }
        return trim(buffer, to: 0)
    }
}
