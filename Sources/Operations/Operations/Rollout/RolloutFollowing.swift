package import Basics
package import ClusterSession
package import SwarmModel

/// A rollout that a front end follows until it has an outcome.
package protocol RolloutFollowing: Sendable {
    /// The watch of the services that are being waited for now.
    var watch: RolloutWatch { get set }
    /// The services to report in the result.
    var services: [ServiceWatch] { get }
    var outcome: RolloutWatch.Outcome? { get }
    /// Why the rollout as a whole was stopped, if it was.
    var failure: String? { get }
    /// A one-line progress summary.
    var line: String { get }
    /// Whether the latest commands carry specs from a stack file.
    var sendsStackSpecs: Bool { get }

    /// Returns the commands to send now. Call this before each ``look(at:)``.
    mutating func supervise(_ snapshot: ClusterSnapshot) -> [ClusterCommand]
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment)
    /// Returns the changes since the previous snapshot.
    mutating func look(at snapshot: ClusterSnapshot) -> [RolloutEvent]
    /// Reports a failure that the cluster does not show, such as lost requests.
    mutating func fail(_ reason: String)
}

extension RolloutWatch: RolloutFollowing {
    package var watch: RolloutWatch {
        get { self }
        set { self = newValue }
    }

    package var failure: String? { nil }
    package var sendsStackSpecs: Bool { false }

    /// Aborts the canaries.
    ///
    /// Other updates continue.
    package mutating func fail(_ reason: String) {
        for canary in canaries.canaries { canaries.abort(canary, because: reason) }
    }
}
