package import Basics
package import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Selects and labels the log lines of stacks, services, nodes and tasks for `skep logs`.
package struct LogFeed: Sendable {
    /// A log line with the names of its source, which are empty if they are unknown.
    package struct Entry: Sendable {
        package let time: WallTime
        package let service: String
        /// The slot's name, such as `web.3`, or the task's short ID.
        package let task: String
        package let node: String
        package let isStandardError: Bool
        package let text: SafeText
        /// The level of the line's record, if the options ask for levels.
        package let level: LogLevel?
        /// The task with its node, such as `web.3@node1`.
        fileprivate let source: SafeText
    }

    /// The lines to select.
    package struct Options: Sendable {
        package var pattern: String?
        package var until: Moment?
        /// The lowest level to keep, or `nil` to leave the lines unparsed.
        package var level: LogLevel?

        package init(pattern: String?, until: Moment?, level: LogLevel?) {
            self.pattern = pattern
            self.until = until
            self.level = level
        }
    }

    private struct Names {
        let service: String
        let task: String
        let node: String
        let source: SafeText
    }

    private let target: LogTarget
    private let search: TextSearch?
    private let options: Options
    private var classifier = LogClassifier()
    private var cluster: ClusterState
    /// Whether the level has left out a line whose own level skep cannot read.
    package private(set) var hasDroppedUnknownLevel = false
    /// Whether the pattern has left out a line that it could not search to its end.
    package var hasUnsearchedLine: Bool { search?.hasReachedLimit == true }
    private var known: Set<LogRequest.Target> = []
    /// The names of the tasks that were seen, because Swarm prunes tasks while their lines arrive.
    private var names: [TaskID: Names] = [:]

    /// - Throws: An error if a name matches nothing or the pattern is invalid.
    package init(
        _ names: [String],
        options: Options,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(PromptError) {
        cluster = ClusterState(snapshot, receivedAt: now)
        target = .merged(try names.map(NameResolver(cluster: cluster).logSource))
        self.options = options
        search = options.pattern.map { TextSearch(pattern: $0) }
        if let problem = search?.problem {
            throw PromptError("invalid --grep pattern: \(problem)")
        }
    }

    /// Takes a snapshot, and returns the log streams that have not been returned before.
    package mutating func newSources(in snapshot: ClusterSnapshot, at now: WallTime) -> [LogRequest
        .Target]
    {
        _ = cluster.advance(to: snapshot, receivedAt: now)
        return target.sources(in: snapshot.store).filter { known.insert($0).inserted }
    }

    /// Returns the engine's reports that it cannot deliver a log, and the lines of the tasks.
    package func separateErrors(_ lines: [LogLine]) -> (errors: [String], lines: [LogLine]) {
        func isError(_ line: LogLine) -> Bool {
            line.isEngineReport && cluster.store.service(ServiceID(digits: line.task.digits)) != nil
        }
        let errors = lines.filter(isError).map(\.text)
        return (errors, errors.isEmpty ? lines : lines.filter { !isError($0) })
    }

    /// Returns the entries for the lines that the options select, which must be in time order.
    package mutating func entries(for lines: [LogLine]) -> [Entry] {
        // Reading the snapshot copies it, which costs more than a line.
        let epoch = cluster.snapshot.epoch
        return lines.compactMap { line in
            if let until = options.until, line.moment > until { return nil }
            var level: LogLevel?
            if let lowest = options.level {
                let reading = classifier.read(line)
                level = reading.level
                // A line without a node is the engine's report that it cannot read a task's log.
                guard level.isAtLeast(lowest) || line.isEngineReport else {
                    if reading.parsed.hasUnknownLevel { hasDroppedUnknownLevel = true }
                    return nil
                }
            }
            let text = line.plainText
            guard search?.isFound(in: text) ?? true else { return nil }
            let names = names(of: line)
            return Entry(
                time: epoch + (line.moment - .zero),
                service: names.service,
                task: names.task,
                node: names.node,
                isStandardError: line.stream == .stderr,
                text: text.safe,
                level: level,
                source: names.source
            )
        }
    }

    private mutating func names(of line: LogLine) -> Names {
        if let known = names[line.task] { return known }
        let task = cluster.store.task(line.task)
        let name = task.map { cluster.slotName(of: $0).string } ?? line.task.short
        let node = line.node.map { cluster.nodeName($0).string } ?? ""
        let source = node.isEmpty || name.contains("@") ? name : "\(name)@\(node)"
        let found = Names(
            service: task?.serviceName ?? "",
            task: name,
            node: node,
            source: source.safe
        )
        // A later snapshot can still have the task.
        if task != nil, !line.isEngineReport { names[line.task] = found }
        return found
    }
}

/// Log lines as `skep logs` prints them without colors, with no control characters but newlines.
///
/// The loop is in this module because the commands are compiled without optimization.
package struct PrintedLog {
    package private(set) var string = ""

    package init(_ entries: [LogFeed.Entry], withTime: Bool, withSource: Bool) {
        for entry in entries {
            entry.appendPrefix(to: &string, withTime: withTime, withSource: withSource)
            string += entry.text.string
            string += "\n"
        }
    }
}

extension LogFeed.Entry {
    /// Appends the text that precedes the message in the output of `skep logs`.
    package func appendPrefix(to output: inout String, withTime: Bool, withSource: Bool) {
        if withTime {
            output += time.rfc3339
            output += " "
        }
        if withSource {
            output += source.string
            output += " | "
        }
    }
}
