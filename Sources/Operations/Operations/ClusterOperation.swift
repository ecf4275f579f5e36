package import Basics
package import SwarmModel
package import SwarmStore

/// A change that takes several commands.
///
/// An operation derives its next step from the cluster's state and stores its intent in the
/// cluster. A lost response, a new leader or a restart of skep therefore does not affect the
/// result.
package protocol ClusterOperation: Sendable {
    var isOver: Bool { get }
    /// Why the cluster rejected the last command. The operation tries again.
    var lastError: String? { get }

    /// Returns the commands to send now. They do not depend on each other.
    mutating func step(_ store: Store, now: Moment) -> [ClusterCommand]
    /// Reports the result of a command.
    ///
    /// Call this once for each command that ``step(_:now:)`` returned.
    mutating func receive(_ result: Result<CommandOutcome, EngineError>, now: Moment)
}

extension Service {
    /// The command that replaces this version of the spec.
    package func updating(to spec: ServiceSpec) -> ClusterCommand {
        .updateService(id, version: meta.version, spec: spec)
    }
}

extension ClusterCommand {
    /// The service that the command updates or rolls back.
    package var service: ServiceID? {
        switch self {
        case .updateService(let id, _, _), .rollbackService(let id, _): id
        default: nil
        }
    }
}

extension Node {
    /// The command that changes this version of the spec.
    func updating(_ change: (inout NodeSpec) -> Void) -> ClusterCommand {
        var spec = spec
        change(&spec)
        return .updateNode(id, version: meta.version, spec: spec)
    }
}
