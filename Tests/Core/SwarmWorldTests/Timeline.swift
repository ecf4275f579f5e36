import Basics
import SwarmModel
import SwarmStore
import SwarmWorld

/// The observed changes to one service's tasks and update status, in the form of a recording.
struct Timeline {
    /// A task's state at a given time after the start.
    struct Row {
        let at: Duration
        let task: SwarmTask
        /// Whether the task was deleted at that time.
        var isGone = false

        var slot: Int { task.slot }
    }

    private(set) var rows: [Row] = []
    private(set) var updates: [(at: Duration, status: UpdateStatus?)] = []

    fileprivate mutating func record(_ row: Row) { rows.append(row) }

    fileprivate mutating func record(_ status: UpdateStatus?, at moment: Duration) {
        if updates.last?.status != status || updates.isEmpty { updates.append((moment, status)) }
    }

    /// Returns the time at which a task first matched the predicate.
    func first(_ isLike: (SwarmTask) -> Bool) -> Duration? {
        rows.first { isLike($0.task) }?.at
    }

    func first(_ id: TaskID, _ state: TaskState) -> Duration? {
        first { $0.id == id && $0.state == state }
    }

    func first(_ id: TaskID, desired state: TaskState) -> Duration? {
        first { $0.id == id && $0.desiredState == state }
    }

    /// Returns the time at which a task was deleted.
    func gone(_ id: TaskID) -> Duration? { rows.first { $0.isGone && $0.task.id == id }?.at }

    /// The tasks in the order in which they were first seen.
    var tasks: [TaskID] {
        var seen: Set<TaskID> = []
        return rows.map(\.task.id).filter { seen.insert($0).inserted }
    }

    /// The update states in order.
    var updateStates: [UpdateStatus.State?] { updates.map(\.status?.state) }

    func update(_ state: UpdateStatus.State) -> Duration? {
        updates.first { $0.status?.state == state }?.at
    }
}

extension WorldDriver {
    /// Advances time and records each change to a service's tasks.
    mutating func record(_ name: String, for duration: Duration) throws -> Timeline {
        let service = try service(name).id
        let start = now
        let end = now + duration
        var timeline = Timeline()
        var known: [TaskID: SwarmTask] = [:]
        look(at: service, since: start, &known, &timeline)
        while let next = world.nextDeadline, next <= end {
            run(max(next, now) - now)
            look(at: service, since: start, &known, &timeline)
        }
        run(end - now)
        return timeline
    }

    private func look(
        at service: ServiceID,
        since start: Moment,
        _ known: inout [TaskID: SwarmTask],
        _ timeline: inout Timeline
    ) {
        let at = now - start
        var gone = known
        for task in store.tasks(of: service) {
            gone[task.id] = nil
            guard known[task.id] != task else { continue }
            known[task.id] = task
            timeline.record(Timeline.Row(at: at, task: task))
        }
        for task in gone.values.sorted(by: { $0.id < $1.id }) {
            known[task.id] = nil
            timeline.record(Timeline.Row(at: at, task: task, isGone: true))
        }
        timeline.record(store.service(service)?.updateStatus, at: at)
    }

    /// Requests a rollback of a service at its current version.
    mutating func rollBack(_ name: String) throws {
        let service = try service(name)
        try perform(.rollbackService(service.id, version: service.meta.version))
    }
}

extension Duration {
    /// Returns whether the duration matches a recorded duration within a tolerance.
    func isAbout(_ seconds: Double, within tolerance: Double = 0.2) -> Bool {
        (.seconds(seconds - tolerance)...Duration.seconds(seconds + tolerance)).contains(self)
    }
}
