/// The differences between a grid and the previously displayed grid.
package struct GridDiff: Equatable, Sendable {
    /// Adjacent cells in one row that must be redrawn.
    package struct Run: Hashable, Sendable {
        package let row: Int
        package let columns: Range<Int>

        package init(row: Int, columns: Range<Int>) {
            self.row = row
            self.columns = columns
        }
    }

    /// The changed runs, ordered top to bottom and left to right.
    ///
    /// A run never starts or ends in the middle of a wide glyph of the new grid.
    package let runs: [Run]
    /// Whether the text cursor moved, appeared or disappeared.
    package let cursorMoved: Bool

    package var isEmpty: Bool { runs.isEmpty && !cursorMoved }

    /// Compares two grids.
    ///
    /// If the old grid is missing or has a different size, every cell counts as changed.
    package init(from old: Grid?, to new: Grid) {
        cursorMoved = old?.cursor != new.cursor
        guard let old, old.size == new.size else {
            runs =
                new.columns == 0
                ? [] : (0..<new.rows).map { Run(row: $0, columns: 0..<new.columns) }
            return
        }
        var runs: [Run] = []
        for row in 0..<new.rows where !new.rowEquals(row, in: old) {
            Self.addRuns(from: old.lines[row], to: new.lines[row], row: row, to: &runs)
        }
        self.runs = runs
    }

    private static func addRuns(
        from before: [Cell],
        to after: [Cell],
        row: Int,
        to runs: inout [Run]
    ) {
        var index = 0
        while index < after.count {
            guard before[index] != after[index] else {
                index += 1
                continue
            }
            var start = index
            while start > 0, after[start].isContinuation { start -= 1 }
            while index < after.count, before[index] != after[index] || after[index].isContinuation
            {
                index += 1
            }
            runs.append(Run(row: row, columns: start..<index))
        }
    }
}
