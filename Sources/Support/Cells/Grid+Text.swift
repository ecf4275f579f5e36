package import Basics

extension Grid {
    /// Writes text starting at `column`, which may be left of `clip` (or negative) for horizontal
    /// scrolling.
    ///
    /// Only cells inside `clip` change. The default is the whole grid.
    ///
    /// - Returns: The column after the end of the text, even if the text was clipped.
    @discardableResult
    package mutating func write(
        _ text: SafeText,
        row: Int,
        column: Int = 0,
        role: StyleRole = .text,
        attributes: CellAttributes = [],
        in clip: Rect? = nil
    ) -> Int {
        var stroke = Stroke(row: row, column: column, part: (clip ?? bounds).intersection(bounds))
        stroke.style = Cell(role: role, attributes: attributes)
        draw(text, with: &stroke)
        return stroke.column
    }

    /// Writes a line of program output, whose own colors override those of the style role `role`.
    ///
    /// - Returns: The column after the end of the text, even if the text was clipped.
    @discardableResult
    package mutating func write(
        _ line: StyledText,
        row: Int,
        column: Int = 0,
        role: StyleRole = .text,
        attributes: CellAttributes = [],
        in clip: Rect? = nil
    ) -> Int {
        var stroke = Stroke(row: row, column: column, part: (clip ?? bounds).intersection(bounds))
        for piece in line.pieces {
            stroke.style = Cell(
                role: role,
                attributes: attributes.union(piece.style.attributes),
                colors: piece.style
            )
            draw(piece.text, with: &stroke)
        }
        return stroke.column
    }
}

/// The position, style and clipping rectangle for drawing text.
private struct Stroke {
    let row: Int
    var column: Int
    let part: Rect
    var style = Cell.blank

    /// Returns the part of the next `width` columns that lies inside the clipping rectangle.
    func visible(_ width: Int) -> Range<Int> {
        guard part.rowRange.contains(row) else { return part.column..<part.column }
        return (column..<column + width).clamped(to: part.columnRange)
    }
}

extension Grid {
    private mutating func draw(_ text: SafeText, with stroke: inout Stroke) {
        TextWalk.walk(text.string[...]) { step in
            switch step {
            case .ascii(let bytes):
                draw(ascii: bytes, with: stroke)
                stroke.column += bytes.count
            case .alone(let scalar):
                draw(Glyph(scalar), width: DisplayWidth.of(step), with: &stroke)
            case .cluster(let character):
                draw(Glyph(character), width: DisplayWidth.of(step), with: &stroke)
            }
            return true
        }
    }

    private mutating func draw(ascii bytes: UnsafeBufferPointer<UInt8>, with stroke: Stroke) {
        let visible = stroke.visible(bytes.count)
        guard !visible.isEmpty else { return }
        splitGlyph(row: stroke.row, column: visible.lowerBound)
        splitGlyph(row: stroke.row, column: visible.upperBound)
        let first = visible.lowerBound - stroke.column
        let start = visible.lowerBound
        lines[stroke.row].withUnsafeMutableBufferPointer { cells in
            var cell = stroke.style
            for offset in 0..<visible.count {
                cell.glyph = Glyph(ascii: bytes[first + offset])
                cells[start + offset] = cell
            }
        }
    }

    /// Draws one glyph, or a blank if only half of a wide glyph fits.
    private mutating func draw(_ glyph: Glyph, width: Int, with stroke: inout Stroke) {
        defer { stroke.column += width }
        let visible = stroke.visible(width)
        guard !visible.isEmpty else { return }
        splitGlyph(row: stroke.row, column: visible.lowerBound)
        splitGlyph(row: stroke.row, column: visible.upperBound)
        var cell = stroke.style
        if visible.count == width { cell.glyph = glyph }
        lines[stroke.row][visible.lowerBound] = cell
        if visible.count == 2 {
            cell.glyph = .continuation
            lines[stroke.row][visible.lowerBound + 1] = cell
        }
    }
}

extension TerminalColorStyle {
    fileprivate var attributes: CellAttributes {
        var attributes: CellAttributes = []
        if isBold { attributes.insert(.bold) }
        if isDim { attributes.insert(.dim) }
        if isUnderlined { attributes.insert(.underline) }
        if isReversed { attributes.insert(.reverse) }
        return attributes
    }
}
