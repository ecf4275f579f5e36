import Basics
import SwarmModel
import SwarmStore

/// Deletes tasks that are marked for removal, and the oldest tasks of a slot beyond the history
/// limit.
///
/// - Source: LIF-30 to LIF-39.
struct TaskReaper: Codable, Sendable {
    /// Identifies a task slot across all services.
    struct SlotKey: Hashable, Comparable, Codable, Sendable {
        let service: ServiceID
        let place: TaskSlot

        static func < (one: Self, other: Self) -> Bool {
            (one.service, one.place) < (other.service, other.place)
        }

        init(of task: SwarmTask) {
            service = task.serviceID
            place = task.slotKey
        }
    }

    private static let batching = Duration.milliseconds(250)
    private static let batchMaximum = 1_000

    /// The slots to check against the task history limit in the next batch.
    private var places = UniqueQueue<SlotKey>()
    /// Slots with more than one live task.
    ///
    /// Each is checked again when one of its tasks terminates or can no longer run.
    @SavedSorted private var crowded: Set<SlotKey> = []
    private var doomed = UniqueQueue<TaskID>()
    private(set) var nextDeadline: Moment?

    /// Queues a new task's slot, which may now exceed the history limit.
    ///
    /// - Source: LIF-34.
    mutating func noteCreation(of task: SwarmTask, in store: Store, now: Moment) {
        guard store.taskCount(of: task.serviceID, in: task.slotKey) > 1 else { return }
        places.add(SlotKey(of: task))
        arm(now: now)
    }

    /// Handles a task that terminated or was marked for removal.
    ///
    /// - Source: LIF-34, LIF-36.
    mutating func noteChange(of task: SwarmTask, now: Moment) {
        if task.mayBeDeleted {
            doomed.add(task.id)
            arm(now: now)
        }
        guard !crowded.isEmpty, task.isHistory, crowded.remove(SlotKey(of: task)) != nil
        else { return }
        places.add(SlotKey(of: task))
        arm(now: now)
    }

    /// Immediately deletes the tasks that a previous leader marked for removal.
    ///
    /// - Source: LIF-38.
    mutating func sweep(_ store: inout Store) {
        for task in store.allTasks where task.mayBeDeleted { store.remove(task.id) }
    }

    private mutating func arm(now: Moment) {
        if nextDeadline == nil { nextDeadline = now + Self.batching }
    }

    /// Deletes the queued tasks and excess history once the batch is full or its deadline has
    /// passed.
    ///
    /// - Source: LIF-37.
    mutating func run(_ store: inout Store, now: Moment) {
        guard let deadline = nextDeadline,
            now >= deadline || places.count + doomed.count > Self.batchMaximum
        else { return }
        nextDeadline = nil
        var leaving = doomed.takeAll()
        for slot in places.takeAll() { leaving += surplus(of: slot, in: store) }
        for id in leaving { store.remove(id) }
    }

    /// The tasks to delete from a slot's history, oldest first.
    ///
    /// - Source: LIF-30 to LIF-35, LIF-39.
    private mutating func surplus(of slot: SlotKey, in store: Store) -> [TaskID] {
        guard let service = store.service(slot.service), !service.spec.mode.isJob else {
            return []
        }
        let limit = Self.limit(for: service, in: store)
        let tasks = store.tasks(of: slot.service, in: slot.place)
        guard limit >= 0, tasks.count > limit else { return [] }
        let history = tasks.filter { $0.isHistory }.sorted {
            ($0.orderingMoment, $0.id) < ($1.orderingMoment, $1.id)
        }
        let surplus = history.prefix(tasks.count - limit).map(\.id)
        if surplus.count < tasks.count - limit, tasks.count - history.count > 1 {
            crowded.insert(slot)
        }
        return surplus
    }

    /// - Source: LIF-30, LIF-32.
    private static func limit(for service: Service, in store: Store) -> Int {
        let attempts = service.spec.task.restart?.maxAttempts ?? 0
        if attempts > 0 { return Int(clamping: min(attempts, .max - 1) + 1) }
        return store.cluster.spec.taskHistoryRetentionLimit
    }
}

extension SwarmTask {
    /// Whether the task is marked for removal and is not running on a node, so it is safe to delete
    /// (LIF-36).
    fileprivate var mayBeDeleted: Bool {
        desiredState == .remove && (state < .assigned || state >= .complete)
    }

    /// Whether the task has terminated or will never run (LIF-33).
    fileprivate var isHistory: Bool {
        isDead || (state < .assigned && desiredState > .running)
    }
}
