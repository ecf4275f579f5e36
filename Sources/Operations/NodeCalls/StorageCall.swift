package import Basics
package import SwarmModel

/// A request about the images, volumes and disks of nodes.
package enum StorageCall: Hashable, Sendable {
    /// Lists the disk usage of each node.
    case list(StorageQuery)
    case pull(ImagePullRequest)
    /// Removes exactly the items in the plan.
    case prune(PrunePlan)
}

/// The nodes and options of a disk usage request.
package struct StorageQuery: Hashable, Sendable {
    package var nodes: [NodeID]
    /// Whether to measure volumes, which makes the engine scan all of their contents.
    package var measuresVolumes: Bool
    /// Whether to run `df` in a running container if the free space is otherwise unknown.
    package var runsCommands: Bool

    package init(nodes: [NodeID], measuresVolumes: Bool = true, runsCommands: Bool = true) {
        self.nodes = nodes
        self.measuresVolumes = measuresVolumes
        self.runsCommands = runsCommands
    }
}

/// A request to pull an image on nodes before a task needs it.
package struct ImagePullRequest: Hashable, Sendable {
    /// The default number of nodes that pull at the same time.
    package static let standardParallelism = 4

    package var image: String
    package var nodes: [NodeID]
    /// The service that needs the image.
    ///
    /// Nodes that can never run the service are skipped.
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

/// The progress of an image pull on one node.
package enum PullStep: Hashable, Sendable {
    /// The number of downloaded bytes, and the total that is known so far.
    case pulling(done: Int64, total: Int64)
    /// skep cannot reach the node's engine, for the given reason, so a swarm task pulls the image
    /// instead.
    case byTask(String)
    case there(isNew: Bool)
    /// The service cannot run on the node for the given reason.
    case passedOver(String)
    case failed(String)
}

/// The result of a prune on one node.
package struct PruneOutcome: Hashable, Sendable {
    package var freed: Int64
    package var removed: Int
    /// The engine's errors for the items that could not be removed.
    package var failures: [String]

    package init(freed: Int64 = 0, removed: Int = 0, failures: [String] = []) {
        self.freed = freed
        self.removed = removed
        self.failures = failures
    }
}

/// A complete or partial response to a ``StorageCall``.
package enum StorageReply: Sendable {
    case diskUsage(NodeID, Result<NodeDiskUsage, EngineError>)
    case pull(NodeID, PullStep)
    case pruned(NodeID, PruneOutcome)
    /// No more responses will follow.
    case ended
}
