package import Cells

/// Renders a grid for snapshot tests: the glyphs between bars, a separator, then one style role
/// letter per cell.
///
/// If the text cursor is visible, the last line is `-- cursor ROW,COLUMN --`.
package func render(_ grid: Grid) -> String {
    var lines: [String] = []
    for row in 0..<grid.rows {
        lines.append("|" + String(grid.row(row).compactMap(\.character)) + "|")
    }
    lines.append("-- slots --")
    for row in 0..<grid.rows {
        lines.append("|" + String(grid.row(row).map(\.role.letter)) + "|")
    }
    if let cursor = grid.cursor {
        lines.append("-- cursor \(cursor.row),\(cursor.column) --")
    }
    return lines.joined(separator: "\n")
}

extension StyleRole {
    /// The unique letter for this role in snapshot tests.
    package var letter: Character {
        Self.letters[Int(rawValue)]
    }

    private static let letters: [Character] = Array(".dHbFTkKACMmipoPwBOuarGLsSxXyYzZ12")
}
