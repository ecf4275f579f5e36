import Basics
import SwarmModel
import SwarmStore

/// How the updater replaces the tasks of one slot.
///
/// A worker is one unit of the update's parallelism.
///
/// - Source: UPD-21 to UPD-29.
extension Updater {
    /// Starts updating a slot.
    ///
    /// - Returns: whether the worker must wait for a task.
    /// - Source: UPD-21.
    mutating func take(
        _ slot: PlannedSlot,
        in store: inout Store,
        restarts: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) -> Bool {
        if let kept = cleanTask(of: slot, in: store) {
            return keep(kept, of: slot, in: &store, restarts: &restarts, now: turn.now)
        }
        return replace(slot, in: &store, restarts: &restarts, turn: &turn)
    }

    /// Returns the slot's task that already matches the spec.
    ///
    /// A running task is preferred, then a task whose desired state is running, then a task whose
    /// start is delayed.
    private mutating func cleanTask(of slot: PlannedSlot, in store: Store) -> PlannedSlot.Member? {
        var best: (member: PlannedSlot.Member, rank: Int)?
        for member in slot.members where member.desired <= .running {
            guard let task = store.task(member.id),
                !dirtiness.isDirty(task, on: task.nodeID.flatMap { store.node($0) })
            else { continue }
            let rank = member.desired < .running ? 1 : (task.state == .running ? 3 : 2)
            if rank > best?.rank ?? 0 { best = (member, rank) }
        }
        return best?.member
    }

    /// Shuts down the slot's other tasks, and starts the kept task if its start is delayed.
    private mutating func keep(
        _ kept: PlannedSlot.Member,
        of slot: PlannedSlot,
        in store: inout Store,
        restarts: inout RestartSupervisor,
        now: Moment
    ) -> Bool {
        let others = slot.members.filter { $0.id != kept.id }
        let last = shutDown(desired(of: others, in: store), in: &store)
        guard kept.desired < .running else { return false }
        restarts.start(kept.id, after: last, in: &store, now: now)
        guard restarts.isHeld(kept.id) else { return false }
        progress.working[kept.id] = .promoting
        return true
    }

    /// Creates a replacement task for the slot.
    ///
    /// Does nothing if the service no longer exists. With stop-first, it also does nothing if the
    /// old tasks were shut down in the meantime, because the slot then already has a replacement.
    ///
    /// - Source: UPD-22 to UPD-24, UPD-28, UPD-29.
    private mutating func replace(
        _ slot: PlannedSlot,
        in store: inout Store,
        restarts: inout RestartSupervisor,
        turn: inout ReconcileContext
    ) -> Bool {
        let outgoing = desired(of: slot.members, in: store)
        let hadDesired = slot.members.contains { $0.desired <= .running }
        let isOvertaken = plan.order == .stopFirst && hadDesired && outgoing.isEmpty
        guard store.service(serviceID) != nil, !isOvertaken else { return false }
        let task = turn.makeTask(of: service, in: slot.place, desired: .ready)
        progress.made[task.id] = CreatedTask()
        store.create(task)
        switch plan.order {
        case .startFirst:
            progress.working[task.id] = .replacing(outgoing: outgoing.map(\.id))
            restarts.start(task.id, after: nil, in: &store, now: turn.now)
        case .stopFirst:
            progress.working[task.id] = .replacing(outgoing: [])
            let last = shutDown(outgoing, in: &store)
            restarts.start(task.id, after: last, in: &store, now: turn.now)
        }
        return true
    }

    /// The slot's tasks whose desired state was running or earlier when the update started, and
    /// still is.
    private func desired(of members: [PlannedSlot.Member], in store: Store) -> [SwarmTask] {
        members.filter { $0.desired <= .running }
            .compactMap { store.task($0.id) }
            .filter { $0.desiredState <= .running }
    }

    /// - Returns: the last of `tasks`, which the replacement task must wait for.
    private func shutDown(_ tasks: [SwarmTask], in store: inout Store) -> SwarmTask? {
        for task in tasks { store.raiseDesired(of: task.id, to: .shutdown) }
        return tasks.last
    }

    /// Frees a worker if a task's state change, or the end of its start delay, completes the slot.
    ///
    /// - Source: UPD-23, UPD-25, UPD-26.
    mutating func touch(
        _ task: SwarmTask,
        in store: inout Store,
        restarts: RestartSupervisor,
        now: Moment
    ) {
        guard let step = progress.working[task.id], !restarts.isHeld(task.id) else { return }
        if case .replacing(let outgoing) = step {
            guard task.state >= .running else { return }
            progress.made[task.id]?.startedAt = now
            if task.state == .running {
                for id in outgoing { store.raiseDesired(of: id, to: .shutdown) }
            }
        }
        progress.working[task.id] = nil
        rest(from: now)
    }

    /// Frees the worker that is waiting for a deleted task.
    mutating func noteRemoval(of task: TaskID, now: Moment) {
        if progress.working.removeValue(forKey: task) != nil { rest(from: now) }
    }
}
