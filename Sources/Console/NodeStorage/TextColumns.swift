import Basics
import Cells

/// Rows of a page of text whose columns are as wide as their widest cell.
struct TextColumns {
    private static let gap = 2
    private static let widest = 44

    /// Columns with numbers, whose cells end below each other.
    var trailing: Set<Int> = []
    private var rows: [[Span]] = []

    init(_ titles: [LocalizedText], trailing: Set<Int> = []) {
        self.trailing = trailing
        rows = [titles.map { Span($0, .dim) }]
    }

    var isEmpty: Bool { rows.count <= 1 }

    mutating func add(_ cells: [Span]) { rows.append(cells) }

    var lines: [Line] {
        let count = rows.map(\.count).max() ?? 0
        let widths = (0..<count).map { column in
            // The last column may be as long as it likes.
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
