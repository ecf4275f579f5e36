package import Basics
package import ClusterSession
package import SwarmModel

/// The options of a log request.
package struct LogQuery: Hashable, Sendable {
    package var stdout: Bool
    package var stderr: Bool
    package var follows: Bool
    /// The number of most recent lines to return; `nil` for all lines.
    package var tail: Int?
    package var since: Moment?
    package var until: Moment?
    package var timestamps: Bool
    package var details: Bool

    /// Parses the query.
    ///
    /// - Throws: 400 if no stream is selected or a time is invalid.
    package init(_ query: QueryItems, epoch: WallTime) throws(EngineError) {
        stdout = query.flag("stdout")
        stderr = query.flag("stderr")
        guard stdout || stderr else {
            throw EngineError(
                status: 400,
                message: "Bad parameters: you must choose at least one stream"
            )
        }
        follows = query.flag("follow")
        // As in Docker, a value that is not a number means all lines.
        tail = query.number("tail").flatMap { $0 < 0 ? nil : $0 }
        since = try query.moment("since", epoch: epoch)
        until = try query.moment("until", epoch: epoch)
        timestamps = query.flag("timestamps")
        details = query.flag("details")
    }

    /// Validates `tail`, which is stricter for service and task logs than for container logs.
    ///
    /// - Throws: 500 unless the value is a count or `all`.
    package static func checkSwarms(_ query: QueryItems) throws(EngineError) {
        let text = query["tail"] ?? ""
        if text.isEmpty || text == "all" { return }
        guard let count = Int(text) else {
            throw EngineError(
                status: 500,
                message: "tail value must be a positive integer or \"all\""
            )
        }
        if count < 0 {
            throw EngineError(status: 500, message: "negative tail values not supported")
        }
    }

    /// Returns the request that loads these logs from the cluster.
    package func request(for target: LogRequest.Target) -> LogRequest {
        LogRequest(target: target, follow: follows, tail: tail, since: since)
    }

    package func wants(_ line: LogLine) -> Bool {
        if let until, line.moment > until { return false }
        return line.stream == .stdout ? stdout : stderr
    }

    /// Whether a line is past `until`, so that no later line can match.
    package func isPast(_ line: LogLine) -> Bool { until.map { line.moment > $0 } ?? false }
}

extension QueryItems {
    /// Parses a Unix time with up to nine decimal places.
    ///
    /// Returns `nil` if the value is missing or 0.
    ///
    /// - Throws: 400 if the value is invalid.
    package func moment(_ key: String, epoch: WallTime) throws(EngineError) -> Moment? {
        guard let text = self[key], !text.isEmpty, text != "0" else { return nil }
        let parts = text.split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        let digits = parts.count > 1 ? parts[1].prefix(9) : ""
        let padded = String(digits) + String(repeating: "0", count: 9 - digits.count)
        guard let seconds = Int64(parts[0]), seconds.magnitude < 9_000_000_000,
            let fraction = Int64(padded), fraction >= 0
        else {
            if let time = WallTime(rfc3339: text) { return .zero + (time - epoch) }
            throw EngineError(
                status: 400,
                message: "strconv.ParseInt: parsing \"\(text)\": invalid syntax"
            )
        }
        let sign: Int64 = text.hasPrefix("-") ? -1 : 1
        let time = WallTime(nanoseconds: seconds * 1_000_000_000 + sign * fraction)
        return .zero + (time - epoch)
    }
}

/// Whether log lines come from a container or a service, which determines the IDs that `details=1`
/// adds.
package enum LogSource: Hashable, Sendable {
    case container
    case service(ServiceID)
}

/// Encodes log lines as Docker sends them.
package struct LogFraming: Sendable {
    package let query: LogQuery
    package let source: LogSource
    /// Terminal output has no frames and does not separate stdout from stderr.
    package let isTerminal: Bool
    package let epoch: WallTime

    package init(query: LogQuery, source: LogSource, isTerminal: Bool, epoch: WallTime) {
        self.query = query
        self.source = source
        self.isTerminal = isTerminal
        self.epoch = epoch
    }

    /// Encodes the matching lines, one per frame.
    package func bytes(of lines: [LogLine]) -> [UInt8] {
        var bytes: [UInt8] = []
        for line in lines where query.wants(line) {
            let payload = payload(of: line)
            bytes += isTerminal ? payload : StreamFrame.bytes(line.stream.rawValue, payload)
        }
        return bytes
    }

    /// Encodes a daemon error, which makes the Docker CLI exit.
    package func bytes(ofError text: String) -> [UInt8] {
        let payload = Array((text + "\n").utf8)
        return isTerminal ? payload : StreamFrame.bytes(3, payload)
    }

    private func payload(of line: LogLine) -> [UInt8] {
        var text = ""
        if query.timestamps {
            text += (epoch + (line.moment - .zero)).rfc3339 + " "
        }
        if query.details { text += details(of: line) + " " }
        return Array((text + line.text + "\n").utf8)
    }

    /// Returns the line's node, service and task IDs.
    ///
    /// The CLI needs all three for service logs.
    private func details(of line: LogLine) -> String {
        guard case .service(let service) = source else { return "" }
        return "com.docker.swarm.node.id=\(line.node.map { "\($0)" } ?? "")"
            + ",com.docker.swarm.service.id=\(service),com.docker.swarm.task.id=\(line.task)"
    }
}

/// A frame of multiplexed output, as sent on connections without a terminal.
package enum StreamFrame {
    /// - Parameters:
    ///   - stream: 0 for stdin, 1 for stdout, 2 for stderr or 3 for a daemon error.
    ///   - payload: at most 4 GiB.
    /// - Returns: the header and the payload.
    package static func bytes(_ stream: UInt8, _ payload: [UInt8]) -> [UInt8] {
        let count = UInt32(payload.count)
        return [
            stream, 0, 0, 0, UInt8(count >> 24), UInt8(count >> 16 & 255), UInt8(count >> 8 & 255),
            UInt8(count & 255),
        ] + payload
    }
}
