package import Basics
package import SwarmModel

/// Something that nodes' own engines are asked, since no manager tells it.
///
/// It goes on until it has ended, or nobody wants it any more.
package enum NodeCall: Hashable, Sendable {
    /// Whether nodes' engines can be reached, and by which ways; each is answered by itself.
    case reach([NodeID])
    /// The terminal for a shell that was left running, by its number.
    case shell(Int)
    /// How a task's container ended.
    case postMortem(TaskID)
    /// A port of a task's container, opened on this machine.
    case forward(PortForward)
    /// A published port of a simulated cluster, opened on this machine; answered as a forwarded one.
    case open(UInt32)
    /// What containers and nodes use, time after time.
    case usage(UsageCall)
    /// Images, volumes and disks.
    case storage(StorageCall)
}

/// What came of a ``NodeCall``, or a piece of it.
package enum NodeReply: Sendable {
    case reach(NodeID, Result<ReachedNode, UnreachedNode>)
    /// All shells that are left running now, and the one that has just ended by itself.
    case shells([LeftShell], ended: LeftShell?)
    case postMortem(PostMortem)
    case forward(Result<ForwardedPort, EngineError>)
    case usage(UsageReply)
    case storage(StorageReply)
}

/// Names one call that nodes are asked, so that its replies find it.
package struct NodeCallID: Hashable, Comparable, Sendable {
    package let number: Int
    package init(number: Int) { self.number = number }
    package static func < (left: Self, right: Self) -> Bool { left.number < right.number }
}
