import Basics
import SwarmModel
import SwarmStore

/// Checks restart delays and the number of restart attempts.
///
/// - Source: RST-5, RST-10 to RST-16, NOD-1.
struct RestartWatch {
    private struct Held {
        let service: ServiceID
        let earliest: Moment
    }

    private struct SlotKey: Hashable {
        let service: ServiceID
        let slotKey: TaskSlot
    }

    /// Replacement tasks that must not start yet.
    private var held: [TaskID: Held] = [:]
    /// The creation times of each slot's replacement tasks since the service's spec last changed.
    private var made: [SlotKey: [Moment]] = [:]

    mutating func check(_ sight: StepChanges, _ findings: inout Findings) {
        if sight.leaderChanged || !sight.canCommit {
            held = [:]
            made = [:]
            return
        }
        var changed: Set<ServiceID> = []
        for change in sight.differences.services
        where change.before?.specVersion != change.after?.specVersion
            || change.before?.updateStatus != change.after?.updateStatus
        {
            if let id = (change.after ?? change.before)?.id { changed.insert(id) }
        }
        if !changed.isEmpty {
            held = held.filter { !changed.contains($0.value.service) }
            made = made.filter { !changed.contains($0.key.service) }
        }
        for change in sight.differences.tasks {
            guard let after = change.after else {
                if let before = change.before { held[before.id] = nil }
                continue
            }
            if change.before == nil {
                if !changed.contains(after.serviceID) { seeCreation(of: after, sight, &findings) }
            } else if after.desiredState != .ready, let hold = held.removeValue(forKey: after.id) {
                findings.expect(
                    after.desiredState > .complete || sight.now >= hold.earliest,
                    .restartDelay,
                    "\(after.text) starts \(hold.earliest - sight.now) early"
                )
            }
        }
    }

    private mutating func seeCreation(
        of task: SwarmTask,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        if !held.isEmpty {
            for other in sight.after.tasks(of: task.serviceID, in: task.slotKey) {
                held[other.id] = nil
            }
        }
        guard let service = sight.after.service(task.serviceID),
            let ended = Self.replaced(by: task, sight)
        else { return }
        count(task, after: ended, of: service, sight, &findings)
        let delay = Self.delay(before: task, sight)
        let host = ended.nodeID.flatMap { sight.before.node($0) }
        let isLeaving =
            host == nil || host?.spec.availability == .drain
            || ended.nodeID.flatMap { sight.after.node($0) }?.spec.availability == .drain
        if !isLeaving, delay > .zero, task.isDesired {
            let slotTasks = sight.after.tasks(of: task.serviceID, in: task.slotKey)
            if Self.refills(task, after: ended, in: slotTasks, of: service, sight) { return }
            // An update may have created another task in the same slot.
            let isHeld = slotTasks.contains {
                $0.desiredState == .ready && sight.before.task($0.id) == nil
            }
            findings.expect(
                isHeld,
                .restartDelay,
                "\(task.text) replaces \(ended.text) without the delay of \(delay)"
            )
            guard task.desiredState == .ready else { return }
            // If a slot has two tasks, an update keeps the task that matches the new spec and
            // starts it immediately.
            let isAlone = !slotTasks.contains { other in
                other.id != task.id && other.id != ended.id
                    && (other.isDesired
                        || sight.before.task(other.id)?.desiredState ?? .remove <= .complete)
            }
            guard isAlone else { return }
            held[task.id] = Held(service: service.id, earliest: task.meta.createdAt + delay)
        }
    }

    /// Returns whether an update or the reconciler had to refill a slot whose task is not
    /// restarted.
    ///
    /// This requires a policy that does not restart the task, and another task that makes the slot
    /// count as filled. That task has a different spec. It is either still desired or, if no task
    /// is desired, the most recent task, as can happen after a start-first update. A new leader
    /// handles both tasks at the same instant. A rollback always refills a slot that the restart
    /// policy has abandoned.
    ///
    /// - Source: REP-10, REP-11, REP-13, UPD-4, UPD-7, INI-2.
    private static func refills(
        _ task: SwarmTask,
        after ended: SwarmTask,
        in slotTasks: [SwarmTask],
        of service: Service,
        _ sight: StepChanges
    ) -> Bool {
        let others = slotTasks.filter { sight.before.task($0.id) != nil }
        let policy = ended.spec.value.restart
        let attempts = others.count { $0.specVersion == ended.specVersion } - 1
        let isExhausted = policy.map { $0.maxAttempts > 0 && attempts >= $0.maxAttempts } ?? false
        let isGivenUp =
            switch policy?.condition ?? .any {
            case .none: true
            case .onFailure: isExhausted || ended.state == .complete
            case .any: isExhausted
            }
        guard isGivenUp else { return false }
        let desired = others.filter {
            sight.before.task($0.id)?.desiredState ?? .remove <= .running
        }
        .filter { $0.id != ended.id }
        if !desired.isEmpty { return desired.contains { $0.specVersion != task.specVersion } }
        if service.updateStatus?.state == .rollbackStarted { return true }
        let last = others.max { ($0.orderingMoment, $0.id) < ($1.orderingMoment, $1.id) }
        return last?.specVersion != task.specVersion
    }

    /// Returns the shortest restart delay among the slot's tasks that were shut down at this
    /// instant.
    private static func delay(before task: SwarmTask, _ sight: StepChanges) -> Duration {
        sight.after.tasks(of: task.serviceID, in: task.slotKey)
            .filter { $0.desiredState > .complete }
            .filter { sight.before.task($0.id)?.desiredState ?? .remove <= .complete }
            .map { $0.spec.value.restart?.effectiveDelay ?? RestartPolicy.standardDelay }
            .min() ?? .zero
    }

    private mutating func count(
        _ task: SwarmTask,
        after ended: SwarmTask,
        of service: Service,
        _ sight: StepChanges,
        _ findings: inout Findings
    ) {
        guard let policy = task.spec.value.restart, policy.maxAttempts > 0,
            service.spec.mode != .globalJob
        else { return }
        // With two tasks in a slot, it is unclear which of them this task replaces.
        let isAlone = sight.after.tasks(of: service.id, in: task.slotKey)
            .count { $0.id != task.id && sight.before.task($0.id)?.desiredState != $0.desiredState }
        guard isAlone == 1 else { return }
        let slot = SlotKey(service: service.id, slotKey: task.slotKey)
        var moments = made[slot, default: []]
        // Count the earlier restarts within the window that ends when the task ended (RST-15).
        let end = ended.status.appliedAt ?? (ended.isDead ? sight.now : ended.status.timestamp)
        let counting = moments.filter { moment in
            guard let window = policy.window, window > .zero else { return true }
            return moment > end - window && moment < end
        }
        moments.append(task.meta.createdAt)
        made[slot] = moments
        findings.expect(
            counting.count < policy.maxAttempts,
            .restartAttempts,
            "\(task.text) is restart \(counting.count + 1) of \(policy.maxAttempts)"
        )
    }

    /// Returns the task with the same slot and spec that was just shut down in favor of this task.
    ///
    /// Returns `nil` if this task fills an empty slot or was created by an update.
    private static func replaced(by task: SwarmTask, _ sight: StepChanges) -> SwarmTask? {
        guard sight.after.service(task.serviceID)?.spec.mode != .globalJob else { return nil }
        return sight.after.tasks(of: task.serviceID, in: task.slotKey).last { other in
            guard other.id != task.id, other.specVersion == task.specVersion,
                other.jobIteration == task.jobIteration, other.desiredState > .complete,
                let before = sight.before.task(other.id)
            else { return false }
            return before.desiredState <= .complete
        }
    }
}
