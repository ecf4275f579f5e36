/// How suitable a node is for a group of identical tasks, where lower is better.
///
/// - Source: RNK-1. Fewer than five failures count as zero, so that the ordering is total.
struct NodeRank: Comparable, Sendable {
    /// The primary sort key: recent failures (if at least five) in the high 32 bits, and the
    /// service's active tasks on the node in the low 32 bits.
    let major: UInt64
    /// The secondary sort key: all active tasks on the node in the high 32 bits, and
    /// ``NodeInfo/turn`` in the low 32 bits.
    let minor: UInt64
    let node: Int32

    init(failures: Int32, serviceTasks: Int32, info: NodeInfo, node: Int32) {
        let counted = failures >= RecentTaskFailures.limit ? failures : 0
        major = UInt64(UInt32(bitPattern: counted)) << 32 | UInt64(UInt32(bitPattern: serviceTasks))
        minor = UInt64(UInt32(bitPattern: info.activeTasks)) << 32 | UInt64(info.turn)
        self.node = node
    }

    /// Whether this node has fewer failures or tasks than `other`, ignoring which was used last
    /// (RNK-1).
    func isBetter(than other: NodeRank) -> Bool {
        (major, minor >> 32) < (other.major, other.minor >> 32)
    }

    /// Whether a node ranks better than another, or ranks the same and got a task less recently.
    ///
    /// No two nodes have the same turn, so the order does not depend on the heap.
    static func < (left: NodeRank, right: NodeRank) -> Bool {
        (left.major, left.minor) < (right.major, right.minor)
    }
}
