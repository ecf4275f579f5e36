import Basics
import SwarmModel
import SwarmStore

/// Performs a rolling update of one service, replacing the tasks that do not match its spec a few
/// slots at a time.
///
/// The updater works on at most `plan.parallelism` slots at once, waits `plan.delay` after each
/// slot, and monitors the tasks that it created. It never blocks. ``touch(_:in:restarts:now:)``
/// reports a change to an awaited task, ``advance(in:restarts:turn:)`` does the work that is now
/// possible, and ``wakeAt`` is the next deadline.
///
/// - Source: UPD-16 to UPD-52.
struct Updater: Sendable {
    /// A slot's tasks as they were when the update started.
    ///
    /// They may have been replaced by the time the updater reaches the slot (UPD-29).
    struct PlannedSlot: Codable, Sendable {
        struct Member: Codable, Sendable {
            let id: TaskID
            let desired: TaskState
        }
        let place: TaskSlot
        let members: [Member]

        init(_ slot: Slot) {
            place = slot.slot
            members = slot.tasks.map { Member(id: $0.id, desired: $0.desiredState) }
        }
    }

    /// What the update of one slot is waiting for.
    enum Step: Codable, Sendable {
        /// Waiting for a new task to start.
        ///
        /// With start-first, `outgoing` tasks are stopped once it is running.
        case replacing(outgoing: [TaskID])
        /// Waiting for an existing task to be started.
        case promoting
    }

    enum Phase: Codable, Sendable {
        /// The updater is starting to update more slots, and checks for failures.
        case feeding
        /// The updater is finishing the slots in progress, and defers failure checks.
        case draining
        /// All slots are updated, and failures are checked until the given time.
        case monitoring(until: Moment)
    }

    /// A replacement task that this updater created.
    struct CreatedTask: Codable, Sendable {
        /// When the task was observed to start or to fail to start, or `nil` before that.
        var startedAt: Moment?
    }

    /// The mutable state of a run.
    struct Progress: Codable, Sendable {
        var phase = Phase.feeding
        /// The number of slots whose update has started.
        var fed = 0
        @SavedInOrder var working: [TaskID: Step] = [:]
        /// When the update delay after each finished slot ends, earliest first.
        var resting: [Moment] = []
        @SavedInOrder var made: [TaskID: CreatedTask] = [:]
        /// The terminated tasks that have not been checked yet, in order.
        var ended: [TaskID] = []
        @SavedInOrder var failed: [TaskID: Moment] = [:]
        /// Whether the update was paused or rolled back.
        ///
        /// If so, it takes no more slots and does not complete.
        var isStopped = false
        /// The deadline at which the supervisor will advance the updater.
        var wakeAt: Moment?
    }

    /// The immutable state of a run.
    ///
    /// It is boxed because the updater is moved out of its dictionary and back on every task
    /// change.
    private final class Order: Sendable {
        let service: Service
        let plan: UpdatePlan
        let slots: [PlannedSlot]

        init(service: Service, plan: UpdatePlan, slots: [PlannedSlot]) {
            self.service = service
            self.plan = plan
            self.slots = slots
        }
    }

    private let order: Order
    var progress = Progress()
    var dirtiness: TaskDirtiness

    init(service: Service, slots: [Slot], rules: RuleVersion) {
        self.init(
            service: service,
            plan: UpdatePlan(for: service, slotCount: slots.count),
            slots: slots.map(PlannedSlot.init),
            rules: rules
        )
    }

    init(service: Service, plan: UpdatePlan, slots: [PlannedSlot], rules: RuleVersion) {
        order = Order(service: service, plan: plan, slots: slots)
        dirtiness = TaskDirtiness(service: service, rules: rules)
    }

    /// The service as it was when the update started.
    var service: Service { order.service }
    var serviceID: ServiceID { order.service.id }
    var plan: UpdatePlan { order.plan }
    var slots: [PlannedSlot] { order.slots }
    var isStopped: Bool { progress.isStopped }

    /// The next time that the updater has work without a task change, or `nil` if there is none.
    var nextDeadline: Moment? {
        if case .monitoring(let end) = progress.phase { return end }
        return progress.resting.first
    }

    /// The number of slots that count against the parallelism: those being updated, and those whose
    /// update delay has not ended.
    var busyWorkers: Int { progress.working.count + progress.resting.count }

    /// Does all the work that is currently possible.
    ///
    /// - Returns: whether the update has ended.
    mutating func advance(
        in store: inout Store,
        restarts: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) -> Bool {
        endRests(at: turn.now)
        if case .feeding = progress.phase {
            feed(in: &store, restarts: &restarts, turn: &turn)
        }
        if case .draining = progress.phase, busyWorkers == 0 {
            if isStopped { return true }
            progress.phase = .monitoring(until: turn.now + plan.lastWatch)
        }
        guard case .monitoring(let end) = progress.phase else { return false }
        if actOnFailures(in: &store, now: turn.now) { return true }
        guard turn.now >= end else { return false }
        store.completeUpdate(of: serviceID)
        return true
    }

    private mutating func endRests(at now: Moment) {
        let over = progress.resting.prefix { $0 <= now }.count
        if over > 0 { progress.resting.removeFirst(over) }
    }

    /// Starts updating more slots up to the parallelism, unless the maximum failure ratio is
    /// exceeded.
    ///
    /// - Source: UPD-17, UPD-18.
    private mutating func feed(
        in store: inout Store,
        restarts: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) {
        if actOnFailures(in: &store, now: turn.now) {
            progress.phase = .draining
            return
        }
        while busyWorkers < plan.parallelism, progress.fed < slots.count {
            progress.fed += 1
            let isWaiting = take(
                slots[progress.fed - 1],
                in: &store,
                restarts: &restarts,
                turn: &turn
            )
            if !isWaiting { rest(from: turn.now) }
        }
        if progress.fed == slots.count { progress.phase = .draining }
    }

    /// Starts the update delay after a slot has been updated.
    ///
    /// - Source: UPD-27.
    mutating func rest(from now: Moment) {
        if plan.delay > .zero { progress.resting.append(now + plan.delay) }
    }
}
