package import ClusterSession
package import Basics
package import Operations
package import SwarmModel

/// A request to the engines of individual nodes, for data that managers do not provide.
///
/// A call runs until it completes or is canceled.
package enum NodeCall: Hashable, Sendable {
    /// Tests the connections to the nodes' engines.
    ///
    /// Each node gets a separate response.
    case access([NodeID])
    /// Attaches the terminal to the detached shell with the given number.
    case shell(Int)
    /// Loads the exit details of a task's container.
    case postMortem(TaskID)
    /// Forwards a local port to a task's container.
    case forward(PortForward)
    /// Forwards a local port to a simulated cluster's published port.
    ///
    /// The reply is the same as for `forward`.
    case open(UInt32)
    /// Streams the resource usage of containers and nodes.
    case usage(UsageCall)
    /// Lists disk usage, pulls an image or prunes unused data.
    case storage(StorageCall)
    /// Sends HTTP requests, and streams their results.
    case probe(ProbeCall)
    /// Checks the overlay networks.
    case network(NetworkCall)
    /// Asks each manager for its state, which works without a quorum.
    case managers
    /// Lists the volumes and standalone containers of each node.
    case inventory([NodeID])
    /// Measures the free space and the container logs.
    case disks(DiskCall)
}

/// A complete or partial response to a ``NodeCall``.
package enum NodeReply: Sendable {
    case access(NodeID, Result<ReachedNode, UnreachedNode>)
    /// The logins and commands of this run, after the results of a test.
    case activity([NodeActivity])
    /// All detached shells, and the shell that has just exited, if any.
    case shells([DetachedExec], ended: DetachedExec?)
    case postMortem(PostMortem)
    case forward(Result<ForwardedPort, EngineError>)
    case usage(UsageReply)
    case storage(StorageReply)
    case probe(Result<ProbeLog, EngineError>)
    case network(Result<NetworkReport, EngineError>)
    case managers(RecoveryPlan)
    /// The objects of a node, or `nil` if its engine is unreachable.
    case inventory(NodeID, NodeInventory?)
    case disk(NodeID, NodeDisk)
}

/// Identifies a ``NodeCall`` so that its responses can be matched to it.
package struct NodeCallID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}
