package import Basics

extension Grid {
    /// Draws a border along the inner edge of `rect`, with a title in the top line.
    ///
    /// The border uses the style role `role`, or `borderFocus` when focused. The interior is not
    /// changed. A rectangle smaller than 2×2 cells gets no border.
    package mutating func box(
        _ rect: Rect,
        title: SafeText = SafeText(),
        role: StyleRole = .border,
        focused: Bool = false
    ) {
        guard rect.rows >= 2, rect.columns >= 2 else { return }
        let role = focused ? .borderFocus : role
        let inner = rect.columns - 2
        let (top, rest) = rect.splitTop(1)
        let (middle, bottom) = rest.splitBottom(1)
        for edge in [top, bottom] { fill(edge, role: role, glyph: "─") }
        fill(middle.splitLeft(1).left, role: role, glyph: "│")
        fill(middle.splitRight(1).right, role: role, glyph: "│")
        fill(top.splitLeft(1).left, role: role, glyph: "┌")
        fill(top.splitRight(1).right, role: role, glyph: "┐")
        fill(bottom.splitLeft(1).left, role: role, glyph: "└")
        fill(bottom.splitRight(1).right, role: role, glyph: "┘")
        guard !title.isEmpty, inner >= 4 else { return }
        let label = " " + title.truncated(toWidth: inner - 4) + " "
        write(label, row: rect.row, column: rect.column + 2, role: .title, in: rect)
    }

    /// Draws a horizontal line from the left edge of `rect` to its right edge.
    package mutating func rule(
        row: Int,
        in rect: Rect,
        role: StyleRole = .border
    ) {
        let line = Rect(row: row, column: rect.column, rows: 1, columns: rect.columns)
        fill(line.intersection(rect), role: role, glyph: "─")
    }
}
