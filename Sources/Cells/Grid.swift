/// A screenful of cells.
///
/// Every drawing operation clips to the grid, none can fail.
/// A wide glyph owns the cell behind it; whoever overwrites one half blanks the other.
package struct Grid: Equatable, Sendable {
    package let size: Size
    /// A frame shares with the last one the rows that were not written to, which spares copying and
    /// comparing them.
    var lines: [[Cell]]
    /// Where the text cursor stands; `nil` hides it.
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
    /// The whole grid as a part.
    package var bounds: Rect { Rect(size) }

    /// The cell there; a blank one outside of the grid.
    package subscript(row: Int, column: Int) -> Cell {
        bounds.contains(row: row, column: column) ? lines[row][column] : .blank
    }

    /// The cells of a row, left to right; empty outside of the grid.
    package func row(_ row: Int) -> ArraySlice<Cell> {
        guard (0..<rows).contains(row) else { return [] }
        return lines[row][...]
    }

    /// Whether a row looks the same in both grids, which must have the same size.
    package func rowEquals(_ row: Int, in other: Grid) -> Bool {
        lines[row] == other.lines[row]
    }
}

extension Grid {
    /// Fills a part with one glyph in one slot.
    package mutating func fill(_ rect: Rect, slot: StyleRole = .text, glyph: Character = " ") {
        let part = rect.intersection(bounds)
        let isNarrow = DisplayWidth.of(glyph) == 1
        let cell = Cell(isNarrow ? Glyph(glyph) : .space, slot: slot)
        for row in part.rowRange {
            splitGlyph(row: row, column: part.column)
            splitGlyph(row: row, column: part.endColumn)
            lines[row].withUnsafeMutableBufferPointer { cells in
                for column in part.columnRange { cells[column] = cell }
            }
        }
    }

    /// Gives the cells of a part another slot, and adds attributes; the glyphs stay.
    ///
    /// With a slot, colours from program output go; with `nil` only the attributes are added.
    package mutating func restyle(
        _ rect: Rect,
        slot: StyleRole?,
        attributes: CellAttributes = []
    ) {
        let part = rect.intersection(bounds)
        for row in part.rowRange {
            for column in part.columnRange {
                var cell = lines[row][column]
                if let slot { cell = Cell(cell.glyph, slot: slot, attributes: cell.attributes) }
                cell.attributes.formUnion(attributes)
                lines[row][column] = cell
            }
        }
    }

    /// The cells of a part, as far as it lies inside.
    package func part(_ rect: Rect) -> Grid {
        let part = rect.intersection(bounds)
        var copy = Grid(size: part.size)
        for row in 0..<part.rows where part.columns > 0 {
            let line = lines[part.row + row]
            copy.lines[row] = part.columns == columns ? line : Array(line[part.columnRange])
        }
        return copy
    }

    /// Copies another grid into this one, its top left corner at `row`, `column`.
    ///
    /// Only cells inside `clip` change; without one, the whole grid may.
    package mutating func draw(_ other: Grid, row: Int, column: Int, in clip: Rect? = nil) {
        let place = Rect(row: row, column: column, rows: other.rows, columns: other.columns)
        let part = place.intersection(clip ?? bounds).intersection(bounds)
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

    /// Blanks the wide glyph that a border before `column` would cut in two.
    mutating func splitGlyph(row: Int, column: Int) {
        guard column > 0, column < columns else { return }
        guard lines[row][column].isContinuation else { return }
        lines[row][column].glyph = .space
        lines[row][column - 1].glyph = .space
    }

    /// Blanks halves of wide glyphs whose other half was left outside of a copied part.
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
