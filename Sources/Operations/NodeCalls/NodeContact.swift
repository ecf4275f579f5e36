/// How far a connection to a node gets, and what its engine says about its swarm.
package enum NodeContact: Sendable {
    /// No connection gets a response.
    case silent(UnreachedNode)
    /// SSH responds, but does not let skep use Docker.
    case noLogin(FailedConnection)
    /// SSH responds, and Docker does not.
    case noEngine(FailedConnection)
    /// The fields of `Swarm` in the engine's `/info`.
    case engine(state: String, node: String, error: String, managers: [String])
}
