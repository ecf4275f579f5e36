import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// The source of a log.
enum LogTarget: Hashable, Sendable {
    case task(TaskID)
    case service(ServiceID)
    /// All tasks on a node.
    case node(NodeID)
    /// A stack, or several services, tasks, nodes or stacks.
    case merged([ObjectReference])

    /// Returns `nil` if none of the objects has a log.
    init?(_ references: [ObjectReference]) {
        switch references.first {
        case .task(let id) where references.count == 1: self = .task(id)
        case .service(let id) where references.count == 1: self = .service(id)
        case .node(let id) where references.count == 1: self = .node(id)
        case .task, .service, .node, .stack: self = .merged(references)
        default: return nil
        }
    }

    var references: [ObjectReference] {
        switch self {
        case .task(let id): [.task(id)]
        case .service(let id): [.service(id)]
        case .node(let id): [.node(id)]
        case .merged(let references): references
        }
    }

    /// The only object, or `nil` if there are several.
    var reference: ObjectReference? { references.count == 1 ? references.first : nil }

    /// Returns the streams to merge, because the Engine API has logs only for tasks and services.
    func sources(in store: Store) -> [LogRequest.Target] {
        references.flatMap { reference -> [LogRequest.Target] in
            switch reference {
            case .task(let id): [.task(id)]
            case .service(let id): [.service(id)]
            case .stack(let name):
                store.services.filter { $0.stack == name }.sorted { $0.name < $1.name }.map {
                    .service($0.id)
                }
            case .node(let id):
                store.tasks(on: id).filter { $0.state >= .starting }
                    .sorted { ($0.isDead ? 1 : 0, $0.id) < ($1.isDead ? 1 : 0, $1.id) }.map {
                        .task($0.id)
                    }
            default: []
            }
        }.uniqued()
    }
}

/// The log page of a ``LogTarget``, with its scroll position.
struct LogsPage: Sendable {
    let target: LogTarget
    var view = LogView()
    var span = LogSpan.tail
    var filter = LogFilter.none
    /// The log stream that feeds this page, or `nil` until it is opened.
    var stream: LogStreamID?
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
    var json = LogJSON.raw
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
    /// The index of the search match that the `n` key last selected.
    var found: Int?
}
