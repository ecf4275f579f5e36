package import Basics
package import ClusterSession
import Operations
package import SwarmModel
package import SwarmStore

/// The tasks whose logs stand for the old and the new release of a service.
package struct SampledTasks: Sendable {
    private static let tasksPerRelease = 3

    package let service: Service
    let old: [SwarmTask]
    let new: [SwarmTask]

    /// Returns `nil` if the service has no earlier release to compare with, or has been rolled back.
    package init?(of service: Service, in store: Store) {
        guard !service.spec.mode.isJob, service.updateStatus?.state.isRollback != true,
            service.spec.marker?.kind != .rollback
        else { return nil }
        let canary = ServiceCanary(service, in: store)
        let tasks = canary == nil ? store.tasks(of: service.id) : []
        let isNew = { RolloutTracker.isClean($0, for: service) }
        // An engine does not respond for a node that is down.
        func hasLog(_ task: SwarmTask) -> Bool {
            task.wasStarted && task.nodeID.flatMap(store.node)?.status.state == .ready
        }
        func chosen(_ tasks: [SwarmTask], prefersOldest: Bool) -> [SwarmTask] {
            func rank(_ task: SwarmTask) -> (Int, Int64, TaskID) {
                let age = task.meta.createdAt.nanoseconds
                return (task.isLive ? 0 : 1, task.isLive && prefersOldest ? age : -age, task.id)
            }
            let sorted = tasks.filter(hasLog).sorted { rank($0) < rank($1) }
            return Array(sorted.prefix(Self.tasksPerRelease))
        }
        self.service = service
        old = chosen(canary?.old ?? tasks.filter { !isNew($0) }, prefersOldest: false)
        let current = canary?.new ?? tasks.filter { isNew($0) && $0.isDesired }
        new = chosen(current, prefersOldest: true)
        if old.isEmpty { return nil }
    }
}

/// The errors in the last log lines of some tasks.
///
/// A reader asks for one task at a time, so the cost does not grow with the size of a service.
package struct ErrorSample: Sendable {
    /// The number of lines to read from each task.
    package static let lines = 500
    /// The time after which a reader stops waiting for a log.
    package static let timeout = Duration.seconds(3)
    private static let intervals = Duration.seconds(1)...Duration.seconds(15)

    private(set) var logs: [TaskID: TaskErrors] = [:]
    private var reads: [TaskID: (moment: Moment, isFinal: Bool)] = [:]

    package init() {}

    package static func request(for task: SwarmTask) -> LogRequest {
        LogRequest(target: .task(task.id), follow: false, tail: lines)
    }

    /// Returns the task whose log has been due for the longest time, or `nil` if none is due.
    ///
    /// A young task is read more often, because its log is the evidence that is still missing.
    package func next(in services: [SampledTasks], now: Moment) -> SwarmTask? {
        let due = services.flatMap { $0.old + $0.new }.compactMap { task -> (SwarmTask, Moment)? in
            guard let read = reads[task.id] else { return (task, Moment(nanoseconds: .min)) }
            let interval = max(Self.intervals.lowerBound, (now - task.startTime) / 10)
            let moment = read.moment + min(interval, Self.intervals.upperBound)
            return read.isFinal || moment > now ? nil : (task, moment)
        }
        return due.min { $0.1 < $1.1 }?.0
    }

    package mutating func forgetTasks(removedFrom store: Store) {
        for id in reads.keys where store.task(id) == nil {
            reads[id] = nil
            logs[id] = nil
        }
    }

    /// Stores a task's last lines, or `nil` if they could not be read in time.
    package mutating func store(_ lines: [LogLine]?, of task: SwarmTask, at now: Moment) {
        // A line without a node is the engine's report that it cannot read the log.
        let lines = lines.flatMap { $0.contains(where: \.isEngineReport) ? nil : $0 }
        reads[task.id] = (now, task.isDead && lines != nil)
        if let lines { logs[task.id] = TaskErrors(lines, of: task, now: now) }
    }
}
