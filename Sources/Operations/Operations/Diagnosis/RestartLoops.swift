package import Basics
package import SwarmModel
package import SwarmStore

/// Tracks the slots whose tasks start successfully but repeatedly exit soon afterward.
///
/// Swarm does not count these exits as update failures if they occur after the monitor period.
package struct RestartLoops: Sendable {
    /// The life of a task that exited.
    private struct Run: Sendable {
        let created: Moment
        let ended: Moment
    }

    /// The longest task lifetime that counts toward a loop.
    ///
    /// Exits that are further apart are unrelated, and must not delay a wait for hours.
    static let longestLifetime = Duration.seconds(300)

    /// When each slot stops counting as a restart loop.
    ///
    /// A task is considered stable once it has lasted twice as long as the previous task.
    private var slots: [ServiceID: [TaskSlot: Moment]] = [:]
    /// The last two runs of each slot that a ``ShortHistory`` has deleted.
    private var deleted: [ServiceID: [TaskSlot: [Run]]] = [:]

    package init() {}

    /// Finds the restart loops among all tasks, in O(tasks).
    package init(in store: Store) {
        guard store.taskTally.total > store.taskTally.live else { return }
        for task in store.allTasks where task.endedByItself { look(at: task, in: store) }
    }

    /// Finds the restart loops of one service.
    init(of service: ServiceID, in store: Store) {
        for task in store.tasks(of: service) where task.endedByItself {
            look(at: task, in: store)
        }
    }

    /// Returns the number of the service's slots that are in a restart loop at `now`.
    package func count(of service: ServiceID, at now: Moment) -> Int {
        slots[service]?.count { $0.value > now } ?? 0
    }

    package func contains(_ slot: TaskSlot, of service: ServiceID, at now: Moment) -> Bool {
        slots[service]?[slot].map { $0 > now } ?? false
    }

    package mutating func record(_ differences: StoreDifferences, in store: Store) {
        let gone = differences.tasks.filter { $0.after == nil }.compactMap(\.before)
        for task in gone.sorted(by: { $0.meta.createdAt < $1.meta.createdAt }) {
            remember(task, in: store)
        }
        for change in differences.tasks {
            guard let task = change.after ?? change.before else { continue }
            if task.endedByItself || slots[task.serviceID]?[task.slotKey] != nil {
                look(at: task, in: store)
            }
        }
        // Only the tasks of the current spec count, and an engine can list them before it lists that spec.
        for change in differences.services where change.before?.taskSpec != change.after?.taskSpec {
            guard let id = (change.after ?? change.before)?.id else { continue }
            deleted[id] = nil
            slots[id] = Self(of: id, in: store).slots[id]
        }
    }

    private mutating func remember(_ task: SwarmTask, in store: Store) {
        guard let service = store.service(task.serviceID),
            let end = ShortHistory(of: service, in: store)?.exitTime(ofDeleted: task)
        else { return }
        let earlier = deleted[service.id]?[task.slotKey]?.suffix(1) ?? []
        let run = Run(created: task.meta.createdAt, ended: end)
        deleted[service.id, default: [:]][task.slotKey] = Array(earlier) + [run]
        look(at: task, in: store)
    }

    private mutating func look(at task: SwarmTask, in store: Store) {
        let delay = task.spec.value.restart?.effectiveDelay ?? .zero
        guard let (previous, last) = lastExits(inSlotOf: task, in: store),
            last - previous <= Self.longestLifetime + delay
        else {
            slots[task.serviceID]?[task.slotKey] = nil
            if slots[task.serviceID]?.isEmpty == true { slots[task.serviceID] = nil }
            return
        }
        let gap = max(.zero, last - previous)
        slots[task.serviceID, default: [:]][task.slotKey] = last + gap * 2
    }

    /// Returns the times of a slot's last two exits, because a single exit may be a coincidence.
    private func lastExits(inSlotOf task: SwarmTask, in store: Store) -> (Moment, Moment)? {
        guard let service = store.service(task.serviceID), !service.spec.mode.isJob else {
            return nil
        }
        let tasks = store.tasks(of: service.id, in: task.slotKey)
        // A slot that gets no further task has left the loop.
        guard tasks.contains(where: \.isDesired) else { return nil }
        let listed = tasks.filter { $0.endedByItself && RolloutTracker.isClean($0, for: service) }
            .map { Run(created: $0.meta.createdAt, ended: store.endTime(of: $0)) }
        let runs = (deleted[service.id]?[task.slotKey] ?? []) + listed
        guard let last = runs.last else { return nil }
        if let previous = runs.dropLast().last { return (previous.ended, last.ended) }
        let history = ShortHistory(of: service, in: store)
        return history?.isRestart(createdAt: last.created) == true
            ? (last.created, last.ended) : nil
    }
}

extension SwarmTask {
    /// Whether the task failed or completed and is restarted for that, as opposed to being shut down.
    var endedByItself: Bool { state == .failed || (state == .complete && hasFailed) }
}
