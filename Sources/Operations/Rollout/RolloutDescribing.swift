package import Basics
package import ClusterSession
package import SwarmModel
package import SwarmStore

/// Supplies the text for the states of a ``ServiceWatch``.
///
/// The module that shows the states to the user implements it.
package protocol RolloutDescribing: Sendable {
    /// Swarm's update message, with the failed task's name and error.
    func updateMessage(of service: Service, in snapshot: ClusterSnapshot) -> String
    /// The estimated time left, and why the update is stalled if it is.
    func outlook(
        of service: Service,
        in snapshot: ClusterSnapshot
    ) -> (remaining: Duration?, stall: String?)
    /// Why a task that has no error is waiting.
    func waitReason(of task: SwarmTask, in store: Store) -> String?
    func explanation(of end: RestartEnd) -> String
}

extension UpdateStatus {
    /// The task whose failure stopped the update.
    ///
    /// Swarm's message ends with its ID.
    package var culprit: TaskID? {
        message.split(separator: " ").last.flatMap { TaskID(String($0)) }
    }
}
