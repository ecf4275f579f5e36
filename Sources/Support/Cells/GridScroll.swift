/// A block of rows that moved up or down, which the terminal can scroll without a redraw.
package struct GridScroll: Equatable, Sendable {
    /// The scroll region; rows outside it do not move.
    package let rows: Range<Int>
    /// The number of rows to scroll up; negative values scroll down.
    package let count: Int

    /// The minimum number of cells that a scroll must save, because it costs three control
    /// sequences.
    private static let leastGain = 40

    /// Detects rows that moved.
    ///
    /// Returns `nil` if no rows moved or if redrawing them is just as cheap.
    package init?(from old: Grid, to new: Grid) {
        guard old.size == new.size else { return nil }
        let changed = (0..<new.rows).filter { !new.rowEquals($0, in: old) }
        guard let first = changed.first, let last = changed.last, changed.count >= 4 else {
            return nil
        }
        let span = first..<last + 1
        var best: (gain: Int, scroll: GridScroll)?
        // Probe rows from the middle, because the edges hold headings and newly visible rows.
        for part in [2, 1, 3] {
            let probe = changed[changed.count * part / 4]
            guard let count = Self.count(of: probe, from: old, to: new, in: span) else { continue }
            for scroll in Self.candidates(around: probe, count, from: old, to: new, in: span) {
                let gain = scroll.gain(from: old, to: new)
                if gain >= Self.leastGain, gain > best?.gain ?? 0 { best = (gain, scroll) }
            }
            if best != nil { break }
        }
        guard let best else { return nil }
        self = best.scroll
    }

    private init(rows: Range<Int>, count: Int) {
        self.rows = rows
        self.count = count
    }

    /// Returns how many rows a row moved up; negative if it moved down.
    private static func count(
        of row: Int,
        from old: Grid,
        to new: Grid,
        in span: Range<Int>
    ) -> Int? {
        for distance in 1..<max(2, span.count) {
            for count in [distance, -distance]
            where span.contains(row + count) && new.row(row) == old.row(row + count) {
                return count
            }
        }
        return nil
    }

    /// Returns candidate scroll regions: the adjacent rows that moved together, and that block
    /// extended to the edges of the changed area.
    ///
    /// Rows near the edges may have both moved and changed.
    private static func candidates(
        around row: Int,
        _ count: Int,
        from old: Grid,
        to new: Grid,
        in span: Range<Int>
    ) -> [GridScroll] {
        let moved = { (row: Int) in
            span.contains(row) && span.contains(row + count) && new.row(row) == old.row(row + count)
        }
        var (top, end) = (row, row + 1)
        while moved(top - 1) { top -= 1 }
        while moved(end) { end += 1 }
        let tops = Set([min(top, top + count), span.lowerBound])
        let ends = Set([max(end, end + count), span.upperBound])
        return tops.sorted().flatMap { top in
            ends.sorted().map { GridScroll(rows: top..<$0, count: count) }
        }
    }

    /// Returns the number of cells that this scroll saves from being redrawn.
    private func gain(from old: Grid, to new: Grid) -> Int {
        rows.reduce(0) { sum, row in
            let source = row + count
            let after =
                rows.contains(source)
                ? Self.differences(new.row(row), old.row(source))
                : new.row(row).count { $0.glyph != .space }
            return sum + Self.differences(new.row(row), old.row(row)) - after
        }
    }

    private static func differences(_ one: ArraySlice<Cell>, _ other: ArraySlice<Cell>) -> Int {
        zip(one, other).count { $0 != $1 }
    }
}

extension Grid {
    /// A sentinel for unknown screen content, which never occurs in a rendered frame.
    private static let unknown = Cell(Glyph(bits: .max))

    /// Scrolls rows as a terminal does, and marks the vacated rows as unknown.
    package mutating func scroll(_ scroll: GridScroll) {
        let before = lines
        for row in scroll.rows {
            let source = row + scroll.count
            lines[row] =
                scroll.rows.contains(source)
                ? before[source] : Array(repeating: Self.unknown, count: columns)
        }
    }
}
