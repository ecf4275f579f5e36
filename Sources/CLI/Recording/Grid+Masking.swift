import Basics
import Cells
import Operations
import Reports

extension Grid {
    /// Masks each row, and keeps the cells before and after the masked part in place.
    var withoutCredentials: Grid {
        var grid = self
        var mask = CredentialMask()
        for index in 0..<rows {
            let cells = row(index).enumerated().filter { !$0.element.isContinuation }
            let shown = cells.map { $0.element.character ?? " " }
            let masked = Array(mask.text(CredentialMask.withoutInput(String(shown))))
            let start = zip(shown, masked).prefix(while: ==).count
            guard start < shown.count else { continue }
            let end = zip(shown[start...].reversed(), masked[start...].reversed()).prefix(while: ==)
                .count
            let endColumn = end == 0 ? columns : cells[shown.count - end].offset
            let column = cells[start].offset
            let part = Rect(row: index, column: column, rows: 1, columns: endColumn - column)
            let text = SafeText(sanitizing: String(masked[start...].dropLast(end)))
            grid.fill(part)
            grid.write(Line(text), row: index, column: column, in: part)
        }
        return grid
    }
}
