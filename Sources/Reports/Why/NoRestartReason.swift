import Basics
package import Localization
import Operations
import SwarmModel

extension NoRestartReason {
    package var text: LocalizedText {
        switch self {
        case .complete: "completed, and the restart policy does not require a restart"
        case .attemptsUsed(let count):
            "\(count) of \(count) restart attempts used; no new task starts until the service is updated"
        case .never:
            "the restart condition is none; no new task starts until the service is updated"
        }
    }
}

extension RestartPolicy {
    /// Whether the restart limit is never reached, because each attempt is older than the restart
    /// window when the next one starts (RST-15).
    package var neverAddsUp: Bool {
        guard maxAttempts > 0, let window, window > .zero else { return false }
        return window <= effectiveDelay
    }

    package static let neverAddsUpText: LocalizedText =
        "a limit that is never reached because the window is no longer than the delay"
}

extension JobFailures {
    static let refillsText: LocalizedText =
        "no restarts left; the job replaces this task when another of its tasks ends"
    static let cutOffText: LocalizedText =
        "Swarm does not replace job tasks on a node that is down; restore the node or update the job"
    static let neverStartedText: LocalizedText =
        "Swarm does not retry scheduling this job; force an update to run it"
}
