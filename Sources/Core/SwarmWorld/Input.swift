package import Basics
package import SwarmModel

/// Identifies a client's request, so that the response can be matched to it.
package typealias RequestID = UInt64

/// A client request or the passage of time, the only ways to change a simulated cluster
/// (``World``).
///
/// The journal saves these inputs so that they can be replayed.
package enum Input: Codable, Sendable {
    /// A client's request to a node's engine.
    ///
    /// `via` is `nil` if any manager can handle it.
    case request(RequestID, ClusterCommand, via: NodeID? = nil)
    /// Advances time, which runs all deadlines up to the given moment.
    case timePassed
}

/// An action that a simulated cluster (``World``) asks its caller to perform.
package enum Effect: Sendable {
    /// Sends a response to the client.
    ///
    /// It can be delayed, for example while there is no leader.
    case response(RequestID, Result<CommandOutcome, EngineError>)
}
