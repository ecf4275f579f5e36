import Basics
package import Localization
import Operations
package import SwarmModel

/// Compares the errors that the old and the new release of a service log.
package struct ReleaseErrors: Sendable {
    package struct Message: Sendable {
        package let count: Int
        /// The message, with credentials masked and `*` for the numbers that vary.
        package let text: String

        package var line: String { "\(count)× \(text)" }
    }

    private static let shownMessages = 3
    private static let longestMessage = 160
    /// The time after which the errors of a task's start are assumed to have ended.
    private static let startup = Duration.seconds(10)

    package let service: Service
    /// The errors per minute of an average task, or `nil` if no log could be read.
    package let before: Double?
    package let after: Double?
    /// The most common messages that the warning is about, or none if there is no warning.
    package let messages: [Message]
    /// Whether a new task has run long enough for a warning before the end of its update.
    package let isPastStartup: Bool
    /// Whether a log that the comparison needs could not be read.
    package let lacksEvidence: Bool

    package init(of tasks: SampledTasks, in sample: ErrorSample) {
        let old = tasks.old.compactMap { sample.logs[$0.id] }
        let new = tasks.new.compactMap { sample.logs[$0.id] }
        func rate(_ logs: [TaskErrors]) -> Double? {
            logs.isEmpty ? nil : logs.reduce(0) { $0 + $1.rate } / Double(logs.count)
        }
        let before = rate(old)
        service = tasks.service
        self.before = before
        after = rate(new)
        isPastStartup = tasks.new.contains { task in
            sample.logs[task.id].map { $0.period.upperBound - task.startTime >= Self.startup }
                == true
        }
        lacksEvidence =
            new.isEmpty ? !tasks.new.isEmpty : old.isEmpty && new.contains { !$0.recent.isEmpty }
        let known = Set(old.flatMap(\.patterns))
        let errors = new.flatMap(\.recent)
        var reported = errors.prefix(0)
        if let before {
            if new.contains(where: { $0.hasNewErrors(besides: known, before: before) }) {
                reported = errors.filter { !known.contains($0.pattern) }[...]
            } else if new.contains(where: { $0.hasMoreErrors(than: old, before: before) }) {
                reported = errors[...]
            }
        }
        let groups = Dictionary(grouping: reported, by: \.pattern)
            .sorted { ($1.value.count, $0.key) < ($0.value.count, $1.key) }
        messages = groups.prefix(Self.shownMessages).map { _, errors in
            let examples = [errors.count - 1, errors.count / 2, 0].map { errors[$0].record.message }
            return Message(count: errors.count, text: Self.commonText(of: examples))
        }
    }

    private static func commonText(of texts: [String]) -> String {
        let all = texts.map { $0.split(separator: " ") }
        let words = all[0].enumerated().map { index, word in
            all.allSatisfy { $0.dropFirst(index).first == word }
                ? word : word.replacing(#/\w*\d\w*/#, with: "*")
        }
        let text = words.joined(separator: " ")
        return text.count > longestMessage ? text.prefix(longestMessage) + "…" : text
    }

    package var isWarning: Bool { !messages.isEmpty }

    /// The two rates, or `nil` if one is unknown or neither release logs errors.
    package var rates: LocalizedText? {
        guard let before, let after, max(before, after) >= 0.5 else { return nil }
        return "\(Int(before.rounded())) → \(Int(after.rounded())) a minute in each task"
    }

    package var json: JSONValue {
        func rate(_ value: Double?) -> JSONValue {
            value.map { JSONValue(Int($0.rounded())) } ?? .null
        }
        return [
            "PerMinuteBefore": rate(before), "PerMinuteAfter": rate(after),
            "NewMessages": .array(
                messages.map { ["Count": JSONValue($0.count), "Message": .string($0.text)] }
            ),
        ]
    }
}

extension TaskErrors {
    /// Whether the task repeats errors that the old release did not log.
    fileprivate func hasNewErrors(besides known: Set<String>, before: Double) -> Bool {
        let new = recent.filter { !known.contains($0.pattern) }
        // A rare error can be missing from the old sample by chance.
        guard new.count >= 3, new.count * 100 >= total,
            rate * Double(new.count) / Double(recent.count) > before / 2
        else { return false }
        // A message that quotes a name looks new each time, but does not repeat.
        let repeats = Dictionary(grouping: new, by: \.pattern).values.map(\.count).max() ?? 0
        return (rate > 2 * before || repeats * 2 >= recent.count)
            && (continues(until: new.last?.record.moment) || endsWithError && new.count >= 10)
    }

    /// Whether the task logs known errors far more often than the old release ever did.
    fileprivate func hasMoreErrors(than old: [TaskErrors], before: Double) -> Bool {
        recent.count >= 10 && rate >= 5 * before + 10
            && continues(until: recent.last?.record.moment)
            && old.allSatisfy { recent.count > 2 * $0.peak(within: duration) }
    }

    /// Whether errors reach into the second half of the period, unlike those of a normal start.
    private func continues(until last: Moment?) -> Bool {
        guard let last, isCut || duration >= .seconds(2) else { return false }
        return last >= period.lowerBound + duration / 2
    }
}
