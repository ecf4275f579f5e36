package import Basics
package import SwarmModel

/// What is asked of the images, volumes and disks of nodes.
package enum StorageCall: Hashable, Sendable {
    /// What is there, node by node.
    case list(StorageQuery)
    case pull(PullOrder)
    /// What a plan says is taken away; nothing else.
    case prune(PrunePlan)
}

/// What is to be told of which nodes.
package struct StorageQuery: Hashable, Sendable {
    package var nodes: [NodeID]
    /// Whether volumes are measured, too, for which an engine reads through all that is in them.
    package var measuresVolumes: Bool
    /// Whether a running container may be asked for the free space (`df`) where nothing else tells.
    package var runsCommands: Bool

    package init(nodes: [NodeID], measuresVolumes: Bool = true, runsCommands: Bool = true) {
        self.nodes = nodes
        self.measuresVolumes = measuresVolumes
        self.runsCommands = runsCommands
    }
}

/// An image that nodes are to have before anything needs it.
package struct PullOrder: Hashable, Sendable {
    /// So many nodes pull at the same time, unless somebody says otherwise.
    package static let standardParallelism = 4

    package var image: String
    package var nodes: [NodeID]
    /// The service that it is for: nodes that the scheduler refuses to it for good are passed over.
    package var service: ServiceID?
    package var parallelism: Int

    package init(
        image: String,
        nodes: [NodeID],
        service: ServiceID? = nil,
        parallelism: Int = standardParallelism
    ) {
        self.image = image
        self.nodes = nodes
        self.service = service
        self.parallelism = max(1, parallelism)
    }
}

/// How far one node is with an image.
package enum PullStep: Hashable, Sendable {
    /// Bytes that have come, of those that are known of.
    case pulling(done: Int64, total: Int64)
    /// Its engine cannot be reached, so that a task of the swarm has it pull; why.
    case byTask(String)
    case there(isNew: Bool)
    /// No task of the service may run there; why.
    case passedOver(String)
    case failed(String)

    package var isOver: Bool {
        switch self {
        case .pulling, .byTask: false
        case .there, .passedOver, .failed: true
        }
    }
}

/// What a prune has come to on one node.
package struct PruneOutcome: Hashable, Sendable {
    package var freed: Int64
    package var removed: Int
    /// What stayed all the same, with the engine's reasons.
    package var failures: [String]

    package init(freed: Int64 = 0, removed: Int = 0, failures: [String] = []) {
        self.freed = freed
        self.removed = removed
        self.failures = failures
    }
}

/// What came of it, or a piece of that.
package enum StorageReply: Sendable {
    case holdings(NodeID, Result<NodeHoldings, EngineError>)
    case pull(NodeID, PullStep)
    case pruned(NodeID, PruneOutcome)
    /// Nothing comes any more.
    case ended
}
