import Basics
package import Cells
import Localization
import Reports

/// Draws the tab bar with one or two consoles below it, reusing parts of the previous frame.
package func view(_ tabs: ConsoleTabs, size: Size, keeping memory: inout RenderCache) -> Grid {
    memory.beginFrame()
    return Wording.$language.withValue(tabs.language) {
        var grid = picture(of: tabs, size: size, keeping: &memory)
        tabs.opening?.draw(on: &grid)
        return grid
    }
}

private func picture(
    of tabs: ConsoleTabs,
    size: Size,
    keeping memory: inout RenderCache
) -> Grid {
    var shown = tabs
    shown.size = size
    let areas = shown.areas
    if !shown.hasBar, let only = areas.first {
        return view(shown.tabs[only.index].model, size: size, keeping: &memory)
    }
    var grid = Grid(size: size)
    let bar = TabBar(tabs: shown.summaries, width: size.columns)
    grid.fill(Rect(row: 0, column: 0, rows: 1, columns: size.columns))
    grid.write(
        bar.line,
        row: 0,
        column: 0,
        in: Rect(row: 0, column: 0, rows: 1, columns: size.columns)
    )
    for area in areas {
        let part = view(
            shown.tabs[area.index].model,
            size: area.rect.size,
            keeping: &memory
        )
        grid.draw(part, row: area.rect.row, column: area.rect.column)
        if area.index == shown.shown, let cursor = part.cursor {
            grid.cursor = Position(
                row: cursor.row + area.rect.row,
                column: cursor.column + area.rect.column
            )
        }
    }
    if areas.count > 1 {
        let middle = Rect(row: 1, column: areas[0].rect.endColumn, rows: size.rows - 1, columns: 1)
        grid.fill(middle, role: .border, glyph: "┃")
    }
    return grid
}

extension ConsoleTabs {
    /// The minimum terminal width for two consoles side by side.
    static let splitWidth = 160
    /// The minimum terminal height for showing the tab bar.
    private static let barHeight = 8

    var hasBar: Bool { tabs.count > 1 && size.rows >= Self.barHeight }

    var summaries: [TabSummary] {
        tabs.enumerated().map { TabSummary($1, isShown: $0 == shown) }
    }

    /// The positions of the visible tabs, from left to right.
    var areas: [(index: Int, rect: Rect)] {
        let body = Rect(size).splitTop(hasBar ? 1 : 0).rest
        guard let other = partner else { return [(shown, body)] }
        let width = (size.columns - 1) / 2
        let (left, rest) = body.splitLeft(width)
        let right = rest.splitLeft(1).rest
        return zip([shown, other].sorted(), [left, right]).map { ($0, $1) }
    }

    /// The tab in the other half of a split: the previously shown tab, or else the next tab.
    private var partner: Int? {
        guard wantsSplit, tabs.count > 1, size.columns >= Self.splitWidth else { return nil }
        let last = tabs.firstIndex { $0.id == before }
        return last.flatMap { $0 == shown ? nil : $0 } ?? (shown + 1) % tabs.count
    }

    /// Updates each tab's visibility and size.
    ///
    /// Hidden tabs get the full size.
    mutating func fit() -> [TabEffect] {
        let whole = Rect(size).splitTop(hasBar ? 1 : 0).rest.size
        let areas = areas
        var effects: [TabEffect] = []
        for (index, tab) in tabs.enumerated() {
            let seen = areas.first { $0.index == index }?.rect.size
            let requests = tabs[index].model.setSeen(seen != nil)
            effects += requests.map { TabEffect.console($0, tab.id) }
            let own = seen ?? whole
            if tab.model.size != own { effects += send(tab.id, .input(.resize(own))) }
        }
        return effects
    }
}
