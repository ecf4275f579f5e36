package import Basics
package import SwarmModel
package import SwarmStore

/// An index of the slots whose ``SlotStatus`` is restarting, which a frame can afford to read.
///
/// Swarm does not count these exits as update failures if they occur after the monitor period.
package struct RestartLoops: Sendable {
    /// When each slot stops counting as a restart loop.
    private var slots: [ServiceID: [TaskSlot: Moment]] = [:]
    /// The last two runs of each slot that a ``ShortHistory`` has deleted.
    private var deleted: [ServiceID: [TaskSlot: [SlotStatus.Exit]]] = [:]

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
        let run = SlotStatus.Exit(created: task.meta.createdAt, ended: end)
        deleted[service.id, default: [:]][task.slotKey] = Array(earlier) + [run]
        look(at: task, in: store)
    }

    private mutating func look(at task: SwarmTask, in store: Store) {
        let id = task.serviceID
        slots[id, default: [:]][task.slotKey] = store.service(id).flatMap { service in
            guard !service.spec.mode.isJob,
                let status = SlotStatus(
                    task.slotKey,
                    of: service,
                    deleted: deleted[id]?[task.slotKey] ?? [],
                    in: store,
                    now: task.meta.createdAt
                ),
                status.current.spec.value.effect(of: service.spec.task) != .replaced
            else { return nil }
            return status.restartingUntil
        }
        if slots[id]?.isEmpty == true { slots[id] = nil }
    }
}
