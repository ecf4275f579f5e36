package import Basics
package import SwarmModel

/// A network that was looked up by name.
package struct FoundNetwork: Hashable, Sendable {
    /// `nil` for a network that is local to an engine.
    package var id: NetworkID?
    /// `swarm` or `local`.
    package var scope: String

    package init(id: NetworkID?, scope: String = "swarm") {
        self.id = id
        self.scope = scope
    }
}

extension ClusterSession {
    /// By default, the snapshot lists every network.
    package func network(called name: String) async throws(EngineError) -> FoundNetwork? { nil }

    package func holds(_ data: [UInt8], in secret: Secret) async -> Bool? { nil }
}
