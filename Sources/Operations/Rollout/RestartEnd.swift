import Basics
package import SwarmModel

/// Why nothing comes any more where a task has ended: its restart policy has nothing left to ask for.
///
/// - Source: RST-10 to RST-14.
package enum RestartEnd: Hashable, Sendable {
    /// It ended well, and that was all.
    case complete
    /// It was replaced as often as the policy allows.
    case attemptsUsed(UInt64)
    /// The policy replaces nothing.
    case never

    /// `nil` for a task that lives, is replaced, or had to make room.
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
