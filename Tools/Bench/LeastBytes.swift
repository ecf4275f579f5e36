import Cells

/// Returns a lower bound on the bytes needed to redraw a grid, as a baseline for real frames.
///
/// It counts a cursor move and the characters for each run of changed cells. Long runs of identical
/// blanks count as an erase. Color changes are not counted, so no program can reach this bound.
func leastBytes(from old: Grid, to new: Grid) -> Int {
    GridDiff(from: old, to: new).runs.reduce(0) { sum, run in
        let move = "\u{1B}[\(run.row + 1);\(run.columns.lowerBound + 1)H".utf8.count
        return sum + move + leastBytes(of: new.row(run.row), run.columns)
    }
}

private func leastBytes(of row: ArraySlice<Cell>, _ columns: Range<Int>) -> Int {
    var bytes = 0
    var column = columns.lowerBound
    while column < columns.upperBound {
        let cell = row[row.startIndex + column]
        var end = column + 1
        while end < columns.upperBound, row[row.startIndex + end] == cell { end += 1 }
        if cell.glyph == .space {
            let isLast = end == columns.upperBound
            let erase = "\u{1B}[\(end - column)X".utf8.count
            let move = isLast ? 0 : "\u{1B}[\(end - column)C".utf8.count
            bytes += min(end - column, erase + move)
        } else {
            // The second cell of a wide character is drawn with the first.
            bytes += (end - column) * (cell.character.map { String($0).utf8.count } ?? 0)
        }
        column = end
    }
    return bytes
}
