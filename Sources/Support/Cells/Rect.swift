/// A width and a height in cells; never negative.
package struct Size: Hashable, Sendable {
    package let columns: Int
    package let rows: Int

    package init(columns: Int, rows: Int) {
        self.columns = max(0, columns)
        self.rows = max(0, rows)
    }
}

/// A zero-based position in a grid, measured from the top left.
package struct Position: Hashable, Sendable {
    package var row: Int
    package var column: Int

    package init(row: Int, column: Int) {
        self.row = row
        self.column = column
    }
}

/// A rectangle of cells, which may extend outside the grid because drawing clips.
package struct Rect: Hashable, Sendable {
    package let row: Int
    package let column: Int
    /// The height, which like the width is never negative.
    package let rows: Int
    package let columns: Int

    package init(row: Int, column: Int, rows: Int, columns: Int) {
        self.row = row
        self.column = column
        self.rows = max(0, rows)
        self.columns = max(0, columns)
    }

    package init(_ size: Size) {
        self.init(row: 0, column: 0, rows: size.rows, columns: size.columns)
    }

    package var size: Size { Size(columns: columns, rows: rows) }
    package var isEmpty: Bool { rows == 0 || columns == 0 }
    /// One past the last row.
    package var endRow: Int { row + rows }
    /// One past the last column.
    package var endColumn: Int { column + columns }
    package var rowRange: Range<Int> { row..<endRow }
    package var columnRange: Range<Int> { column..<endColumn }

    package func contains(row: Int, column: Int) -> Bool {
        rowRange.contains(row) && columnRange.contains(column)
    }

    /// Returns the overlap of two rectangles, which is empty if they are disjoint.
    package func intersection(_ other: Rect) -> Rect {
        let top = max(row, other.row)
        let left = max(column, other.column)
        return Rect(
            row: top,
            column: left,
            rows: min(endRow, other.endRow) - top,
            columns: min(endColumn, other.endColumn) - left
        )
    }
}

extension Rect {
    /// Returns the rectangle shrunk by `margin` cells on each side.
    package func inset(_ margin: Int = 1) -> Rect {
        inset(rows: margin, columns: margin)
    }

    /// Returns the rectangle shrunk by `rows` at the top and bottom and by `columns` at the left
    /// and right.
    package func inset(rows vertical: Int, columns horizontal: Int) -> Rect {
        let down = min(vertical, rows)
        let right = min(horizontal, columns)
        return Rect(
            row: row + down,
            column: column + right,
            rows: rows - 2 * vertical,
            columns: columns - 2 * horizontal
        )
    }

    /// Returns a range of rows, relative to the top of this rectangle and clipped to it.
    package func rows(_ range: Range<Int>) -> Rect {
        let kept = range.clamped(to: 0..<rows)
        return Rect(
            row: row + kept.lowerBound,
            column: column,
            rows: kept.count,
            columns: columns
        )
    }

    /// Returns a range of columns, relative to the left of this rectangle and clipped to it.
    package func columns(_ range: Range<Int>) -> Rect {
        let kept = range.clamped(to: 0..<columns)
        return Rect(row: row, column: column + kept.lowerBound, rows: rows, columns: kept.count)
    }

    package func splitTop(_ count: Int) -> (top: Rect, rest: Rect) {
        let cut = min(max(0, count), rows)
        return (rows(0..<cut), rows(cut..<rows))
    }

    package func splitBottom(_ count: Int) -> (rest: Rect, bottom: Rect) {
        let cut = rows - min(max(0, count), rows)
        return (rows(0..<cut), rows(cut..<rows))
    }

    package func splitLeft(_ count: Int) -> (left: Rect, rest: Rect) {
        let cut = min(max(0, count), columns)
        return (columns(0..<cut), columns(cut..<columns))
    }

    package func splitRight(_ count: Int) -> (rest: Rect, right: Rect) {
        let cut = columns - min(max(0, count), columns)
        return (columns(0..<cut), columns(cut..<columns))
    }

    /// Returns a centered rectangle of the given size, limited to the size of this rectangle.
    package func centered(rows desiredRows: Int, columns desiredColumns: Int) -> Rect {
        let height = min(max(0, desiredRows), rows)
        let width = min(max(0, desiredColumns), columns)
        return Rect(
            row: row + (rows - height) / 2,
            column: column + (columns - width) / 2,
            rows: height,
            columns: width
        )
    }
}
