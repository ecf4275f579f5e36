package import Basics
package import SwarmModel

/// Identifies a client's request, so that the response can be matched to it.
package typealias RequestID = UInt64

/// An input to a `World`.
///
/// The journal is a sequence of inputs.
package enum Input: Codable, Sendable {
    /// A client's request to a node's engine.
    ///
    /// `via` is `nil` if any manager can handle it.
    case request(RequestID, ClusterCommand, via: NodeID? = nil)
    /// Advances time, which runs all deadlines up to the given moment.
    case timePassed
}

/// An action that a `World` requests from its host.
package enum Effect: Sendable {
    /// Sends a response to the client.
    ///
    /// It can be delayed, for example while there is no leader.
    case answer(RequestID, Result<CommandOutcome, EngineError>)
}
