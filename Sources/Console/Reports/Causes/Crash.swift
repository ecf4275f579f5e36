package import Basics
import Cells
package import ClusterSession
import Operations
package import SwarmModel
import SwarmStore

/// What the log of a failed task shows about its end.
package struct Crash: Equatable, Sendable {
    /// How long a reader waits for a log, because the request for a lost node may never end.
    package static let timeout = Duration.seconds(2)
    /// How long a log stands for later failures of the same spec.
    private static let freshness = Duration.seconds(30)
    /// A process has survived an error that more records follow.
    private static let recentRecords = 10
    private static let longestLine = 240

    private let task: TaskID
    private let spec: Shared<TaskSpec>
    private let readAt: WallTime
    /// The last error without credentials, or else the last line, or `nil` for an empty log.
    let line: String?
    /// Whether the line is an error, and not only the last thing that the task has logged.
    package let endsWithError: Bool
    let known: KnownTaskError?

    package init(of task: SwarmTask, log: [String], at now: WallTime) {
        self.task = task.id
        spec = task.spec
        readAt = now
        let log = MaskedText.lines(log, of: task.spec.value)
        line = Self.line(in: log)
        endsWithError = !Self.lastError(in: LogClassifier.readings(of: log.map(\.string))).isEmpty
        known = KnownTaskError.matching(log: log)
    }

    package static func == (left: Self, right: Self) -> Bool { left.task == right.task }

    package static func request(for task: SwarmTask) -> LogRequest {
        LogRequest(target: .task(task.id), follow: false, tail: LogExcerpt.searchedLines)
    }

    func explains(_ other: SwarmTask) -> Bool { other.spec == spec }

    package func isCurrent(for other: SwarmTask, at now: WallTime) -> Bool {
        explains(other) && (other.id == task || now - readAt < Self.freshness)
    }

    /// Returns the numbers of the lines of the last error record, if the log ends soon after it.
    static func lastError(in readings: [LogClassifier.Reading]) -> [Int] {
        let recent = readings.map(\.first).uniqued().suffix(recentRecords)
        let record = readings.last { $0.level.isAtLeast(.error) && recent.contains($0.first) }?
            .first
        return readings.indices.filter { readings[$0].first == record }
    }

    static func line(in masked: [MaskedText]) -> String? {
        let log = masked.map(\.string)
        let readings = LogClassifier.readings(of: log)
        let record = lastError(in: readings)
        let last = log.indices.last { !log[$0].allSatisfy(\.isWhitespace) }
        guard let message = record.last(where: { readings[$0].part == .message }) ?? last else {
            return nil
        }
        let parts = [message] + record.filter { readings[$0].part == .cause }.prefix(1)
        let text = parts.map { Self.text(of: log[$0], readings[$0].parsed) }.joined(separator: ": ")
        return text.count > longestLine ? text.prefix(longestLine) + "…" : text
    }

    private static func text(of raw: String, _ parsed: ParsedLine) -> String {
        if parsed.isStructured, !parsed.message.isEmpty {
            let errors = parsed.fields.filter { $0.role == .error }.map(\.value)
            return StyledText(sanitizing: ([parsed.message] + errors).joined(separator: ": ")).text
                .string
        }
        let words = StyledText(sanitizing: raw).text.string.split(separator: " ")
        let message = words.drop { $0 == "UTC" || $0.drop { $0 == "[" }.first?.isNumber == true }
        return (parsed.isDeclared && !message.isEmpty ? message : words[...]).joined(separator: " ")
    }
}

extension ClusterState {
    /// The number of services whose logs a reader loads, because each log is a request.
    private static let mostCrashes = 20

    /// Returns the failed tasks of the findings whose logs are yet to be read.
    package func unreadCrashes(of findings: [Finding], at now: WallTime) -> [SwarmTask] {
        let tasks = findings.compactMap(\.failedTask).uniqued().prefix(Self.mostCrashes)
        return tasks.compactMap { store.task($0) }.filter { task in
            let isReachable = task.nodeID.flatMap { store.node($0) }?.status.state == .ready
            return isReachable && crashes[task.serviceID]?.isCurrent(for: task, at: now) != true
        }
    }
}

extension KnownTaskError {
    /// Returns the entry for a container's last log lines.
    ///
    /// Only the last error and the last few records count, because the process survived the others.
    static func matching(log masked: [MaskedText]) -> KnownTaskError? {
        let log = masked.map(\.string)
        let readings = LogClassifier.readings(of: log)
        let start = readings.suffix(4).map(\.first).min() ?? 0
        let lines = Crash.lastError(in: readings).map { log[$0] } + log[start...].reversed()
        return lines.compactMap(matching).first(where: \.isInLog)
    }
}
