/// The number of active tasks of one service on each node.
///
/// Nodes without tasks use no memory.
///
/// This is an open-addressing hash table from node index to count, because ranking queries it for
/// every candidate. No result depends on its iteration order.
struct NodeCounts: Sendable {
    /// Each cell holds the node index plus one in its upper half and the count in its lower half.
    ///
    /// Zero means empty.
    private var cells: [UInt64] = []
    /// The number of nodes that have a task.
    private(set) var nodeCount = 0

    var isEmpty: Bool { nodeCount == 0 }

    subscript(node: Int32) -> Int32 {
        guard nodeCount > 0 else { return 0 }
        let mask = cells.count - 1
        var index = Self.home(of: node, mask: mask)
        while cells[index] != 0 {
            if Self.node(of: cells[index]) == node { return Self.count(of: cells[index]) }
            index = (index + 1) & mask
        }
        return 0
    }

    mutating func add(_ difference: Int32, to node: Int32) {
        if (nodeCount + 1) * 4 > cells.count * 3 { grow() }
        let mask = cells.count - 1
        var index = Self.home(of: node, mask: mask)
        while cells[index] != 0, Self.node(of: cells[index]) != node { index = (index + 1) & mask }
        let count = Self.count(of: cells[index]) + difference
        if cells[index] == 0 { nodeCount += 1 }
        if count == 0 {
            remove(at: index)
        } else {
            cells[index] = Self.cell(node, count)
        }
    }

    private mutating func grow() {
        let old = cells
        cells = Array(repeating: 0, count: max(4, old.count * 2))
        let mask = cells.count - 1
        for cell in old where cell != 0 {
            var index = Self.home(of: Self.node(of: cell), mask: mask)
            while cells[index] != 0 { index = (index + 1) & mask }
            cells[index] = cell
        }
    }

    /// Clears a cell and shifts later cells back to keep their probe sequences intact.
    private mutating func remove(at position: Int) {
        let mask = cells.count - 1
        var hole = position
        var index = (hole + 1) & mask
        cells[hole] = 0
        nodeCount -= 1
        while cells[index] != 0 {
            let home = Self.home(of: Self.node(of: cells[index]), mask: mask)
            if (index &- home) & mask >= (index &- hole) & mask {
                cells[hole] = cells[index]
                cells[index] = 0
                hole = index
            }
            index = (index + 1) & mask
        }
    }

    private static func home(of node: Int32, mask: Int) -> Int {
        Int(truncatingIfNeeded: (UInt64(UInt32(bitPattern: node)) &* 0x9E37_79B9_7F4A_7C15) >> 32)
            & mask
    }

    private static func cell(_ node: Int32, _ count: Int32) -> UInt64 {
        UInt64(UInt32(bitPattern: node &+ 1)) << 32 | UInt64(UInt32(bitPattern: count))
    }

    private static func node(of cell: UInt64) -> Int32 {
        Int32(bitPattern: UInt32(cell >> 32)) &- 1
    }

    private static func count(of cell: UInt64) -> Int32 {
        Int32(truncatingIfNeeded: cell)
    }
}
