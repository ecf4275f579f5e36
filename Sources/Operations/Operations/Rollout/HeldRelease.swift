package import Basics
import ClusterSession
import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

/// An unfinished release that a write gives to more tasks as a side effect.
///
/// Any update of a service restarts Swarm's updater, which replaces a batch of old tasks at once.
///
/// - Source: swarmkit `manager/controlapi/service.go`, `UpdateService`, which clears the update
///   status, and `manager/orchestrator/update/updater.go`, `Run`.
struct HeldRelease {
    private let effect: WriteEffect
    /// The working tasks that do not have the release yet.
    private let old: [SwarmTask]

    private var service: Service { effect.service }
    private var spec: ServiceSpec { effect.spec }
    private var store: Store { effect.store }
    private var isHeld: Bool { UpdatePause.isPaused(service) || service.spec.canary != nil }
    private var verdict: ReleaseVerdict { ReleaseVerdict(of: service, in: store, now: effect.now) }

    /// Returns `nil` if the service has no unfinished release.
    init?(_ effect: WriteEffect) {
        let state = effect.service.updateStatus?.state
        // Sending the same spec again clears the status of an update that continues.
        let isUnfinished = state != .completed && state != .rollbackCompleted
        self.effect = effect
        old = isUnfinished ? effect.store.workingOutdatedTasks(of: effect.service) : []
        guard !old.isEmpty || effect.startsService else { return nil }
    }

    var hazards: [Hazard] {
        let name = service.name
        if effect.startsService {
            let history = ReleaseHistory(of: service, in: store, now: effect.now)
            guard isHeld || history.isOpen || history.current.outcome == .failed,
                history.previousGood != nil,
                spec.withoutMarker.isSameRelease(as: service.userSpec)
            else { return [] }
            return [
                Hazard(
                    .release,
                    "\(name): every task gets release \(history.current.number), whose update has not finished."
                )
            ]
        }
        if effect.stopsService {
            guard let good = service.approvedRelease(in: store, now: effect.now) else { return [] }
            return [
                Hazard(
                    .release,
                    "The update of \(name) is unfinished, so skep will start it with release \(good.release.number), unless that start has --accept release."
                )
            ]
        }
        return [pause ?? (isSpread ? spread : carried)].compactMap(\.self)
    }

    /// A pause is a write too, so it cannot save the last old task.
    private var pause: Hazard? {
        guard spec.marker?.kind == .pause, !isHeld, oldTasksLeft(after: 1) <= 0 else { return nil }
        return Hazard(
            .release,
            "A pause makes Swarm replace one more task of \(service.name), which would leave no task of the old release.",
            unless: "To stop the update, run skep rollout undo \(service.name)."
        )
    }

    /// Whether the write changes other settings, and keeps the release.
    ///
    /// A resume, a pause and a promotion change none of the user's settings.
    private var isSpread: Bool {
        let current = service.spec.withoutMarker
        var desired = spec.withoutMarker
        // The same tag without its digest most likely resolves to the same image.
        if current.task.container.image.hasPrefix(desired.task.container.image + "@") {
            desired.task.container.image = current.task.container.image
        }
        // These are deliberate responses to the release.
        let undoesRestart = desired.task.forceUpdate < current.task.forceUpdate
        let endsPause = service.spec.isPausedByOperator && !spec.isPausedByOperator
        if undoesRestart || endsPause { return false }
        var retried = current
        retried.update = desired.update
        guard retried.isSameSpec(as: current), desired.isSameRelease(as: current) else {
            return false
        }
        return !spec.withoutMarker.isSameSpec(as: current)
    }

    private var spread: Hazard? {
        let (name, verdict) = (service.name, verdict)
        if verdict == .failing {
            return Hazard(
                .release,
                "The update of \(name) is failing, and this change would replace another working task with the failing release.",
                unless: remedy
            )
        }
        if let hazard = share ?? untested { return hazard }
        // A scale-down can make the room that the release waits for, so it needs no warning.
        guard verdict == .waiting, effect.addedSlots >= 0 else { return nil }
        if (spec.update ?? .standard).order != .startFirst, oldTasksLeft(after: 1) <= 0 {
            return Hazard(
                .release,
                "The update of \(name) is waiting for a node, and this change can leave no task of the old release.",
                unless: remedy
            )
        }
        return Hazard(
            .release,
            "\(name): a new task is waiting for a node, and this change can stop another working task for one that must wait too."
        )
    }

    /// A new release that keeps what the unfinished one has changed, which may be its fix if it
    /// changes one of the same fields.
    private var carried: Hazard? {
        let (current, desired) = (service.userSpec, spec.withoutMarker)
        var before = current
        before.task = old[0].spec.value
        before.task.placement = current.task.placement
        before.task.forceUpdate = current.task.forceUpdate
        func fields(_ old: ServiceSpec, _ new: ServiceSpec) -> [String] {
            SpecDifference.between(old, new) { $0.description }.filter { $0.effect != .none }.map(
                \.field
            )
        }
        let (unfinished, changed) = (fields(before, current), fields(current, desired))
        let kept = unfinished.filter { !changed.contains($0) }
        guard !kept.isEmpty, !desired.isSameRelease(as: current) else { return nil }
        let mayFix = kept.count < unfinished.count
        guard isHeld || verdict == .failing else { return mayFix ? nil : untested }
        if mayFix, changed.contains("image") { return nil }
        // A further canary still leaves old tasks.
        let startsCanary = spec.canary != nil && spec.marker != service.spec.marker
        let needsConsent = !mayFix && (!startsCanary || verdict == .failing)
        return Hazard(
            .release,
            "The update of \(service.name) is unfinished, and this change gives its new \(Amount.list(kept, limit: 3)) to \(Amount.count(old.count, "working task")).",
            unless: needsConsent ? remedy : nil
        )
    }

    /// A change that can take the last old task of a running update before any new task has lasted.
    private var untested: Hazard? {
        let history = ReleaseHistory(of: service, in: store, now: effect.now)
        let workload = Workload(of: service, in: store, now: effect.now)
        let health = ReleaseHealth(
            of: history.current,
            service,
            workload,
            in: store,
            now: effect.now
        )
        let config = spec.update ?? .standard
        // Without a delay, Swarm starts the next batch before it sees that the first one has crashed.
        let batches = config.delay < config.effectiveMonitor ? 2 : 1
        guard service.updateStatus?.state == .updating, !isHeld, verdict == .unproven,
            health.stableSlots == 0, oldTasksLeft(after: batches) <= 0
        else { return nil }
        return Hazard(
            .release,
            "The update of \(service.name) has just begun, and this change can leave no task of the old release.",
            unless: "First run skep wait \(service.name)."
        )
    }

    /// The number of tasks after the write.
    private var total: Int {
        spec.mode.replicas.map(Int.init(clamping:)) ?? ServiceSlots(of: service, in: store).desired
    }

    private func oldTasksLeft(after batches: Int) -> Int {
        // Swarm chooses the tasks to remove by their nodes, so it may remove only old ones.
        let removed = max(0, ServiceSlots(of: service, in: store).desired - total)
        let limit = Int(clamping: (spec.update ?? .standard).parallelism)
        return old.count - removed - batches * (limit == 0 ? old.count : min(limit, old.count))
    }

    private var remedy: LocalizedText {
        let name = service.name
        if verdict == .failing { return service.remedyForFailure(in: store, now: effect.now) }
        return service.spec.canary == nil
            ? "Finish the update or roll it back first."
            : "First run skep rollout promote \(name) --full, or skep rollout abort \(name)."
    }

    /// What the write does to the old tasks of a held release, of which at least one must remain.
    private var share: Hazard? {
        let name = service.name
        let canary = ServiceCanary(service, in: store)
        guard isHeld, canary?.state.isAtLastStep != true, service.spec.marker?.kind != .rollback,
            service.updateStatus?.state.isRollback != true
        else { return nil }
        func refusal(_ text: LocalizedText) -> Hazard { Hazard(.release, text, unless: remedy) }
        var scaled = service.spec.withoutMarker
        scaled.mode = spec.withoutMarker.mode
        if canary != nil, !scaled.isSameSpec(as: spec.withoutMarker) || service.isGlobal {
            return refusal(
                "\(name) is in a canary release, and this change would give that release to more tasks."
            )
        }
        guard service.spec.isPausedByOperator || canary != nil else {
            if verdict == .waiting { return nil }
            return refusal(
                "The update of \(name) is paused after a failure, and this change would resume it."
            )
        }
        let left = oldTasksLeft(after: 1)
        guard left > 0 else {
            return refusal(
                canary == nil
                    ? "The update of \(name) is paused, and this change can leave no task of the old release."
                    : "\(name) is in a canary release, and this change can leave no task of the old release."
            )
        }
        // A canary reports its own share.
        return effect.addedSlots == 0 || canary != nil
            ? nil
            : Hazard(
                .release,
                "\(name): up to \(total - left) of \(total) tasks then run the unfinished release."
            )
    }
}

extension Service {
    /// Why the same spec must not be sent again, which would resume a paused update (UPD-64).
    package func refusalOfRetry(in store: Store, now: Moment) -> Refusal? {
        guard ReleaseVerdict(of: self, in: store, now: now) == .failing else { return nil }
        // The other slots of a migration still have to run.
        if Workload(of: self, in: store, now: now).exits,
            store.workingOutdatedTasks(of: self).isEmpty
        {
            return nil
        }
        return Refusal(
            .release,
            "The update of \(name) stays paused, because its new tasks are not healthy.",
            service: name,
            remedy: remedyForFailure(in: store, now: now)
        )
    }

    fileprivate func remedyForFailure(in store: Store, now: Moment) -> LocalizedText {
        let undo = ServiceRequest(.rollback(to: nil), of: id).draft(
            in: ClusterSnapshot(of: store, now: now)
        )
        return undo.rejection == nil
            ? "First deploy a fix, or roll back with skep rollout undo \(name)."
            : "First deploy a fix."
    }
}

extension Store {
    func workingOutdatedTasks(of service: Service) -> [SwarmTask] {
        var dirtiness = TaskDirtiness(service: service, rules: rules)
        return tasks(of: service.id).filter { task in
            task.isServing && dirtiness.isDirty(task, on: task.nodeID.flatMap { node($0) })
        }
    }
}
