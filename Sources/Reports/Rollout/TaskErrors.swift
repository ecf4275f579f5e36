import Basics
import ClusterSession
import Operations
import SwarmModel

/// The errors in one task's last log lines.
struct TaskErrors: Sendable {
    struct Record: Sendable {
        let moment: Moment
        var message: String

        /// The message without the words that have digits, which is the same for similar errors.
        var pattern: String {
            message.prefix(300).split(whereSeparator: \.isWhitespace)
                .map { $0.contains(where: \.isNumber) ? "*" : $0 }.joined(separator: " ")
        }
    }

    private static let window = Duration.seconds(60)
    /// What PostgreSQL logs for each client during a normal start, which can include a recovery.
    private static let startupMessages = [
        "the database system is starting up",
        "the database system is not yet accepting connections",
    ]

    /// The times of all errors that were read, in order.
    let moments: [Moment]
    let patterns: Set<String>
    /// The task's last minute, or the part of it that the lines cover.
    let period: ClosedRange<Moment>
    /// The errors in that period.
    let recent: [(record: Record, pattern: String)]
    /// The number of records of any level in that period.
    let total: Int
    let isCut: Bool
    /// Whether the last record is an error, so that nothing shows that the task works.
    let endsWithError: Bool

    init(_ lines: [LogLine], of task: SwarmTask, now: Moment) {
        let began = task.isDead ? task.meta.createdAt : task.startTime
        var classifier = LogClassifier()
        var mask = CredentialMask(forOutputOf: task.spec.value)
        var records: [Int: Record] = [:]
        var starts: [Moment] = []
        for line in lines {
            let reading = classifier.read(line)
            if reading.previous == nil { starts.append(line.moment) }
            guard reading.level.isAtLeast(.error), reading.part != .detail else { continue }
            let message = Self.message(of: mask.output(line.text))
            let isStartup =
                Self.startupMessages.contains(message) && line.moment - began < Self.window
            if reading.part == .cause {
                records[reading.first]?.message += ": " + message
            } else if !isStartup {
                let moment = records[reading.first]?.moment ?? line.moment
                records[reading.first] = Record(moment: moment, message: message)
            }
        }
        let errors = records.sorted { ($0.value.moment, $0.key) < ($1.value.moment, $1.key) }
            .map { (record: $0.value, pattern: $0.value.pattern) }
        isCut = lines.count >= ErrorSample.lines
        let end = max(task.isDead ? task.statusTime : now, starts.max() ?? .zero)
        let first = starts.min() ?? began
        // A task gets no requests before it is healthy, but can log just before it is reported.
        let earliest = max(isCut ? first : min(first, began), began - .seconds(1))
        let start = min(end, max(earliest, end - Self.window))
        period = start...end
        moments = errors.map(\.record.moment)
        patterns = Set(errors.map(\.pattern))
        recent = errors.filter { $0.record.moment >= start }
        total = starts.count { $0 >= start }
        endsWithError = !errors.isEmpty && moments.last == starts.max()
    }

    /// Returns a line's message without what nginx puts around it, such as `7#7: *160`.
    private static func message(of line: MaskedText) -> String {
        let summary = ParsedLine(StyledText(sanitizing: line.string).text.string).summary.prefix(
            1_000
        )
        let words = summary.split(separator: " ")
            .drop { !$0.contains(where: \.isLetter) && !$0.allSatisfy(\.isNumber) }
        let message = words.prefix { $0 != "client:" }.joined(separator: " ")
        return message.hasSuffix(",") ? String(message.dropLast()) : message
    }

    var duration: Duration { period.upperBound - period.lowerBound }

    /// The errors per minute.
    var rate: Double {
        // A short time would turn a single line into a large rate.
        let shortest: Duration = isCut ? .milliseconds(1) : .seconds(recent.count < 3 ? 10 : 1)
        return Double(recent.count) * (Self.window / max(duration, shortest))
    }

    /// Returns the largest number of errors within any period of the given length.
    func peak(within length: Duration) -> Int {
        moments.indices.map { first in
            moments.partitioningIndex { $0 > moments[first] + length } - first
        }.max() ?? 0
    }
}
