package import Basics
package import ClusterSession
package import SwarmModel

/// Counts the log lines of the last minute that look like errors, by task.
package struct ErrorLines: Sendable {
    package static let window = Duration.seconds(60)
    private static let levels: Set<Substring> = [
        "error", "fatal", "panic", "fail", "failed", "crit", "critical", "emerg",
    ]

    /// The counts by task and by the second in which the lines were written.
    private var counts: [TaskID: [Int64: Int]] = [:]

    package init() {}

    package mutating func add(_ lines: [LogLine], now: Moment) {
        for line in lines where Self.isError(line.text) {
            counts[line.task, default: [:]][Self.second(of: line.moment), default: 0] += 1
        }
        let oldest = Self.second(of: now - Self.window)
        counts = counts.mapValues { $0.filter { $0.key >= oldest } }.filter { !$0.value.isEmpty }
    }

    /// The number of error lines per minute that one of these tasks wrote, on average.
    ///
    /// It is `nil` if none of the tasks ran during the last minute.
    package func rate(of tasks: [SwarmTask], now: Moment) -> Double? {
        let start = now - Self.window
        var (lines, time) = (0, Duration.zero)
        for task in tasks where task.state >= .running {
            let began =
                task.milestones.running
                ?? (task.isLive ? task.status.timestamp : task.meta.createdAt)
            time += max(.zero, (task.isLive ? now : task.status.timestamp) - max(start, began))
            lines +=
                counts[task.id]?.filter { $0.key >= Self.second(of: max(start, began)) }.values
                .reduce(0, +) ?? 0
        }
        // A shorter time would turn a single line into a large rate.
        return time > .zero ? Double(lines) * (Self.window / max(time, .seconds(10))) : nil
    }

    private static func second(of moment: Moment) -> Int64 { moment.nanoseconds / 1_000_000_000 }

    /// Whether a line has an error level or an exception, or is an access log of an HTTP 5xx.
    package static func isError(_ text: String) -> Bool {
        let line = String(decoding: text.utf8.prefix(500), as: UTF8.self).lowercased()
        return line.contains("http/1.1\" 5") || line.contains("http/2.0\" 5")
            || line.split { !$0.isLetter }.contains {
                levels.contains($0) || $0.hasSuffix("exception")
            }
    }
}
