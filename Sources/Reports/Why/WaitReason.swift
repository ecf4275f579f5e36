import Basics
import Localization
import Operations
package import SwarmModel
package import SwarmStore

/// Explains why a task or update is waiting when Swarm reports no reason.
///
/// The behavior is Swarm's, and skep reproduces it. Only the explanations come from skep.
package enum WaitReason {
    /// Returns the reason why a task is waiting, or `nil` if it is not waiting or its error already
    /// gives the reason.
    package static func reason(_ task: SwarmTask, in store: Store) -> String? {
        ServiceDiagnosis.Reason(waiting: task, in: store)?.text.localized
    }

    static let passedOverText: LocalizedText =
        "Swarm no longer schedules this task because the service has changed; force an update"
}
