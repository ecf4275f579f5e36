import Basics
import Cells
import Reports

/// The columns that fit on the screen, and their positions.
struct ColumnLayout {
    struct Location {
        /// The column's index among all columns of the row.
        let index: Int
        let start: Int
        let width: Int
    }

    private(set) var locations: [(column: Column, location: Location)] = []
    /// Whether columns are scrolled out of view on that side.
    private(set) var hasLeft = false
    private(set) var hasRight = false

    static let gap = 2
    /// The minimum width of the name column when important columns need space.
    private static let leastName = 24
    /// Columns from this rank on give way to the full text of the others.
    static let optionalRank = 4
    private static let longestFlexible = 60

    /// Returns the width of a column's widest gauge and text.
    static func contentWidth(of index: Int, in rows: [[CellText]]) -> Int {
        let graph = rows.reduce(0) { max($0, $1[index].graph.width) }
        return rows.reduce(0) { max($0, $1[index].text.width) } + (graph > 0 ? graph + 1 : 0)
    }

    /// Sizes the columns to fit the visible cells.
    ///
    /// If they do not all fit, the least important columns are dropped, except those that the user
    /// chose.
    ///
    /// If `shift` is set, the table is scrolled horizontally, and that many columns after the first
    /// are skipped instead. Columns that still do not fit are dropped from the right, so the
    /// remaining ones are contiguous.
    init(
        columns: [Column],
        rows: [[CellText]],
        width: Int,
        keeping chosen: [ColumnID] = [],
        shift: Int? = nil
    ) {
        let ranks = columns.indices.map { index in
            if chosen.contains(columns[index].id) { return 0 }
            let isUsual = rows.allSatisfy { $0[index].text == columns[index].usualValue }
            return isUsual ? Self.optionalRank : columns[index].rank
        }
        func rank(_ index: Int) -> Int { ranks[index] }
        let contents = columns.indices.map { Self.contentWidth(of: $0, in: rows) }
        var widths = zip(columns, contents).map { column, content in
            // Reserve one cell after the title for the sort indicator.
            max(column.heading.width + 1, min(column.maximum, content))
        }
        var kept = Array(columns.indices)
        func total() -> Int {
            kept.reduce(0) { $0 + minimum($1) } + Self.gap * max(0, kept.count - 1)
        }
        func minimum(_ index: Int) -> Int {
            columns[index].isFlexible
                ? min(widths[index], columns[index].leastFlexibleWidth) : widths[index]
        }
        /// The width that the flexible columns need to show their text in full.
        func shortfall() -> Int {
            kept.filter { rank($0) < Self.optionalRank }
                .reduce(0) {
                    $0 + min(widths[$1], Self.longestFlexible)
                        - min(minimum($1), Self.longestFlexible)
                }
        }
        // Limit a long name to half the width, to leave room for the other columns.
        let nameRequest = widths.first ?? 0
        if !kept.isEmpty, total() > width {
            widths[0] = min(nameRequest, max(Self.leastName, width / 2))
        }
        if let shift {
            kept = [0] + (min(1 + shift, columns.count)..<columns.count)
            while total() > width, kept.count > 2 { kept.removeLast() }
            hasLeft = shift > 0
            hasRight = (kept.last ?? 0) < columns.count - 1
        }
        while shift == nil, total() > width, kept.count > 1,
            let victim = kept.dropFirst().max(by: { rank($0) <= rank($1) })
        {
            // Truncate a long name rather than drop an important column.
            let spare = widths[0] - Self.leastName
            if rank(victim) <= 1, spare > 0 {
                widths[0] -= min(spare, total() - width)
                continue
            }
            if rank(victim) == 0 { break }
            kept.removeAll { $0 == victim }
        }
        // Do not truncate an image or an error to keep an optional column.
        while shift == nil, total() + shortfall() + nameRequest - (widths.first ?? 0) > width,
            let victim = kept.dropFirst().max(by: { rank($0) <= rank($1) }),
            rank(victim) >= Self.optionalRank
        {
            kept.removeAll { $0 == victim }
        }
        if !kept.isEmpty { widths[0] += min(nameRequest - widths[0], max(0, width - total())) }
        let spare = width - total()
        let flexible = kept.filter { columns[$0].isFlexible }
        for index in flexible {
            let requested = widths[index] - minimum(index)
            widths[index] = minimum(index) + min(requested, max(0, spare / flexible.count))
        }
        // Give the remaining width to columns that would be truncated.
        let used = kept.reduce(Self.gap * max(0, kept.count - 1)) { $0 + widths[$1] }
        var room = max(0, width - used)
        for index in kept where contents[index] > widths[index] {
            let more = min(contents[index] - widths[index], room)
            widths[index] += more
            room -= more
        }
        var start = 0
        for index in kept {
            locations.append(
                (columns[index], Location(index: index, start: start, width: widths[index]))
            )
            start += widths[index] + Self.gap
        }
    }
}
