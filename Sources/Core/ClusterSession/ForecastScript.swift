package import Basics
package import SwarmModel
package import SwarmStore

/// An operation made of several commands, each of which depends on the results of the previous
/// ones.
///
/// A script only reads cluster state and responses, and returns commands. A forecast can therefore
/// run it on a copy of the cluster exactly as it would run on the cluster itself.
package protocol ForecastScript: Sendable {
    /// Returns the commands to send now.
    ///
    /// The list is empty while the script is waiting and after it has finished.
    mutating func next(_ store: Store, now: Moment) -> [ClusterCommand]

    /// Receives the response to a command.
    ///
    /// A script that must match responses to commands sends one command at a time.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment)

    /// Whether the script has finished and will send no more commands.
    var isFinished: Bool { get }

    /// The delay after which the script must be polled again even if the cluster has not changed,
    /// or `nil` for no polling.
    var pause: Duration? { get }

    /// The steps that the script could not complete and would prompt the user about.
    var obstacles: [Obstacle] { get }
}

extension ForecastScript {
    package var pause: Duration? { nil }
    package var obstacles: [Obstacle] { [] }
}
