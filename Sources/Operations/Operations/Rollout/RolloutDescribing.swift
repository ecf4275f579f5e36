package import Basics
package import SwarmModel

/// Supplies the text for the states of a ``ServiceWatch``.
///
/// The module that shows the states to the user implements it.
package protocol RolloutDescribing: Sendable {
    /// Why an update was paused or rolled back, such as the failed task's name and error.
    func cause(ofFailedUpdate diagnosis: ServiceDiagnosis) -> String
    /// Why a service has not converged yet, or `nil` if it is making normal progress.
    func obstacle(of diagnosis: ServiceDiagnosis) -> String?
    /// The step of the service's canary, or `nil` if it has none.
    func step(of diagnosis: ServiceDiagnosis, in canary: Canary?) -> String?
    /// Why a service cannot converge.
    func message(_ failure: ServiceDiagnosis.Failure, of diagnosis: ServiceDiagnosis) -> String
}

extension UpdateStatus {
    /// The task whose failure stopped the update.
    ///
    /// Swarm's message ends with its ID.
    package var culprit: TaskID? {
        message.split(separator: " ").last.flatMap { TaskID(String($0)) }
    }
}
