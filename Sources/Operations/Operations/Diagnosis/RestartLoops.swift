package import Basics
package import SwarmModel
package import SwarmStore

/// Tracks the slots whose tasks start successfully but repeatedly exit soon afterward.
///
/// Swarm does not count these exits as update failures if they occur after the monitor period.
package struct RestartLoops: Sendable {
    /// The minimum number of exits for a restart loop.
    ///
    /// A single exit may be a coincidence.
    private static let least = 2
    /// The longest task lifetime that counts toward a loop.
    ///
    /// Exits that are further apart are unrelated, and must not delay a wait for hours.
    private static let longestLifetime = Duration.seconds(300)

    /// When each slot stops counting as a restart loop.
    ///
    /// A task is considered stable once it has lasted twice as long as the previous task.
    private var slots: [ServiceID: [TaskSlot: Moment]] = [:]

    package init() {}

    /// Finds the restart loops among all tasks, in O(tasks).
    package init(in store: Store) {
        guard store.taskTally.total > store.taskTally.live else { return }
        for task in store.allTasks where Self.endedByItself(task) { look(at: task, in: store) }
    }

    /// Finds the restart loops of one service.
    init(of service: ServiceID, in store: Store) {
        for task in store.tasks(of: service) where Self.endedByItself(task) {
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
        for change in differences.tasks {
            guard let task = change.after ?? change.before else { continue }
            if Self.endedByItself(task) || slots[task.serviceID]?[task.slotKey] != nil {
                look(at: task, in: store)
            }
        }
        // Only the tasks of the current spec count, and an engine can list them before it lists that spec.
        for change in differences.services where change.before?.taskSpec != change.after?.taskSpec {
            guard let id = (change.after ?? change.before)?.id else { continue }
            slots[id] = Self(of: id, in: store).slots[id]
        }
    }

    private mutating func look(at task: SwarmTask, in store: Store) {
        let ends = store.service(task.serviceID).map { service in
            let tasks = service.spec.mode.isJob ? [] : store.tasks(of: service.id, in: task.slotKey)
            // A slot that gets no further task has left the loop.
            return (tasks.contains(where: \.isDesired) ? tasks : [])
                .filter { Self.endedByItself($0) && RolloutTracker.isClean($0, for: service) }
                .map { $0.milestones.ended ?? $0.status.timestamp }
        }
        let delay = task.spec.value.restart?.effectiveDelay ?? .zero
        guard let ends, ends.count >= Self.least, let last = ends.last,
            last - ends[ends.count - 2] <= Self.longestLifetime + delay
        else {
            slots[task.serviceID]?[task.slotKey] = nil
            if slots[task.serviceID]?.isEmpty == true { slots[task.serviceID] = nil }
            return
        }
        let gap = max(.zero, last - ends[ends.count - 2])
        slots[task.serviceID, default: [:]][task.slotKey] = last + gap * 2
    }

    /// Whether the task failed or completed and is restarted for that, as opposed to being shut down.
    private static func endedByItself(_ task: SwarmTask) -> Bool {
        task.state == .failed || task.state == .complete && task.hasFailed
    }
}
