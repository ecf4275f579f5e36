import Basics
package import SwarmModel

/// The reason that the restart policy does not replace a task that has ended.
///
/// - Source: RST-10 to RST-14.
package enum NoRestartReason: Hashable, Sendable {
    /// The task completed successfully and needs no restart.
    case complete
    /// The maximum number of restart attempts was reached.
    case attemptsUsed(UInt64)
    /// The restart condition is `none`.
    case never

    /// Returns `nil` if the task is still active, will be restarted, or was shut down on purpose.
    package init?(_ task: SwarmTask) {
        guard task.isDead, task.desiredState == .shutdown else { return nil }
        let policy = task.spec.value.restart ?? RestartPolicy()
        switch policy.condition {
        case .none where task.state == .complete, .onFailure where task.state == .complete:
            self = .complete
        case .none: self = .never
        case .onFailure, .any:
            guard policy.maxAttempts > 0 else { return nil }
            self = .attemptsUsed(policy.maxAttempts)
        }
    }
}
