package import Basics
package import Machines
import SwarmModel

/// Encodes the logs of a standalone container as the client requested.
package struct StandaloneLogFraming: Sendable {
    private let query: LogQuery
    private let isTerminal: Bool
    private let epoch: WallTime
    private let details: String

    package init(_ query: LogQuery, of container: StandaloneContainer, epoch: WallTime) {
        self.query = query
        isTerminal = container.isTerminal
        self.epoch = epoch
        let options = container.host["LogConfig"]?["Config"]?["labels"]?.text ?? ""
        let names = options.split(separator: ",").map(String.init)
        let pairs = names.compactMap { name in container.labels[name].map { "\(name)=\($0)" } }
        details = pairs.sorted().joined(separator: ",")
    }

    /// Returns the existing lines that match the query.
    package func old(_ lines: [OutputLog.Line]) -> ArraySlice<OutputLog.Line> {
        let desired = lines.filter(wants)
        return query.tail.map { desired.suffix($0) } ?? desired[...]
    }

    package func wants(_ line: OutputLog.Line) -> Bool {
        let moment = Moment.zero + (line.time - epoch)
        if let since = query.since, moment < since { return false }
        if let until = query.until, moment > until { return false }
        return isTerminal || (line.isError ? query.stderr : query.stdout)
    }

    package func bytes(of line: OutputLog.Line) -> [UInt8] {
        var head = query.timestamps ? line.time.rfc3339 + " " : ""
        if query.details { head += details + " " }
        return Self.framed(
            Array(head.utf8) + line.bytes,
            isError: line.isError,
            isTerminal: isTerminal
        )
    }

    /// Encodes output for a connection: raw for a terminal, otherwise in frames.
    package static func framed(_ bytes: [UInt8], isError: Bool, isTerminal: Bool) -> [UInt8] {
        isTerminal ? bytes : StreamFrame.bytes(isError ? 2 : 1, bytes)
    }
}
