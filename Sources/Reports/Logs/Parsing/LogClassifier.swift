import Basics
package import ClusterSession

/// Gives each line of a log its level, and joins the lines of a stack trace to their first line.
///
/// A record is a line with the lines that continue it. Lines are numbered from 0 in the order in
/// which they are read, and the lines of other tasks can come between those of a record.
package struct LogClassifier: Sendable {
    package struct Reading: Sendable {
        package let parsed: ParsedLine
        /// The level of the record.
        package let level: LogLevel?
        /// The number of the record's first line.
        package let first: Int
        /// The number of the record's previous line, or `nil` if this line starts the record.
        package let previous: Int?
        package let part: Part
    }

    /// What a line contributes to the description of its record.
    package enum Part: Sendable {
        /// The message, which replaces a first line such as `Traceback`.
        case message
        /// The exception under a message.
        case cause
        case detail
    }

    /// What a record expects next.
    private enum Stage {
        /// The message, which follows the category in .NET and the location of a panic in Rust.
        case message
        /// An exception, which a logger prints under its message.
        case exception
        /// The frames of a Python traceback, and then its exception.
        case pythonFrames
        /// The source line that Node.js prints, and then its exception.
        case nodeSource
        /// More lines of a Java exception's message, or its first frame.
        case exceptionText
        /// The frames and causes of an exception.
        case frames

        var hasException: Bool { self == .exceptionText || self == .frames }
    }

    private struct Record {
        let level: LogLevel?
        let first: Int
        var last: Int
        var moment: Moment
        var stage: Stage
        var hasMessage: Bool
    }

    private struct Source: Hashable {
        let task: TaskID
        let stream: LogLine.Stream
    }

    /// The largest distance in lines between the first and the last line of a record.
    package static let longestRecord = 2_000
    /// The longest pause within a record, because a program writes a stack trace at once.
    private static let longestPause = Duration.seconds(1)

    private var records: [Source: Record] = [:]
    private var count = 0

    package init() {}

    package mutating func read(_ line: LogLine) -> Reading {
        defer { count += 1 }
        let text = line.plainText
        let parsed = ParsedLine(text)
        let shape = parsed.isStructured ? .other : TraceShape(text)
        let source = Source(task: line.task, stream: line.stream)
        if var record = records[source], count - record.first < Self.longestRecord,
            line.moment - record.moment <= Self.longestPause, !parsed.isStructured,
            let stage = Self.stage(of: record, after: shape, parsed)
        {
            let previous = record.last
            let isException = stage.hasException && !record.stage.hasException
            let describes = record.stage == .message || isException
            let part: Part = describes ? (record.hasMessage ? .cause : .message) : .detail
            record.last = count
            record.moment = line.moment
            record.stage = stage
            record.hasMessage = record.hasMessage || describes
            records[source] = record
            return Reading(
                parsed: parsed,
                level: record.level,
                first: record.first,
                previous: previous,
                part: part
            )
        }
        let record = start(shape, parsed, at: line.moment)
        records[source] = record
        return Reading(
            parsed: parsed,
            level: record.level,
            first: count,
            previous: nil,
            part: .message
        )
    }

    /// Classifies the lines of one container that have no timestamps.
    package static func readings(of texts: [String]) -> [Reading] {
        var classifier = LogClassifier()
        var random = SeededGenerator(seed: 0)
        let task = TaskID(using: &random)
        return texts.map {
            classifier.read(LogLine(moment: .zero, task: task, node: nil, text: $0))
        }
    }

    private func start(_ shape: TraceShape, _ parsed: ParsedLine, at moment: Moment) -> Record {
        let stage: Stage =
            switch shape {
            case .traceback: .pythonFrames
            case .nodeLocation: .nodeSource
            case .exception:
                parsed.message.hasPrefix("Exception in thread") ? .exceptionText : .frames
            case .category, .panic: .message
            default: parsed.isDeclared ? .exception : .frames
            }
        let isCrash =
            shape == .traceback || shape == .nodeLocation || shape == .exception || shape == .panic
        return Record(
            level: isCrash && !parsed.isDeclared ? .error : parsed.level,
            first: count,
            last: count,
            moment: moment,
            stage: stage,
            hasMessage: stage == .exception || stage.hasException
        )
    }

    /// Returns the record's stage after a line, or `nil` if the line starts another record.
    private static func stage(of record: Record, after shape: TraceShape, _ parsed: ParsedLine)
        -> Stage?
    {
        if shape == .indented {
            // An error under a line without a level must not go unnoticed.
            guard !parsed.isDeclared, record.level != nil || parsed.level == nil else { return nil }
            if record.stage == .exceptionText { return .frames }
            return record.stage == .message ? .exception : record.stage
        }
        if shape == .detail { return record.stage }
        // A crash that follows an ordinary line is a record of its own.
        guard record.level.isAtLeast(.warning) else { return nil }
        switch (record.stage, shape) {
        case (.exception, .traceback): return .pythonFrames
        case (.message, _) where shape != .category && shape != .panic: return .frames
        case (_, .chain): return .exception
        case (.exception, .exception), (.exception, .qualifiedName): return .exceptionText
        case (.nodeSource, .exception), (.pythonFrames, .exception): return .frames
        case (.pythonFrames, .frame), (.pythonFrames, .qualifiedName): return .frames
        case (_, .blank), (_, .connective): return record.stage
        case _ where parsed.isDeclared: return nil
        case (.exceptionText, .frame): return .frames
        case (_, .frame): return record.stage
        case (.pythonFrames, _): return .frames
        case (.exceptionText, .other), (.exceptionText, .qualifiedName): return .exceptionText
        case (.nodeSource, _): return record.last == record.first ? .nodeSource : nil
        default: return nil
        }
    }
}
