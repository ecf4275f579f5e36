import Basics
import Cells

/// Mouse state for gestures that span several events.
struct MouseState: Sendable {
    /// The target and time of the last click.
    var click: (target: HitTarget, at: WallTime)?
    /// The border that is being dragged.
    var border: DashboardSplit.Border?

    static let doubleClick = Duration.milliseconds(500)
}

extension ConsoleModel {
    private static let wheelRows = 3

    /// Handles a mouse event by selecting, opening, sorting, scrolling or dragging.
    mutating func handle(_ event: MouseEvent) -> [ConsoleEffect] {
        switch event.action {
        case .press: return press(at: event.position)
        case .drag:
            if let border = mouse.border { drag(border, to: event.position) }
        case .release: mouse.border = nil
        case .wheelUp: return turnWheel(-Self.wheelRows, at: event.position)
        case .wheelDown: return turnWheel(Self.wheelRows, at: event.position)
        }
        return []
    }

    /// The clickable regions of the current screen.
    private var hits: HitMap {
        var painter = Painter(model: self, size: size)
        painter.draw()
        return painter.hits
    }

    private mutating func press(at position: Position) -> [ConsoleEffect] {
        let targets = hits.targets(at: position)
        guard let target = targets.first else { return [] }
        let isDouble =
            mouse.click.map { $0.target == target && now - $0.at <= MouseState.doubleClick }
            ?? false
        mouse.click = isDouble ? nil : (target, now)
        switch layer {
        case .dialog(let dialog): return press(target, dialog)
        case .menu(var menu):
            guard case .menu(let index) = target else { break }
            menu.index = index
            layer = .menu(menu)
            return isDouble ? handle(.key(.enter)) : []
        case .themes(var picker):
            guard case .menu(let index) = target else { return [] }
            picker.index = index
            return isDouble ? handle(.key(.enter)) : choose(picker)
        case .prompt, .training, nil: break
        }
        for target in targets.reversed() { focus(target) }
        return act(on: target, isDouble: isDouble)
    }

    /// Clicking a dialog button is the same as pressing Enter on it.
    private mutating func press(_ target: HitTarget, _ dialog: Dialog) -> [ConsoleEffect] {
        if case .count(let symbol) = target { return handle(.character(symbol), dialog) }
        guard case .button(let button) = target else { return [] }
        guard button == .cancel || button == .field || dialog.isReady else { return [] }
        var dialog = dialog
        dialog.focus = button
        dialog.keepFocus()
        layer = .dialog(dialog)
        return button == .field ? [] : handle(.key(.enter))
    }

    private mutating func focus(_ target: HitTarget) {
        guard case .pane(let pane) = target else { return }
        changeDashboard { $0.focus = pane }
    }

    private mutating func act(on target: HitTarget, isDouble: Bool) -> [ConsoleEffect] {
        switch target {
        case .row(let row):
            withTable { table, height in table.select(row: row, height: height) }
            return isDouble ? handle(.key(.enter)) : []
        case .event(let index):
            changeDashboard { $0.eventIndex = index }
            return isDouble ? handle(.key(.enter)) : []
        case .line(let index):
            guard case .text(var page) = pages.top.body, page.cursor != nil else { break }
            page.hasChosenRow = true
            page.moveCursor(to: index, height: layout.textHeight)
            pages.top.body = .text(page)
            if page.rows != nil { refreshText() }
            return isDouble ? handle(.key(.enter)) : []
        case .heading(let column): sort(by: column)
        case .hint(let id):
            guard let action = settings.keymap.all.first(where: { $0.id == id }) else { break }
            layer = nil
            return perform(action, origin: "mouse")
        case .crumb(let above):
            for _ in 0..<above { _ = pages.pop() }
            arrive()
        case .split(let border): mouse.border = border
        case .pane, .button, .count, .menu: break
        }
        return []
    }

    private mutating func turnWheel(_ rows: Int, at position: Position) -> [ConsoleEffect] {
        switch layer {
        case .dialog(let dialog)
        where dialog.hasCount && hits.targets(at: position).contains(.button(.field)):
            return handle(.character(rows < 0 ? "+" : "-"), dialog)
        case .dialog(var dialog):
            scroll(&dialog, by: rows)
            layer = .dialog(dialog)
            return []
        case .menu, .themes: return handle(.key(rows > 0 ? .down : .up))
        case .prompt, .training: return []
        case nil: break
        }
        for target in hits.targets(at: position) { focus(target) }
        return move(.rows(rows))
    }

    private mutating func drag(_ border: DashboardSplit.Border, to position: Position) {
        let content = layout.content
        changeDashboard { $0.split.drag(border, to: position, in: content) }
        keepSelectionsInSight()
    }
}
