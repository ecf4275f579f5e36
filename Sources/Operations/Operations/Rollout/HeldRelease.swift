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
        let isUnfinished = state?.isActive == true || state?.isPaused == true
        self.effect = effect
        old = isUnfinished ? effect.store.workingOutdatedTasks(of: effect.service) : []
        guard !old.isEmpty || effect.startsService else { return nil }
    }

    var hazards: [Hazard] {
        let name = service.name
        if effect.startsService {
            let history = ReleaseHistory(of: service, in: store, now: effect.now)
            guard isHeld || history.current.outcome == .failed, history.previousGood != nil,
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
            let text: LocalizedText =
                "The update of \(name) is unfinished, so a start would give its release to every task."
            // A user who stops a stack expects it to start again as it was, which a scale does not promise.
            let remedy: LocalizedText? =
                spec.stoppedCount == nil ? nil : "Finish the update or roll it back first."
            return isHeld ? [Hazard(.release, text, unless: remedy)] : []
        }
        return [isSpread ? spread : carried].compactMap(\.self)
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
        if let canaryRisk { return Hazard(.release, canaryRisk, unless: remedy) }
        // A scale-down can make the room that the release waits for, so it needs no warning.
        guard verdict == .waiting, effect.addedSlots >= 0 else { return nil }
        return Hazard(
            .release,
            "\(name): a new task is waiting for a node, and this change can stop another working task for one that must wait too."
        )
    }

    /// A new release that keeps what the unfinished one has changed may be its fix, unless it only
    /// replaces secrets or configs.
    private var carried: Hazard? {
        let current = service.userSpec
        var before = current
        before.task = old[0].spec.value
        before.task.placement = current.task.placement
        before.task.forceUpdate = current.task.forceUpdate
        func fields(_ old: ServiceSpec, _ new: ServiceSpec) -> [String] {
            SpecDifference.between(old, new) { $0.description }.filter { $0.effect != .none }.map(
                \.field
            )
        }
        let changed = fields(current, spec.withoutMarker)
        let kept = fields(before, current).filter { !changed.contains($0) }
        var rotated = current
        rotated.task.container.secrets = spec.task.container.secrets
        rotated.task.container.configs = spec.task.container.configs
        let isRotation = rotated.isSameRelease(as: spec.withoutMarker)
        guard !kept.isEmpty, !spec.withoutMarker.isSameRelease(as: current),
            isRotation || !changed.contains("image"),
            isHeld || verdict == .failing
        else { return nil }
        return Hazard(

            .release,
            "The update of \(service.name) is unfinished, and this change gives its new \(Amount.list(kept, limit: 3)) to \(Amount.count(old.count, "working task")).",
            unless: isRotation ? remedy : nil
        )
    }

    private var remedy: LocalizedText {
        let name = service.name
        if verdict == .failing { return service.remedyForFailure(in: store, now: effect.now) }
        return service.spec.canary == nil
            ? "Finish the update or roll it back first."
            : "First run skep rollout promote \(name) --full, or skep rollout abort \(name)."
    }

    private var canaryRisk: LocalizedText? {
        guard let canary = ServiceCanary(service, in: store), !canary.state.isAtLastStep else {
            return nil
        }
        var scaled = service.spec.withoutMarker
        scaled.mode = spec.withoutMarker.mode
        guard scaled.isSameSpec(as: spec.withoutMarker), let replicas = spec.mode.replicas else {
            return
                "\(service.name) is in a canary release, and this change would give that release to more tasks."
        }
        // Swarm chooses the tasks to remove by their nodes, so it may remove only old ones.
        let kept = min(old.count, Int(clamping: replicas) - canary.updated)
        guard kept <= (spec.update ?? .standard).parallelism else { return nil }
        return
            "\(service.name) is in a canary release, and this change can leave no task of the old release."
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
    fileprivate func workingOutdatedTasks(of service: Service) -> [SwarmTask] {
        var dirtiness = TaskDirtiness(service: service, rules: rules)
        return tasks(of: service.id).filter { task in
            task.isServing && dirtiness.isDirty(task, on: task.nodeID.flatMap { node($0) })
        }
    }
}
