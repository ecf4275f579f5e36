package import Basics
package import SwarmModel

/// A network that was looked up by name.
package struct FoundNetwork: Hashable, Sendable {
    /// The swarm network's ID, or `nil` for a network that is local to an engine.
    package var id: NetworkID?
    /// The network's scope: `swarm` or `local`.
    package var scope: String

    package init(id: NetworkID?, scope: String = "swarm") {
        self.id = id
        self.scope = scope
    }
}

extension ClusterSession {
    /// The default implementation returns `nil`, because most sessions list every network in their
    /// snapshots.
    package func network(called name: String) async throws(EngineError) -> FoundNetwork? { nil }

    package func holds(_ data: [UInt8], in secret: Secret) async -> Bool? { nil }

    package func isDenied(_ image: ImageReference, withLogin: Bool) async -> Bool { false }
}
