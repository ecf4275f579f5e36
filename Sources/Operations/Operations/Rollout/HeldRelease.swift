import Basics
import Localization
import SwarmModel
import SwarmStore

/// Why a release that only some tasks have must not reach the others.
///
/// Any update of a service restarts Swarm's updater, which replaces a batch of old tasks at once.
///
/// - Source: swarmkit `manager/controlapi/service.go`, `UpdateService`, which clears the update
///   status, and `manager/orchestrator/update/updater.go`, `Run`.
enum HeldRelease {
    case failed, canary, paused

    /// Returns `nil` if the service has no old task to lose, or Swarm is meant to replace them all.
    init?(of service: Service, in store: Store, now: Moment) {
        guard let state = service.updateStatus?.state, state.isActive || state.isPaused,
            !Workload(of: service, in: store, now: now).exits, store.hasOutdatedTasks(service)
        else { return nil }
        if let canary = service.spec.canary, !canary.isAtLastStep {
            self = .canary
        } else if Self.isFailing(service, in: store, now: now) {
            self = .failed
        } else if service.spec.isPausedByOperator {
            self = .paused
        } else {
            return nil
        }
    }

    private static func isFailing(_ service: Service, in store: Store, now: Moment) -> Bool {
        if service.updateStatus?.state.isPaused == true {
            return UpdatePause.isStillFailing(service, in: store, now: now)
        }
        // Swarm neither pauses nor continues an update while its new task cannot start.
        let isStuck = store.tasks(of: service.id).contains { task in
            let isUnschedulable = task.state == .pending && task.errorText != nil
            return task.isDesired && (isUnschedulable || task.isStalled(at: now))
                && task.spec.value.runsSameContainers(as: service.spec.task)
        }
        return isStuck
            || ReleaseHistory(of: service, in: store, now: now).currentHealth.isFailing
    }

    /// Whether a spec changes other settings, and would spread the release as a side effect.
    ///
    /// A resume, a pause and a promotion change none of the user's settings.
    static func isSpread(by spec: ServiceSpec, replacing service: Service) -> Bool {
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

    func refusal(for name: String) -> Refusal {
        let override = RiskAcceptance(.release, name: name)
        return switch self {
        case .failed:
            Refusal(
                "The update of \(name) is failing, and this change would replace another working task with the failing release.",
                remedy: "First deploy a fix, or roll back with skep rollout undo \(name).",
                override: override
            )
        case .canary:
            Refusal(
                "\(name) is in a canary release, and this change would give that release to more tasks.",
                remedy:
                    "First run skep rollout promote \(name) --full, or skep rollout abort \(name).",
                override: override
            )
        case .paused:
            Refusal(
                "The update of \(name) is paused, and this change would give its release to more tasks.",
                remedy: "First run skep rollout resume \(name), or skep rollout undo \(name).",
                override: override
            )
        }
    }
}
