package import Basics
package import Cells
import Localization

/// What came of a key that moved the cursor of a table, and did nothing else.
///
/// It is the key that is pressed most, so it has a short way of its own, beside
/// ``ConsoleTabs/update(_:of:)`` and a whole frame: to the same end, past all that it cannot change.
package struct CursorStep: Sendable {
    package let frame: Grid
    package let effects: [TabEffect]
    /// The console's next wake; `nil` also where that is what it was.
    package let wake: WallTime?
}

extension ConsoleTabs {
    /// Takes the short way; `nil`, and nothing has happened, for a key that needs the long one.
    ///
    /// - Parameters:
    ///   - key: what was pressed.
    ///   - time: when; before ``nextWake``.
    ///   - memory: of a frame that shows the tabs as they are.
    /// - Returns: the step.
    package mutating func stepCursor(
        by key: Key,
        at time: WallTime,
        keeping memory: inout DrawingMemory
    ) -> CursorStep? {
        guard !wantsSplit, tabs.indices.contains(shown), let firstRow = memory.table?.firstRow,
            var frame = memory.frame, let console = memory.console,
            tabs[shown].model.size == console.size, tabs[shown].model.isCursorStep(key)
        else { return nil }
        asksToQuit = false
        return Wording.$language.withValue(language) {
            let effects = tabs[shown].model.stepCursor(by: key, at: time, from: firstRow)
            var painter = Painter(model: tabs[shown].model, over: console)
            swap(&painter.memory, &memory)
            painter.drawCursorStep()
            swap(&painter.memory, &memory)
            if hasBar { frame.draw(painter.grid, row: 1, column: 0) } else { frame = painter.grid }
            (memory.frame, memory.console) = (frame, painter.grid)
            return CursorStep(
                frame: frame,
                effects: (effects ?? []).map { .console($0, tabs[shown].id) },
                wake: effects == nil ? nil : nextWake
            )
        }
    }
}

extension ConsoleModel {
    fileprivate func isCursorStep(_ key: Key) -> Bool {
        guard layer == nil, lesson == nil, lateDialog == nil,
            !toasts.toasts.contains(where: \.isRemark)
        else { return false }
        return settings.keymap.action(for: key, on: surface)?.contexts == [.list]
    }

    /// Returns `nil` where nothing follows: the same rows are seen, and no pane shows the selection.
    fileprivate mutating func stepCursor(
        by key: Key,
        at time: WallTime,
        from firstRow: Int
    ) -> [ConsoleEffect]? {
        now = max(now, time)
        let effects = handle(InputEvent.key(key))
        if effects.isEmpty, case .table(let table) = pages.top.body, table.top == firstRow {
            return nil
        }
        return effects + followUp()
    }
}

extension Painter {
    /// Brings the last frame up to a cursor that has moved.
    fileprivate mutating func drawCursorStep() {
        switch model.pages.top.body {
        case .table(let table): redrawTable(table)
        case .deck(let deck): redrawTable(deck.focus == .nodes ? deck.nodes : deck.services)
        case .rollout, .logs, .text: break
        }
        redrawHints()
        drawToasts()
    }
}
