package import SwarmModel

/// The connection settings for a node from the user's configuration.
package struct NodeSettings: Hashable, Sendable {
    /// The wildcard name for all nodes without their own settings.
    package static let everyNode = "*"

    /// A host to connect to with the default transports, or a full engine address.
    package var address: String?
    package var user: String?
    /// The jump hosts, in the format of `ssh -J`.
    package var jump: String?
    /// The Docker context to connect with.
    package var context: String?

    package init(
        address: String? = nil,
        user: String? = nil,
        jump: String? = nil,
        context: String? = nil
    ) {
        self.address = address
        self.user = user
        self.jump = jump
        self.context = context
    }
}

/// How skep may connect to the nodes of one cluster.
package struct AccessSettings: Sendable {
    package let nodes: [String: NodeSettings]
    /// Whether skep connects only to the manager, and enters no container unless the user asks.
    package let isManagerOnly: Bool

    package init(nodes: [String: NodeSettings] = [:], isManagerOnly: Bool = false) {
        self.nodes = nodes
        self.isManagerOnly = isManagerOnly
    }
}

extension EngineError {
    package static let managerOnly = EngineError(
        status: 403,
        message: "skep does not connect to other nodes, because config.yml has manager-only: true"
    )
}

extension UnreachedNode {
    package static let managerOnly = UnreachedNode([
        FailedConnection(address: "", reason: EngineError.managerOnly.message)
    ])
}
