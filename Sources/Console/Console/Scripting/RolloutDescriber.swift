package import Basics
import Localization
package import Operations
package import SwarmModel

/// Describes rollouts for the subcommands with the same text as `skep status`.
struct RolloutDescriber: RolloutDescribing {
    func cause(ofFailedUpdate diagnosis: ServiceDiagnosis) -> String { diagnosis.updateCause }

    func obstacle(of diagnosis: ServiceDiagnosis) -> String? {
        if diagnosis.update == .pausedByOperator { return "the update is paused" }
        if let stall = diagnosis.stallText { return stall }
        let reasons = diagnosis.reasons.filter { !$0.isProgress && $0 != .notRestarted(.complete) }
        return reasons.isEmpty
            ? diagnosis.canaryText?.english : diagnosis.text(of: reasons).withoutKeys
    }

    func message(_ failure: ServiceDiagnosis.Failure, of diagnosis: ServiceDiagnosis) -> String {
        switch failure {
        case .updatePaused: "\(diagnosis.statusWord): \(diagnosis.updateCause)"
        case .noEligibleNode: "\(diagnosis.taskWord): \(diagnosis.reasonText)"
        case .notRestarted(let task, let end):
            "\(task.location) has ended (\(task.error)), and \(end.text.english)"
        }
    }
}

extension ServiceWatch {
    package init(_ service: Service, after occasion: Occasion, replicas: UInt64? = nil, now: Moment)
    {
        self.init(
            service,
            after: occasion,
            replicas: replicas,
            now: now,
            describedBy: RolloutDescriber()
        )
    }
}

extension StagedDeployment.Runner {
    /// - Parameters:
    ///   - author: The user and the machine.
    ///   - now: The real time, which tells this process from the user's other ones.
    package init(author: String, at now: WallTime) {
        self.init(
            owner: "\(author) \(now.nanoseconds)",
            author: author,
            describedBy: RolloutDescriber()
        )
    }
}
