import Basics
import Cells
import Reports

/// A column with skep's own finding about each visible row.
///
/// It is not a property of the objects, so exports, filters and sort orders do not have it.
struct NoteColumn: Equatable, Sendable {
    private static let widths = 12...56
    /// A table this wide keeps all the earlier columns, unless a note is very long.
    private static let wideTable = 100
    private static let imageWidth = 20
    /// A shorter note would lose its meaning, so the image gives way to it.
    private static let readableWidth = 32
    /// The last rank before the optional columns.
    private static let gaugeRank = ColumnLayout.optionalRank - 1

    let title: SafeText
    /// The column that it follows.
    let predecessor: ColumnID
    let cells: [CellText]

    /// Adds the column, which takes its width from the columns after it.
    func insert(into columns: inout [Column], _ rows: inout [[CellText]], width: Int) {
        guard cells.contains(where: { !$0.text.isEmpty }),
            let last = columns.firstIndex(where: { $0.id == predecessor })
        else { return }
        let longest = cells.map(\.text.width).max() ?? 0
        var room = width
        for (index, column) in columns[...last].enumerated() {
            columns[index].rank = min(column.rank, Self.gaugeRank)
            // Gauges and totals stay only if the note leaves room for them.
            if column.id.isUsage || [.cpus, .memory].contains(column.id) {
                columns[index].rank = Self.gaugeRank
                continue
            }
            let texts = rows.map { $0[index].text }
            if width >= Self.wideTable, longest <= Self.widths.upperBound {
                columns[index].usualValue = nil
            }
            if texts.allSatisfy({ $0 == columns[index].usualValue }) { continue }
            let content = min(column.maximum, ColumnLayout.contentWidth(of: index, in: rows))
            room -= max(column.heading.width + 1, content) + ColumnLayout.gap
        }
        if predecessor == .status,
            let image = columns.firstIndex(where: { $0.id == .image })
        {
            // The release matters most when a service has a problem.
            let limit =
                width >= Self.wideTable ? Self.imageWidth : columns[image].leastFlexibleWidth
            let needed = min(rows.map { $0[image].text.width }.max() ?? 0, limit) + ColumnLayout.gap
            let note = min(longest, Self.readableWidth)
            if image > last, room - needed >= note {
                room -= needed
                columns[image].rank = columns[last].rank
            }
        }
        // The columns after a service's details need room too.
        let limit = predecessor == .status ? Self.widths.upperBound : width
        let maximum = min(max(room, Self.widths.lowerBound), limit)
        columns.insert(
            Column(
                .note,
                title,
                maximum: maximum,
                rank: min(columns[last].rank, Self.gaugeRank - 1)
            ),
            at: last + 1
        )
        for index in rows.indices { rows[index].insert(cells[index], at: last + 1) }
    }
}
