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
    }

    private let target: LogTarget
    private let search: TextSearch?
    private var cluster: ClusterState
    private var known: Set<LogRequest.Target> = []
    /// The names of the tasks that were seen, because Swarm prunes tasks while their lines arrive.
    private var names: [TaskID: (service: String, task: String)] = [:]

    /// - Throws: An error if a name matches nothing or the pattern is invalid.
    package init(
        _ names: [String],
        pattern: String?,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(PromptError) {
        cluster = ClusterState(snapshot, receivedAt: now)
        target = .merged(try names.map(NameResolver(cluster: cluster).logSource))
        search = pattern.map { TextSearch(pattern: $0) }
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

    /// Whether a line is the engine's report that it cannot deliver a log.
    package func isEngineError(_ line: LogLine) -> Bool {
        cluster.store.service(ServiceID(digits: line.task.digits)) != nil
    }

    /// Returns the entry for a line, or `nil` if the line does not match the pattern.
    package mutating func entry(for line: LogLine) -> Entry? {
        let text = line.plainText
        guard search?.isFound(in: text) ?? true else { return nil }
        if names[line.task] == nil, let task = cluster.store.task(line.task) {
            names[task.id] = (task.serviceName, cluster.slotName(of: task).string)
        }
        return Entry(
            time: cluster.snapshot.wallTime(of: line.moment),
            service: names[line.task]?.service ?? "",
            task: names[line.task]?.task ?? line.task.short,
            node: line.node.map { cluster.nodeName($0).string } ?? "",
            isStandardError: line.stream == .stderr,
            text: text.safe
        )
    }
}
