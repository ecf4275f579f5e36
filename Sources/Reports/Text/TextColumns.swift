import Basics
import Cells
package import Localization

/// A text table whose columns are as wide as their widest cell.
package struct TextColumns {
    private static let gap = 2
    private static let widest = 44

    /// The right-aligned columns, used for numbers.
    package var trailing: Set<Int> = []
    private var rows: [[Span]] = []

    package init(_ titles: [LocalizedText], trailing: Set<Int> = []) {
        self.trailing = trailing
        rows = [titles.map { Span($0, .dim) }]
    }

    package var isEmpty: Bool { rows.count <= 1 }

    package mutating func add(_ cells: [Span]) { rows.append(cells) }

    package var lines: [Line] {
        let count = rows.map(\.count).max() ?? 0
        let widths = (0..<count).map { column in
            // The last cell of a row has no width limit.
            rows.reduce(0) { width, row in
                guard column < row.count - 1 else { return width }
                return max(width, min(Self.widest, row[column].text.width))
            }
        }
        return rows.map { row in
            var line: Line = [Span("  ".safe)]
            for (column, cell) in row.enumerated() {
                var cell = cell
                if column < row.count - 1 {
                    cell.text = cell.text.padded(
                        toWidth: widths[column],
                        alignment: trailing.contains(column) ? .trailing : .leading
                    )
                    cell.text = cell.text + String(repeating: " ", count: Self.gap).safe
                }
                line += cell
            }
            return line
        }
    }
}
