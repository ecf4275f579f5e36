package import Basics
package import Cells
import ClusterSession
package import Localization
package import Operations
package import SwarmModel
import SwarmStore

extension ClusterState {
    /// Diagnoses a service.
    ///
    /// Without `rollouts`, an update is not checked for a stall, which would examine every task.
    package func diagnosis(
        of service: Service,
        rollouts: RolloutTrackers? = nil,
        now: Moment? = nil
    ) -> ServiceDiagnosis {
        ServiceDiagnosis(
            of: service,
            in: store,
            restarts: restarts,
            rollout: rollouts?.tracker(of: service.id),
            now: known(upTo: now ?? snapshot.now)
        )
    }
}

extension ServiceDiagnosis {
    /// The status as a table row shows it, such as `updating 2/6` or `1 missing`.
    package var status: (word: String, role: StyleRole) {
        if let finding = operationFinding ?? runningOperation,
            finding.severity == .failure || [.ok, .off].contains(role)
        {
            return (finding.rowStatus, finding.severity.role)
        }
        if counts.isMissing, service.spec.marker?.kind == .maintenance {
            return (statusWord + " (maintenance)", role)
        }
        let progress = rollout.map { " \($0.count(.up))/\($0.count)" } ?? ""
        return (statusWord + progress, role)
    }

    /// The worst problem with the service's data or with an operation on it.
    package var operationFinding: Finding? {
        Finding.aboutOperations(on: service, in: store, now: now)
            .first { $0.severity > .note }
    }

    private var runningOperation: Finding? {
        guard service.spec.marker?.kind == .volume else { return nil }
        return Finding.aboutOperations(on: service, in: store, now: now).first {
            $0.kind == .marker
        }
    }

    package var hasProblem: Bool { health >= .degraded || operationFinding != nil }

    /// The status without the progress of the update.
    var statusWord: String {
        if stalledTask != nil { return "task stalled" }
        let kind = service.updateStatus?.state.isRollback == true ? "rollback" : "update"
        return switch update {
        case .updating: "updating"
        case .rollingBack: "rolling back"
        case .stalled: "\(kind) stalled"
        case .pausedByOperator: "PAUSED"
        case .canary: "canary"
        case .paused: "\(kind) paused"
        case .rolledBack where tasks == .running && counts.ended.complete + counts.lost == 0:
            "rolled back"
        case .rolledBack, nil: taskWord
        }
    }

    package var role: StyleRole {
        switch health {
        case .failing: .bad
        case .degraded: .warn
        case .converging where ![.updating, .canary, .rolledBack, nil].contains(update): .warn
        case _ where counts.desired == 0 && update != .updating && tasks != .complete: .off
        case .converging: .progress
        case .healthy: .ok
        }
    }

    /// The status of the tasks, regardless of any update.
    package var taskWord: String {
        let (ended, isDown) = (counts.ended, counts.present == 0)
        switch tasks {
        case .running: return counts.lost > 0 ? "running, \(counts.lost) lost" : "running"
        case .complete: return "complete"
        case .scaledToZero: return service.stoppedCount == nil ? "scaled to 0" : "stopped"
        case .surplus:
            return counts.desired == 0 ? "stopping" : "\(counts.present - counts.desired) too many"
        case .starting: return isDown ? "starting" : "\(counts.missing) starting"
        case .scalingUp: return "scaling up"
        case .missing:
            let stuck = passedOver
            return (isDown ? "down" : "\(counts.missing) missing")
                + (stuck > 0 ? ", \(stuck) stuck" : "")
        case .restarting:
            return restarting >= counts.desired ? "restarting" : "\(restarting) restarting"
        case .notRestarted:
            let isJob = service.spec.mode.isJob
            guard isJob ? store.counts(of: service.id).completed == 0 : isDown else {
                return "\(ended.failed) not restarted"
            }
            return ended.reason == .never ? "not restarted" : "no restarts left"
        case .exited: return isDown ? "exited" : "\(ended.complete) exited"
        case .noEligibleNode: return "no eligible node"
        case .notScheduled: return isNeverBegun ? "never scheduled" : "no tasks"
        case .jobRunning: return "job running"
        case .jobFailing: return "job failing"
        case .jobStarting, .jobBlocked:
            return ended.cutOff > 0 ? "job waiting, \(ended.cutOff) lost" : "job waiting"
        }
    }

    /// Why tasks are not running, or an empty string if all of them are.
    package var reasonText: String { text(of: reasons) }

    package func text(of reasons: [Reason]) -> String {
        var texts = reasons.map { explanation(of: $0).localized }
        let others = texts.isEmpty ? 0 : taskReasons.count - 1
        if others > 0 { texts[0] += " (and \(others) more)" }
        if reasons.contains(where: \.isAboutPlacement),
            let advice = PlacementAdvice(service, in: store)
        {
            if reasons.last == .noEligibleNode { texts.removeLast() }
            texts.append(advice.reason.localized)
        }
        return texts.joined(separator: "; ")
    }

    private func explanation(of reason: Reason) -> LocalizedText {
        if case .taskError(let error) = reason { advice(for: error).reason } else { reason.text }
    }

    /// The step of the service's canary and its true share, or `nil` if there is no canary.
    func canaryText(of canary: Canary?) -> LocalizedText? {
        guard let canary,
            let member = canary.members.first(where: { $0.service.id == service.id })
        else { return nil }
        return "canary \(canary.statusText(countsDown: false)); \(canary.shareText(of: member))"
    }

    /// Why the update is stalled and how to continue, or `nil` if it is not stalled.
    var stallText: String? {
        rollout.flatMap { RolloutProgress(tracker: $0, now: now).standstillText }
    }
}

extension ServiceDiagnosis.Reason {
    fileprivate var isAboutPlacement: Bool {
        if case .unschedulable = self { true } else { self == .noEligibleNode }
    }

    package var text: LocalizedText {
        switch self {
        case .unschedulable(let error), .taskError(let error): LocalizedText(named: error)
        case .exited(hasHealthCheck: false): "the last task exited with code 0"
        case .exited(hasHealthCheck: true):
            "the last task exited with code 0, possibly after a failed health check"
        case .inProgress(.preparing): "the node is pulling the image and preparing the container"
        case .inProgress(let state): "a task is being started (state: \(state.word))"
        case .stuck(let task): task.text
        case .healthCheck(nil):
            "the container is starting, or is not healthy yet if its image has a health check"
        case .healthCheck(.zero?): "waiting for the first successful health check"
        case .healthCheck(let period?):
            "waiting for the first successful health check (start period \(Age.text(period)))"
        case .portInUse(let port, let other):
            "port \(port.publishedPort)/\(port.transport.rawValue) is in use by \(other)"
        case .noAddress(let networks): "waiting for an IP address on \(Amount.list(networks))"
        case .passedOver: WaitReason.passedOverText
        case .jobTaskOnDownNode: JobFailures.cutOffText
        case .lostWithNode(let node):
            "\(node) is down, and the restart policy does not replace its task"
        case .jobFailing: "the job's tasks keep failing and being replaced"
        case .jobNotRetried: JobFailures.neverStartedText
        case .notRestarted(let end): end.text
        case .serverExited(let workload):
            workload.adding(
                to: "a task exited with code 0, and the restart policy does not replace it"
            )
        case .awaitsExit(let workload): workload.adding(to: "waiting for the task to exit")
        case .restartLoop(let policy?, _) where policy.neverAddsUp:
            "tasks exit soon after they start, and the restart limit is never reached because the restart window is no longer than the delay"
        case .restartLoop(_, isAfterUpdate: true):
            "tasks exit soon after they start, but Swarm does not count this as an update failure"
        case .restartLoop: "tasks exit soon after they start"
        case .noEligibleNode: "no ready and active node satisfies the constraints"
        case .noTasks: "Swarm has not created a task on any eligible node"
        }
    }
}

extension Workload {
    /// Adds the classification and how to correct it to a message that depends on it.
    package func adding(to message: LocalizedText) -> LocalizedText {
        guard let text, let override else { return message }
        return "\(message) (\(text); \(override))"
    }
}

/// The progress of a rollout, which a table compares to find out whether a row has changed.
package struct RolloutRowState: Hashable, Sendable {
    package let up: Int
    package let count: Int
    package let stallReason: RolloutTracker.StallReason?
}
