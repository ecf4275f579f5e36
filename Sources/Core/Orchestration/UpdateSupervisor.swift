import Basics
import SwarmModel
import SwarmStore

/// Manages the running updaters, at most one per service.
///
/// - Source: UPD-10 to UPD-13.
struct UpdateSupervisor: Codable, Sendable {
    @SavedInOrder private(set) var updaters: [ServiceID: Updater] = [:]
    /// The services whose updaters may have work to do.
    private var queue = UniqueQueue<ServiceID>()
    private var deadlines = DeadlineQueue<ServiceID>()

    var nextDeadline: Moment? { deadlines.next }

    /// Whether an updater is running for the service.
    func isUpdating(_ service: ServiceID) -> Bool { updaters.index(forKey: service) != nil }

    /// Updates a service's slots to match its spec, starting a rolling update if necessary.
    ///
    /// `slots` are the slots to keep. They are updated in random order unless `keepingOrder` is
    /// true.
    ///
    /// - Source: UPD-10 to UPD-15.
    mutating func update(
        _ service: Service,
        slots: [Slot],
        keepingOrder: Bool = false,
        in store: inout Store,
        turn: inout ReconcileContext
    ) {
        if let running = updaters[service.id] {
            let continues = !running.isStopped || service.isUpdatePaused
            if running.service.spec == service.spec, continues { return }
            updaters[service.id] = nil
        }
        if service.isUpdatePaused { return }
        var dirty = Self.dirtySlots(slots, of: service, in: store)
        guard !dirty.isEmpty else { return Self.completeIfInProgress(service, in: &store) }
        if service.updateStatus == nil { store.beginUpdate(of: service.id) }
        if !keepingOrder {
            dirty.shuffle(using: &turn.random)
            dirty = dirty.filter(\.isMirroredHalfway) + dirty.filter { !$0.isMirroredHalfway }
        }
        updaters[service.id] = Updater(service: service, slots: dirty, rules: store.rules)
        queue.add(service.id)
    }

    /// - Source: UPD-7.
    private static func dirtySlots(
        _ slots: [Slot],
        of service: Service,
        in store: Store
    ) -> [Slot] {
        guard !slots.isEmpty else { return [] }
        var dirtiness = TaskDirtiness(service: service, rules: store.rules)
        return slots.filter { slot in
            if slot.tasks.count > 1 { return true }
            return slot.tasks.contains { task in
                dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
            }
        }
    }

    /// - Source: UPD-15.
    private static func completeIfInProgress(_ service: Service, in store: inout Store) {
        switch service.updateStatus?.state {
        case .updating, .rollbackStarted: store.completeUpdate(of: service.id)
        case nil, .paused, .completed, .rollbackPaused, .rollbackCompleted: break
        }
    }

    /// Handles a task that started or terminated, or whose start delay ended.
    mutating func noteMove(
        of task: SwarmTask,
        in store: inout Store,
        restarts: RestartSupervisor,
        now: Moment
    ) {
        let id = task.serviceID
        guard isUpdating(id) else { return }
        updaters[id]?.touch(task, in: &store, restarts: restarts, now: now)
        if task.isDead { updaters[id]?.noteEnd(of: task.id) }
        queue.add(id)
    }

    /// Handles a task that was deleted from the store.
    mutating func noteRemoval(of task: TaskID, of service: ServiceID, now: Moment) {
        guard isUpdating(service) else { return }
        updaters[service]?.noteRemoval(of: task, now: now)
        queue.add(service)
    }

    /// Cancels the update of a removed service without writing a status.
    mutating func cancel(_ service: ServiceID) { updaters[service] = nil }

    /// Advances every updater that can make progress.
    mutating func advance(
        in store: inout Store,
        restarts: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) {
        while let (moment, service) = deadlines.popDue(at: turn.now) {
            if updaters[service]?.progress.wakeAt == moment {
                updaters[service]?.progress.wakeAt = nil
                queue.add(service)
            }
        }
        for service in queue.takeAll() {
            let isOver = updaters[service]?.advance(in: &store, restarts: &restarts, turn: &turn)
            if isOver == true { updaters[service] = nil }
            setAlarm(for: service)
        }
        while let next = deadlines.first, updaters[next.key]?.progress.wakeAt != next.moment {
            deadlines.dropFirst()
        }
    }

    private mutating func setAlarm(for service: ServiceID) {
        guard let updater = updaters[service], updater.nextDeadline != updater.progress.wakeAt
        else { return }
        updaters[service]?.progress.wakeAt = updater.nextDeadline
        if let deadline = updater.nextDeadline { deadlines.add(service, at: deadline) }
    }
}

extension Service {
    /// Whether the update or rollback is paused.
    ///
    /// It stays paused until the service is updated again (UPD-64).
    fileprivate var isUpdatePaused: Bool {
        switch updateStatus?.state {
        case .paused, .rollbackPaused: true
        case nil, .updating, .completed, .rollbackStarted, .rollbackCompleted: false
        }
    }
}
