/// A screen-sized grid of cells.
///
/// Drawing operations clip to the grid and never fail. A wide glyph also occupies the next cell,
/// and overwriting either half blanks the other.
package struct Grid: Equatable, Sendable {
    package let size: Size
    /// A frame shares its unmodified rows with the previous frame, which avoids copying and
    /// comparing them.
    var lines: [[Cell]]
    /// The position of the text cursor; `nil` hides the cursor.
    package var cursor: Position?

    package init(size: Size) {
        self.size = size
        lines = Array(repeating: Array(repeating: .blank, count: size.columns), count: size.rows)
    }

    package init(columns: Int, rows: Int) {
        self.init(size: Size(columns: columns, rows: rows))
    }

    package var columns: Int { size.columns }
    package var rows: Int { size.rows }
    /// The rectangle that covers the whole grid.
    package var bounds: Rect { Rect(size) }

    /// The cell at a position, or a blank cell if the position is outside the grid.
    package subscript(row: Int, column: Int) -> Cell {
        bounds.contains(row: row, column: column) ? lines[row][column] : .blank
    }

    /// Returns the cells of a row from left to right, or no cells if the row is outside the grid.
    package func row(_ row: Int) -> ArraySlice<Cell> {
        guard (0..<rows).contains(row) else { return [] }
        return lines[row][...]
    }

    /// Returns whether a row is identical in both grids, which must have the same size.
    package func rowEquals(_ row: Int, in other: Grid) -> Bool {
        lines[row] == other.lines[row]
    }
}

extension Grid {
    /// Fills a rectangle with one glyph in one style role.
    package mutating func fill(_ rect: Rect, role: StyleRole = .text, glyph: Character = " ") {
        let part = rect.intersection(bounds)
        let isNarrow = DisplayWidth.of(glyph) == 1
        let cell = Cell(isNarrow ? Glyph(glyph) : .space, role: role)
        for row in part.rowRange {
            splitGlyph(row: row, column: part.column)
            splitGlyph(row: row, column: part.endColumn)
            lines[row].withUnsafeMutableBufferPointer { cells in
                for column in part.columnRange { cells[column] = cell }
            }
        }
    }

    /// Changes the style role of a rectangle and adds attributes, keeping the glyphs.
    ///
    /// Setting a role removes any colors from program output. With `nil`, only the attributes are
    /// added.
    package mutating func restyle(
        _ rect: Rect,
        role: StyleRole?,
        attributes: CellAttributes = []
    ) {
        let part = rect.intersection(bounds)
        for row in part.rowRange {
            for column in part.columnRange {
                var cell = lines[row][column]
                if let role { cell = Cell(cell.glyph, role: role, attributes: cell.attributes) }
                cell.attributes.formUnion(attributes)
                lines[row][column] = cell
            }
        }
    }

    /// Returns a copy of the cells in a rectangle, clipped to the grid.
    package func part(_ rect: Rect) -> Grid {
        let part = rect.intersection(bounds)
        var copy = Grid(size: part.size)
        for row in 0..<part.rows where part.columns > 0 {
            let line = lines[part.row + row]
            copy.lines[row] = part.columns == columns ? line : Array(line[part.columnRange])
        }
        return copy
    }

    /// Copies another grid into this grid, with its top left corner at `row`, `column`.
    ///
    /// Only cells inside `clip` change. The default is the whole grid.
    package mutating func draw(_ other: Grid, row: Int, column: Int, in clip: Rect? = nil) {
        let area = Rect(row: row, column: column, rows: other.rows, columns: other.columns)
        let part = area.intersection(clip ?? bounds).intersection(bounds)
        for target in part.rowRange where part.columns > 0 {
            if part.columns == columns, other.columns == columns {
                lines[target] = other.lines[target - row]
                continue
            }
            splitGlyph(row: target, column: part.column)
            splitGlyph(row: target, column: part.endColumn)
            let start = part.column - column
            lines[target].replaceSubrange(
                part.columnRange,
                with: other.lines[target - row][start..<start + part.columns]
            )
            blankHalves(row: target, columns: part.columnRange)
        }
    }

    /// Blanks a wide glyph that straddles the left edge of `column`.
    mutating func splitGlyph(row: Int, column: Int) {
        guard column > 0, column < columns else { return }
        guard lines[row][column].isContinuation else { return }
        lines[row][column].glyph = .space
        lines[row][column - 1].glyph = .space
    }

    /// Blanks half of a wide glyph if the other half was outside the copied rectangle.
    private mutating func blankHalves(row: Int, columns part: Range<Int>) {
        guard let first = part.first, let last = part.last else { return }
        if lines[row][first].isContinuation { lines[row][first].glyph = .space }
        if last + 1 == columns || !lines[row][last + 1].isContinuation,
            let character = lines[row][last].character, DisplayWidth.of(character) == 2
        {
            lines[row][last].glyph = .space
        }
    }
}
