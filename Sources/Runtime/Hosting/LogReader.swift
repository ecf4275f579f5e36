import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// An immutable copy of the state that a log reader needs.
struct LogSnapshot: Sendable {
    let store: Store
    let agents: Agents
    let now: Moment
    let version: UInt64
    let isClosed: Bool

    func tasks(of target: LogRequest.Target) -> [SwarmTask] {
        switch target {
        case .task(let id): store.task(id).map { [$0] } ?? []
        case .service(let id): store.tasks(of: id)
        }
    }

    /// Returns a task's last `limit` lines after `from` and up to `end`, oldest first.
    func lines(
        of task: SwarmTask,
        after from: Moment,
        upTo end: Moment,
        limit: Int
    ) -> [LogLine] {
        let node = task.nodeID.flatMap { store.node($0) }
        return agents.logLines(of: task, node: node, from: from, to: end, limit: limit)
    }

    /// Returns whether the task or service can produce no more log lines.
    func isOver(_ target: LogRequest.Target) -> Bool {
        if isClosed { return true }
        switch target {
        case .task(let id): return store.task(id)?.isDead ?? true
        case .service(let id): return store.service(id) == nil && store.tasks(of: id).isEmpty
        }
    }
}

/// Reads the log lines of a task or service at the consumer's pace.
///
/// Lines are generated on demand, one time window at a time. A slow reader therefore uses no extra
/// CPU or memory and misses no lines.
actor LogReader {
    private static let batchMaximum = 1_000
    /// The maximum number of lines per read, unless the time window being read is already at its
    /// minimum.
    private static let lookMaximum = 2_000
    /// The maximum number of existing lines across all tasks when `tail` is set.
    private static let oldLinesMaximum = 1_000_000
    /// The minimum interval between two polls for new lines.
    private static let shortestRest = Duration.milliseconds(40)
    /// The smallest and largest time window that one read covers, in cluster time.
    private static let reaches = Duration.milliseconds(1)...Duration.seconds(86_400)

    private let request: LogRequest
    private let host: ClusterHost
    private let clock: any HostClock
    /// The time of the last line read from each task.
    private var ends: [TaskID: Moment] = [:]
    /// All lines up to this time have been read.
    private var cursor = Moment.zero
    private var interval = LogReader.shortestRest
    /// Whether ``cursor`` has caught up with the available lines.
    private var isAtPresent = false
    /// The end time for a reader that does not follow, or `nil` when following.
    private var last: Moment?
    private var waiting: ArraySlice<LogLine> = []
    private var hasStarted = false
    private var lastLook: Duration?

    init(_ request: LogRequest, host: ClusterHost) {
        self.request = request
        self.host = host
        clock = host.clock
    }

    /// Waits for the next lines and returns them, oldest first.
    ///
    /// Returns `nil` at the end.
    func next() async -> [LogLine]? {
        if !hasStarted {
            hasStarted = true
            begin(await host.logView())
        }
        while waiting.isEmpty {
            guard !Task.isCancelled else { return nil }
            if let last, cursor >= last { return nil }
            if isAtPresent { await rest() }
            let view = await host.logView()
            readNewLines(view)
            guard waiting.isEmpty, isAtPresent, last == nil else { continue }
            if view.isOver(request.target) { return nil }
            await host.waitForEvent(after: view.version, until: nextLine(view))
        }
        let batch = Array(waiting.prefix(Self.batchMaximum))
        waiting = waiting.dropFirst(batch.count)
        return batch
    }

    private func rest() async {
        if let lastLook { await clock.sleep(until: lastLook + Self.shortestRest) }
        lastLook = clock.now
    }

    private func begin(_ view: LogSnapshot) {
        let tasks = view.tasks(of: request.target)
        last = request.follow ? nil : view.now
        cursor = view.now
        guard let limit = request.tail else {
            let oldest = tasks.map(\.milestones.created).min() ?? view.now
            cursor = min(view.now, max(oldest, request.since ?? oldest))
            return
        }
        let fitting = min(limit, max(1, Self.oldLinesMaximum / max(1, tasks.count)))
        var lines: [LogLine] = []
        for task in tasks {
            let old =
                limit > 0
                ? view.lines(of: task, after: start, upTo: view.now, limit: fitting) : []
            // If a task is already logging but no existing lines were requested, start with its new
            // lines.
            let isWriting = task.milestones.starting != nil
            ends[task.id] = old.last?.moment ?? (isWriting && limit == 0 ? view.now : start)
            lines += old
        }
        waiting = Self.merged(lines)[...]
        isAtPresent = true
    }

    /// Reads successive time windows until one contains lines or the present is reached.
    private func readNewLines(_ view: LogSnapshot) {
        let tasks = view.tasks(of: request.target)
        let present = min(view.now, last ?? view.now)
        while true {
            let horizon = min(present, cursor + interval)
            guard let (lines, ends) = lines(of: tasks, upTo: horizon, view) else {
                interval = max(interval / 4, Self.reaches.lowerBound)
                continue
            }
            if lines.count < Self.batchMaximum {
                interval = min(interval * 2, Self.reaches.upperBound)
            }
            self.ends = ends
            cursor = horizon
            isAtPresent = horizon == present
            waiting = Self.merged(lines)[...]
            if isAtPresent || !lines.isEmpty { return }
        }
    }

    /// Returns all lines up to a time and each task's last line time, or `nil` if the window has
    /// too many lines.
    private func lines(
        of tasks: [SwarmTask],
        upTo horizon: Moment,
        _ view: LogSnapshot
    ) -> (lines: [LogLine], ends: [TaskID: Moment])? {
        var lines: [LogLine] = []
        var ends: [TaskID: Moment] = [:]
        for task in tasks {
            let end = self.ends[task.id] ?? start
            let new =
                end < horizon
                ? view.lines(of: task, after: end, upTo: horizon, limit: Self.lookMaximum) : []
            ends[task.id] = new.last?.moment ?? end
            lines += new
            if lines.count >= Self.lookMaximum, interval > Self.reaches.lowerBound { return nil }
        }
        return (lines, ends)
    }

    private func nextLine(_ view: LogSnapshot) -> Moment? {
        view.tasks(of: request.target)
            .compactMap { view.agents.nextLogMoment(of: $0, after: view.now) }.min()
    }

    /// The time just before the first requested line.
    private var start: Moment {
        request.since.map { $0 - .nanoseconds(1) } ?? Moment(nanoseconds: .min)
    }

    /// Sorts lines by time.
    ///
    /// Lines with the same time keep their order.
    private static func merged(_ lines: [LogLine]) -> [LogLine] {
        lines.enumerated()
            .sorted { ($0.element.moment, $0.offset) < ($1.element.moment, $1.offset) }
            .map(\.element)
    }
}
