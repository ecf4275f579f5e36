/// Rows that stand further up or down than before, so that a terminal can move them by itself.
package struct GridScroll: Equatable, Sendable {
    /// The rows that take part; all others stay.
    package let rows: Range<Int>
    /// By how many rows they go up; down if it is negative.
    package let count: Int

    /// Cells that must be spared at least: to scroll takes three control sequences.
    private static let leastGain = 40

    /// Finds rows that moved; `nil` where nothing did, or where drawing them anew is as cheap.
    package init?(from old: Grid, to new: Grid) {
        guard old.size == new.size else { return nil }
        let changed = (0..<new.rows).filter { !new.rowEquals($0, in: old) }
        guard let first = changed.first, let last = changed.last, changed.count >= 4 else {
            return nil
        }
        let span = first..<last + 1
        var best: (gain: Int, scroll: GridScroll)?
        // Rows from the middle: at the edges stand headings, and what has just come into sight.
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

    /// From how far below a row came; negative from above.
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

    /// The neighbours that moved along, and the same up to the edges of what changed: rows there may
    /// have moved and changed as well.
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

    /// How many cells less have to be drawn.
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
    /// What no picture has: a cell of which nobody knows what it shows.
    private static let unknown = Cell(Glyph(bits: .max))

    /// Moves rows as a terminal does; what stands in the rows that become free is not known.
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
