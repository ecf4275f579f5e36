import Basics
import Cells
import Reports

extension Painter {
    private static let toastLines = 3

    /// Draws toasts at the bottom, newest last.
    ///
    /// When space is short, more severe and newer toasts take priority.
    mutating func drawToasts() {
        let area = layout.content
        let toasts = model.toasts.toasts
        // The messages page already lists every toast.
        if case .text(let page) = model.pages.top.body, page.content == .messages { return }
        guard !toasts.isEmpty, area.rows > 0, area.columns > 4 else { return }
        var room = max(1, area.rows / 2)
        var blocks: [Int: [Line]] = [:]
        for index in toasts.indices.sorted(by: { Self.comes($0, before: $1, in: toasts) }) {
            guard room > 0 else { break }
            let lines = lines(of: toasts[index], width: area.columns - 4, limit: room)
            blocks[index] = lines
            room -= lines.count
        }
        var bottom = area.endRow
        for index in toasts.indices.reversed() {
            guard let lines = blocks[index] else { continue }
            bottom -= lines.count
            draw(lines, toasts[index].severity.role, row: bottom, in: area)
        }
    }

    private static func comes(_ left: Int, before right: Int, in toasts: [Toast]) -> Bool {
        let (one, other) = (toasts[left].severity, toasts[right].severity)
        return one == other ? left > right : one > other
    }

    /// Wraps a toast to a few lines.
    ///
    /// A truncated toast points to `:messages` for the full text.
    private func lines(of toast: Toast, width: Int, limit: Int) -> [Line] {
        let role = toast.severity.role
        let all = Line(toast.severity.symbol + toast.message, role).wrapped(
            toWidth: width,
            indent: 2
        )
        let limit = min(limit, Self.toastLines)
        guard all.count > limit else { return all }
        let hint: SafeText = " … :messages"
        var last = all[limit - 1]
        last = Line(last.text.prefix(fittingWidth: max(0, width - hint.width)), role)
        last += Span(hint, role)
        return all.prefix(limit - 1) + [last]
    }

    private mutating func draw(_ lines: [Line], _ role: StyleRole, row: Int, in area: Rect) {
        let rect = Rect(row: row, column: area.column, rows: lines.count, columns: area.columns)
        grid.fill(rect.intersection(area), role: role)
        for (offset, line) in lines.enumerated() {
            grid.write(line, row: row + offset, column: rect.column + 1, in: area)
        }
    }
}
