import Basics
package import Cells
package import ClusterSession

/// The picture of a dialog, whose forecast a replay could not compute again.
package struct RecordedDialog: Hashable, Codable, Sendable {
    private struct Run: Hashable, Codable, Sendable {
        var text: String
        let role: String
    }

    private let rows: [[Run]]

    package init(_ grid: Grid) {
        rows = (0..<grid.rows).map { row in
            var runs: [(text: String, role: StyleRole)] = []
            for cell in grid.row(row) {
                guard let character = cell.character else { continue }
                if runs.last?.role != cell.role { runs.append(("", cell.role)) }
                runs[runs.count - 1].text.append(character)
            }
            return runs.map { Run(text: $0.text, role: $0.role.name) }
        }
    }

    /// Draws the dialog in the middle of a screen.
    package func draw(on grid: inout Grid) {
        let width = SafeText(sanitizing: (rows.first ?? []).map(\.text).joined()).width
        let area = grid.bounds.centered(rows: rows.count, columns: width)
        for (row, runs) in zip(area.rowRange, rows) {
            var column = area.column
            for run in runs {
                column = grid.write(
                    SafeText(sanitizing: run.text),
                    row: row,
                    column: column,
                    role: StyleRole(name: run.role) ?? .text,
                    in: area
                )
            }
        }
    }
}

/// A presentation with one more field, which earlier releases ignore.
package struct RecordedPresentation: Hashable, Codable, Sendable {
    private enum CodingKeys: CodingKey {
        case dialog
    }

    let presentation: Presentation
    let dialog: RecordedDialog?

    package init(_ presentation: Presentation, dialog: Grid?) {
        self.presentation = presentation
        self.dialog = dialog.map { RecordedDialog($0) }
    }

    package init(from decoder: any Decoder) throws {
        presentation = try Presentation(from: decoder)
        dialog = try decoder.container(keyedBy: CodingKeys.self).decodeIfPresent(
            RecordedDialog.self,
            forKey: .dialog
        )
    }

    package func encode(to encoder: any Encoder) throws {
        try presentation.encode(to: encoder)
        var fields = encoder.container(keyedBy: CodingKeys.self)
        try fields.encodeIfPresent(dialog, forKey: .dialog)
    }
}
