package import Basics
import ClusterSession
import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

/// An unfinished release that a change of other settings would give to a working task.
///
/// Any update of a service restarts Swarm's updater, which replaces a batch of old tasks at once.
///
/// - Source: swarmkit `manager/controlapi/service.go`, `UpdateService`, which clears the update
///   status, and `manager/orchestrator/update/updater.go`, `Run`.
struct HeldRelease {
    private let service: Service
    private let spec: ServiceSpec
    private let verdict: ReleaseVerdict
    private let oldTasks: Int
    private let store: Store
    private let now: Moment

    /// Returns `nil` if the spec replaces no working task as a side effect.
    init?(of service: Service, changedTo spec: ServiceSpec, in store: Store, now: Moment) {
        guard let state = service.updateStatus?.state, state.isActive || state.isPaused,
            Self.isSpread(by: spec, replacing: service)
        else { return nil }
        oldTasks = store.workingOutdatedTasks(of: service)
        guard oldTasks > 0 else { return nil }
        self.service = service
        self.spec = spec
        self.store = store
        self.now = now
        verdict = ReleaseVerdict(of: service, in: store, now: now)
    }

    /// Whether a spec changes other settings, and would spread the release as a side effect.
    ///
    /// A resume, a pause and a promotion change none of the user's settings.
    private static func isSpread(by spec: ServiceSpec, replacing service: Service) -> Bool {
        let current = service.spec.withoutMarker
        var desired = spec.withoutMarker
        // The same tag without its digest most likely resolves to the same image.
        if current.task.container.image.hasPrefix(desired.task.container.image + "@") {
            desired.task.container.image = current.task.container.image
        }
        // These are all deliberate responses to the release.
        let stopsService = desired.mode.replicas == 0
        let undoesRestart = desired.task.forceUpdate < current.task.forceUpdate
        let endsPause = service.spec.isPausedByOperator && !spec.isPausedByOperator
        if stopsService || undoesRestart || endsPause { return false }
        var retried = current
        retried.update = desired.update
        guard retried.isSameSpec(as: current), desired.isSameRelease(as: current) else {
            return false
        }
        return !spec.withoutMarker.isSameSpec(as: current)
    }

    var refusal: Refusal? {
        let name = service.name
        if verdict == .failing {
            return Refusal(
                .release,
                "The update of \(name) is failing, and this change would replace another working task with the failing release.",
                service: name,
                remedy: service.remedyForFailure(in: store, now: now)
            )
        }
        return canaryRisk.map {
            Refusal(
                .release,
                $0,
                service: name,
                remedy:
                    "First run skep rollout promote \(name) --full, or skep rollout abort \(name)."
            )
        }
    }

    /// A scale-down can make the room that the release waits for, so it needs no warning.
    var warning: LocalizedText? {
        let isScaledDown = (spec.mode.replicas ?? 0) < (service.spec.mode.replicas ?? 0)
        guard verdict == .waiting, !isScaledDown else { return nil }
        return
            "\(service.name): a new task is waiting for a node, and this change can stop another working task for one that must wait too."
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
        let kept = min(oldTasks, Int(clamping: replicas) - canary.updated)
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
        if Workload(of: self, in: store, now: now).exits, store.workingOutdatedTasks(of: self) == 0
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
    fileprivate func workingOutdatedTasks(of service: Service) -> Int {
        var dirtiness = TaskDirtiness(service: service, rules: rules)
        return tasks(of: service.id).count { task in
            task.isServing && dirtiness.isDirty(task, on: task.nodeID.flatMap { node($0) })
        }
    }
}
