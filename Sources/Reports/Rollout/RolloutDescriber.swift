package import Basics
import Localization
package import Operations
package import SwarmModel

/// Describes rollouts for the subcommands with the same text as `skep status`.
package struct RolloutDescriber: RolloutDescribing {
    package init() {}

    package func cause(ofFailedUpdate diagnosis: ServiceDiagnosis) -> String {
        diagnosis.updateCause
    }

    package func obstacle(of diagnosis: ServiceDiagnosis) -> String? {
        if diagnosis.update == .pausedByOperator { return "the update is paused" }
        if let stall = diagnosis.stallText { return stall }
        let reasons = diagnosis.reasons.filter { !$0.isProgress && $0 != .notRestarted(.complete) }
        return reasons.isEmpty ? nil : diagnosis.text(of: reasons)
    }

    package func step(of diagnosis: ServiceDiagnosis, in canary: Canary?) -> String? {
        diagnosis.canaryText(of: canary)?.english
    }

    package func message(_ failure: ServiceDiagnosis.Failure, of diagnosis: ServiceDiagnosis)
        -> String
    {
        switch failure {
        case .stalled(let task): stallMessage(task, service: diagnosis.service.name)
        case .updatePaused: "\(diagnosis.statusWord): \(diagnosis.updateCause)"
        case .noEligibleNode: "\(diagnosis.taskWord): \(diagnosis.reasonText)"
        case .exited(let task): "\(task.location) has ended: \(diagnosis.reasonText)"
        case .notRestarted(let task, let end):
            "\(task.location) has ended (\(task.error)), and \(end.text.english)"
        }
    }

    /// Includes the fix, because a stalled task is not among the failed tasks that a wait lists.
    private func stallMessage(_ task: TaskFailure, service: String) -> String {
        let advice = TaskErrorAdvice(task, service: service)
        let parts = [task.message, advice.cause?.english, advice.fix?.text.english].compactMap(
            \.self
        )
        return "a task is stalled: " + parts.joined(separator: "; ")
    }
}

extension ServiceWatch {
    package init(
        _ service: Service,
        after occasion: WaitPurpose,
        replicas: UInt64? = nil,
        now: Moment
    ) {
        self.init(
            service,
            after: occasion,
            replicas: replicas,
            now: now,
            describedBy: RolloutDescriber()
        )
    }
}
