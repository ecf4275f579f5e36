import Cells
import Theming

/// Encodes the difference between two frames in as few bytes as possible, for xterm-compatible
/// terminals.
///
/// The writer tracks the terminal's cursor position and current style, and sends only changes.
struct FrameWriter {
    private var styles: CellStyles
    private let glyphs: GlyphPieces
    /// Whether erased cells take the current background color (terminfo: `bce`).
    private let erasesInColor: Bool
    private var output: [UInt8] = []
    /// The terminal's current style; `nil` if unknown.
    private var pen: ResolvedStyle?
    /// The position of the next character; `nil` if unknown, such as after the last column.
    private var position: Position?
    /// Whether the terminal's cursor is visible; `nil` if unknown.
    private var showsCursor: Bool? = false
    /// A cache of the last cell appearance and its resolved style.
    private var latest: (look: UInt64, style: ResolvedStyle)?

    init(styles: CellStyles, glyphs: GlyphPieces, erasesInColor: Bool) {
        self.styles = styles
        self.glyphs = glyphs
        self.erasesInColor = erasesInColor
    }

    mutating func use(_ styles: CellStyles) {
        self.styles = styles
        latest = nil
    }

    /// Marks the cursor position, style and cursor visibility as unknown after other code wrote to
    /// the terminal.
    mutating func forget() {
        pen = nil
        position = nil
        showsCursor = nil
    }

    /// Returns the sequence that resets the style for the next program, or no bytes if no style is
    /// active.
    mutating func putPenAway() -> [UInt8] {
        defer { forget() }
        return pen == nil || pen == ResolvedStyle() ? [] : Array("\u{1B}[m".utf8)
    }

    /// Returns the bytes that turn one frame into another of the same size; empty if they are
    /// equal.
    mutating func bytes(from old: Grid, to new: Grid) -> [UInt8] {
        output.removeAll(keepingCapacity: true)
        var old = old
        if let scroll = GridScroll(from: old, to: new) {
            old.scroll(scroll)
            send(scroll)
        }
        var runs = GridDiff(from: old, to: new).runs
        if runs.count <= Self.fewRuns {
            while let next = indexOfCheapest(runs, in: new) { draw(runs.remove(at: next), of: new) }
        } else {
            for run in runs { draw(run, of: new) }
        }
        placeCursor(new)
        return output
    }

    /// With at most this many changed runs of cells, the runs are reordered to reduce style
    /// changes.
    private static let fewRuns = 12

    private mutating func indexOfCheapest(_ runs: [GridDiff.Run], in grid: Grid) -> Int? {
        guard !runs.isEmpty else { return nil }
        return runs.firstIndex { run in
            style(of: grid[run.row, run.columns.lowerBound]) == pen
        } ?? 0
    }

    private mutating func placeCursor(_ grid: Grid) {
        let desired = grid.cursor.flatMap {
            grid.bounds.contains(row: $0.row, column: $0.column) ? $0 : nil
        }
        if let desired { move(to: desired) }
        let isDesired = desired != nil
        guard showsCursor != isDesired else { return }
        showsCursor = isDesired
        output += Array((isDesired ? "\u{1B}[?25h" : "\u{1B}[?25l").utf8)
    }

    // MARK: - Cells

    private mutating func draw(_ run: GridDiff.Run, of grid: Grid) {
        let row = grid.row(run.row)
        let start = row.startIndex
        var column = run.columns.lowerBound
        skip(to: Position(row: run.row, column: column), over: row)
        while column < run.columns.upperBound {
            let cell = row[start + column]
            if cell.glyph == .space {
                var end = column + 1
                while end < run.columns.upperBound, row[start + end] == cell { end += 1 }
                move(to: Position(row: run.row, column: column))
                drawBlanks(end - column, like: cell, before: end, run, grid.columns)
                column = end
                continue
            }
            let isWide = column + 1 < row.count && row[start + column + 1].isContinuation
            if !cell.isContinuation {
                move(to: Position(row: run.row, column: column))
                use(style(of: cell))
                put(cell.glyph, columns: isWide ? 2 : 1)
                advance(by: isWide ? 2 : 1, grid.columns)
                // Terminals disagree on the width of combined and joined characters.
                if cell.glyph.singleScalar == nil { position = nil }
            }
            column += 1
        }
    }

    private mutating func put(_ glyph: Glyph, columns: Int) {
        if let scalar = glyphs.plainScalar(of: glyph) { return output.append(utf8: scalar) }
        for piece in glyphs.pieces(of: glyph, columns: columns) {
            for scalar in piece.scalars { output.append(utf8: scalar) }
        }
    }

    /// Draws spaces that share a style.
    ///
    /// Most styles are invisible on spaces, and long runs are erased with one sequence.
    private mutating func drawBlanks(
        _ count: Int,
        like cell: Cell,
        before end: Int,
        _ run: GridDiff.Run,
        _ columns: Int
    ) {
        let style = style(of: cell)
        if pen.map({ !$0.blanksLikeThose(of: style) }) ?? true { use(style) }
        let canErase = style.isErasable && (erasesInColor || style.background == .standard)
        let toEnd = end == columns
        let digits = count < 10 ? 1 : count < 100 ? 2 : 3
        // Erasing does not move the cursor, so any following text costs an extra move.
        let cost = toEnd ? 3 : end == run.columns.upperBound ? 3 + digits : 2 * (3 + digits)
        guard canErase, count > cost else {
            output.append(contentsOf: repeatElement(0x20, count: count))
            return advance(by: count, columns)
        }
        sequence(toEnd ? "K" : "X", toEnd ? nil : count)
    }

    private mutating func style(of cell: Cell) -> ResolvedStyle {
        if let latest, latest.look == cell.lookBits { return latest.style }
        let style = styles.style(of: cell)
        latest = (cell.lookBits, style)
        return style
    }

    private mutating func use(_ style: ResolvedStyle) {
        PenChange.append(from: pen, to: style, onto: &output)
        pen = style
    }

    // MARK: - Cursor movement

    private mutating func advance(by count: Int, _ columns: Int) {
        guard let old = position else { return }
        let column = old.column + count
        position = column < columns ? Position(row: old.row, column: column) : nil
    }

    /// Moves the cursor, rewriting the characters in between if they are few and have the current
    /// style.
    private mutating func skip(to target: Position, over row: ArraySlice<Cell>) {
        if let position, position.row == target.row,
            (1...3).contains(target.column - position.column)
        {
            let between = row[row.startIndex + position.column..<row.startIndex + target.column]
            let symbols = between.compactMap { glyphs.plainScalar(of: $0.glyph) }
            if symbols.count == between.count, symbols.allSatisfy({ $0 < 0x7F }),
                between.allSatisfy({ style(of: $0) == pen })
            {
                for symbol in symbols { output.append(utf8: symbol) }
                return self.position = target
            }
        }
        move(to: target)
    }

    private mutating func move(to target: Position) {
        guard position != target else { return }
        defer { position = target }
        guard let old = position else { return goTo(target) }
        let rows = target.row - old.row
        let columns = target.column - old.column
        switch (rows, columns) {
        case (0...2, _) where target.column == 0:
            output.append(0x0D)
            output.append(contentsOf: repeatElement(0x0A, count: rows))
        case (0, 1...): sequence("C", columns == 1 ? nil : columns)
        case (0, -3...(-1)): output.append(contentsOf: repeatElement(0x08, count: -columns))
        case (0, _): sequence("G", target.column + 1)
        case (_, 0): sequence("d", target.row + 1)
        default: goTo(target)
        }
    }

    private mutating func goTo(_ target: Position) {
        if target.column == 0 { return sequence("H", target.row == 0 ? nil : target.row + 1) }
        output += [0x1B, UInt8(ascii: "[")]
        output.append(decimal: target.row + 1)
        output.append(UInt8(ascii: ";"))
        output.append(decimal: target.column + 1)
        output.append(UInt8(ascii: "H"))
    }

    private mutating func sequence(_ final: Unicode.Scalar, _ number: Int? = nil) {
        output += [0x1B, UInt8(ascii: "[")]
        if let number { output.append(decimal: number) }
        output.append(UInt8(ascii: final))
    }

    /// Scrolls a region by deleting or inserting lines at its top (DL, IL).
    ///
    /// SU and SD would be shorter, but tmux does not support SD before version 3.0.
    private mutating func send(_ scroll: GridScroll) {
        output += [0x1B, UInt8(ascii: "[")]
        output.append(decimal: scroll.rows.lowerBound + 1)
        output.append(UInt8(ascii: ";"))
        output.append(decimal: scroll.rows.upperBound)
        output.append(UInt8(ascii: "r"))
        goTo(Position(row: scroll.rows.lowerBound, column: 0))
        let count = abs(scroll.count)
        sequence(scroll.count > 0 ? "M" : "L", count == 1 ? nil : count)
        sequence("r")
        position = Position(row: 0, column: 0)
    }
}

extension [UInt8] {
    fileprivate mutating func append(utf8 scalar: UInt32) {
        if scalar < 0x80 { return append(UInt8(scalar)) }
        if let scalar = Unicode.Scalar(scalar) {
            append(contentsOf: UTF8.encode(scalar) ?? .init())
        }
    }
}
