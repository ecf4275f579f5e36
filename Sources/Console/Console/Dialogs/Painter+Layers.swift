import Basics
import Cells
import Localization
import Reports

extension Painter {
    mutating func drawLayer() {
        switch model.layer {
        case .dialog(let dialog): drawDialog(dialog)
        case .menu(let menu): drawMenu(menu)
        case .themes(let picker): drawThemes(picker)
        case .prompt, .training, nil: break
        }
    }

    /// The area for dialogs and menus, which leaves the header and the presenter's keys visible.
    var overlayArea: Rect {
        let area = Rect(grid.size).splitTop(layout.header.rows > 1 ? 2 : 0).rest
        return layout.presenter.isEmpty
            ? area : area.splitBottom(area.endRow - layout.presenter.row).rest
    }

    /// Dims the screen behind an overlay, except for the header and the lesson.
    mutating func dimBackground() {
        for rect in [layout.crumbs, layout.content, layout.timeline] {
            grid.restyle(rect, role: .border, attributes: .dim)
        }
    }

    /// Draws arrows at the frame when there is more text above or below.
    mutating func drawMore(top: Int, count: Int, in text: Rect, of area: Rect) {
        if top > 0 {
            grid.write("↑", row: text.row, column: area.endColumn - 2, role: .accent, in: area)
        }
        if top + text.rows < count, text.rows > 0 {
            grid.write(
                "↓",
                row: text.endRow - 1,
                column: area.endColumn - 2,
                role: .accent,
                in: area
            )
        }
    }

    // MARK: - Menu

    private mutating func drawMenu(_ menu: Menu) {
        let actions = menu.actions
        let screen = overlayArea
        let area = screen.centered(
            rows: actions.count + 2,
            columns: min(76, max(20, screen.columns - 4))
        )
        hits.cover()
        dimBackground()
        grid.fill(area)
        grid.box(area, title: localized("available actions").safe, focused: true)
        let inner = area.inset(rows: 1, columns: 2)
        let top = max(0, min(menu.index - inner.rows / 2, actions.count - inner.rows))
        drawMore(top: top, count: actions.count, in: inner, of: area)
        let situation = model.situation
        for (offset, action) in actions.dropFirst(top).prefix(inner.rows).enumerated() {
            let row = inner.row + offset
            let rejection = action.unavailableReason(in: situation)
            let keys = (action.keys.first?.description ?? "").safe
            var line: Line = [
                Span(keys.padded(toWidth: 12), rejection == nil ? .key : .dim),
                Span(action.title, rejection == nil ? .text : .dim),
            ]
            if let rejection { line += Span("  — " + rejection.safe, .dim) }
            grid.write(
                line.truncated(toWidth: inner.columns),
                row: row,
                column: inner.column,
                in: inner
            )
            hits.add(inner.rows(offset..<offset + 1), .menu(top + offset))
            if top + offset == menu.index {
                grid.restyle(inner.rows(offset..<offset + 1), role: .cursor)
            }
        }
    }
}
