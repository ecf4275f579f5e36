import Basics
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The log page of a ``LogTarget``, with its scroll position.
struct LogsPage: Sendable {
    let target: LogTarget
    var view = LogView()
    var span = LogSpan.tail
    /// The time of the first line to load, until the user chooses a range.
    var since: Moment?
    var filter = LogFilter.none
    /// The log stream that feeds this page, or `nil` until it is opened.
    var stream: LogStreamID?

    /// Whether the engine may have lines that are older than those in a buffer.
    func lacksOlderLines(in buffer: LogBuffer) -> Bool {
        buffer.dropped > 0
            || (span == .tail ? buffer.records.mostLines >= LogSpan.tailLines : span != .all)
    }
}

/// The amount of log history to load.
enum LogSpan: Int, Hashable, Sendable, CaseIterable {
    case tail, all, minute, fiveMinutes, quarter, halfHour, hour

    /// The number of lines to load per task if no time range is selected.
    static let tailLines = 1_000

    /// The digit key that selects this range.
    var key: Character { Character("\(rawValue)") }

    var duration: Duration? {
        switch self {
        case .tail, .all: nil
        case .minute: .seconds(60)
        case .fiveMinutes: .seconds(300)
        case .quarter: .seconds(900)
        case .halfHour: .seconds(1_800)
        case .hour: .seconds(3_600)
        }
    }

    var text: LocalizedText {
        switch self {
        case .tail: "the last \(Self.tailLines) lines per task"
        case .all: "the full log"
        case .minute: "the last minute"
        case .fiveMinutes: "the last 5 minutes"
        case .quarter: "the last 15 minutes"
        case .halfHour: "the last 30 minutes"
        case .hour: "the last hour"
        }
    }
}

/// The format of the timestamps before log lines.
enum LogTimes: Hashable, Sendable, CaseIterable {
    case none, local, utc, relative

    var next: LogTimes {
        switch self {
        case .none: .local
        case .local: .utc
        case .utc: .relative
        case .relative: .none
        }
    }

    /// The width in columns, including the trailing space.
    var width: Int {
        switch self {
        case .none: 0
        case .local, .utc: 13
        case .relative: 5
        }
    }

    var text: LocalizedText {
        switch self {
        case .none: "no timestamps"
        case .local: "local time"
        case .utc: "UTC time"
        case .relative: "relative time"
        }
    }
}

/// The display format for lines that are JSON objects.
enum LogJSON: Hashable, Sendable {
    /// The level and the message first, also for logfmt.
    case formatted
    case raw
    /// One member per line.
    case pretty
    /// Only the given members, on one line.
    case fields([String])
}

/// The display settings and scroll position of a log.
struct LogView: Sendable {
    /// Whether the view scrolls to new lines.
    var follows = true
    var wraps = false
    var times = LogTimes.none
    var json = LogJSON.formatted
    /// The first line number to hide while the view is frozen.
    var pausedAt: Int?
    /// The selected moment in the history.
    ///
    /// Later lines are hidden.
    var until: Moment?
    /// The index of the top line while the view is not following.
    var top: Int?
    /// The number of rows of the top line that are scrolled off the screen.
    var topRow = 0
    var left = 0
    var search = TextSearch(text: "")
    var searchText = ""
    /// The index of the search match or the error that a key last selected.
    var found: Int?
    var marks = LogMarks()
}
