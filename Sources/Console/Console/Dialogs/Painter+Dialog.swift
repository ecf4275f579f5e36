import Basics
import Cells
import Localization
import Operations
import Reports

extension Painter {
    /// A dialog's text and the positions of its parts.
    struct DialogLayout {
        let lines: [Line]
        let frame: Rect
        let text: Rect
        let field: Rect
        let buttons: Rect

        /// The maximum scroll offset.
        var lastTop: Int { max(0, lines.count - text.rows) }
    }

    func layout(of dialog: Dialog) -> DialogLayout {
        let width = min(84, max(20, overlayArea.columns - 4))
        let buttonRows = buttonRows(of: dialog, columns: width - 4).count
        let fixed = 2 + buttonRows + (dialog.hasField ? 2 : 0)
        let room = overlayArea.rows - fixed - 1
        let lines = DialogText(dialog, in: model, width: width - 4).lines(rows: room)
        let frame = overlayArea.centered(rows: lines.count + fixed + 1, columns: width)
        let (upper, buttons) = frame.inset(rows: 1, columns: 2).splitBottom(buttonRows)
        let (text, field) = upper.splitBottom(dialog.hasField ? min(2, upper.rows) : 0)
        return DialogLayout(lines: lines, frame: frame, text: text, field: field, buttons: buttons)
    }

    mutating func drawDialog(_ dialog: Dialog) {
        let box = layout(of: dialog)
        hits.cover()
        dimBackground()
        grid.fill(box.frame)
        grid.box(box.frame, title: dialog.contents.title.safe, focused: true)
        let top = min(dialog.scroll, box.lastTop)
        for (index, line) in box.lines.dropFirst(top).prefix(box.text.rows).enumerated() {
            grid.write(line, row: box.text.row + index, column: box.text.column, in: box.text)
        }
        drawMore(top: top, count: box.lines.count, in: box.text, of: box.frame)
        if dialog.hasField { drawField(dialog, in: box.field) }
        let rest = drawButtons(dialog, in: box.buttons)
        let hint = Line(advice(dialog).safe, .dim)
        let fits = hint.width <= rest.columns
        if fits { grid.write(hint, row: rest.row, column: rest.endColumn - hint.width, in: rest) }
        drawKeys(of: dialog, on: box.frame, hint: fits ? nil : hint)
        if box.frame.endRow <= layout.footer.row { drawProblem(behind: dialog, in: layout.footer) }
    }

    /// Repeats the problem that the dialog hides, preferably one that the change is about.
    private mutating func drawProblem(behind dialog: Dialog, in rect: Rect) {
        let warned = model.shownForecast?.entry.warnings.compactMap(\.service) ?? []
        let label = Line("Now", .dim) + Line("  ".safe)
        let width = max(0, rect.columns - label.width)
        let own = model.likelyCause(width: width) { finding in
            warned.contains(finding.name) || dialog.parts.contains { $0.name == finding.name }
        }
        // A dialog names the services that are already failing, without their causes.
        let related = own ?? model.likelyCause(width: width) { $0.service != nil }
        guard let line = related ?? model.likelyCause(width: width, where: { _ in true }) else {
            return
        }
        var area = rect
        draw([label + line], in: &area)
    }

    private mutating func drawField(_ dialog: Dialog, in rect: Rect) {
        guard rect.rows > 0 else { return }
        let label: Line
        if let name = dialog.contents.confirmName {
            label = [Span("type ", .dim), Span(name.safe, .bad), Span(" to confirm: ", .dim)]
        } else {
            label = Line((dialog.contents.fieldLabel?.localized ?? "") + ": ", .dim)
        }
        let row = rect.row
        let start = grid.write(label, row: row, column: rect.column, in: rect)
        let end = dialog.hasCount ? drawCountButtons(in: rect) : rect.endColumn
        let field = Rect(row: row, column: start, rows: 1, columns: max(0, end - start))
        hits.add(field.intersection(rect), .button(.field))
        grid.fill(field.intersection(rect), role: .input)
        let (text, cursor) = dialog.field.window(width: field.columns)
        let isSelected = dialog.field.isSelected && dialog.focus == .field
        grid.write(text, row: row, column: start, role: isSelected ? .cursor : .input, in: field)
        let kept = dialog.field.repository.safe.width - (dialog.field.text.safe.width - text.width)
        if kept > 0 { grid.restyle(field.splitLeft(kept).0, role: .input) }
        if dialog.focus == .field {
            placeCursor(row: row, column: min(start + cursor, max(0, rect.endColumn - 1)))
        }
        if let error = dialog.contents.fieldError, rect.rows > 1 {
            grid.write("✗ " + error.safe, row: row + 1, column: rect.column, role: .bad, in: rect)
        }
    }

    /// Draws the buttons that change a count at the end of its field, and returns their first column.
    private mutating func drawCountButtons(in rect: Rect) -> Int {
        var column = rect.endColumn
        for symbol: Character in ["+", "-"] {
            let label = " [ \(symbol) ]".safe
            column -= label.width
            grid.write(label, row: rect.row, column: column, role: .accent, in: rect)
            let area = Rect(row: rect.row, column: column, rows: 1, columns: label.width)
            hits.add(area.intersection(rect), .count(symbol))
        }
        return column
    }

    private typealias Button = (focus: Dialog.Focus, verb: LocalizedText)

    /// The width of the buttons with one space between them.
    private func width(of buttons: [Button]) -> Int {
        buttons.reduce(-1) { $0 + $1.verb.safe.width + 5 }
    }

    /// The buttons after the fourth get a row of their own if they do not fit.
    private func buttonRows(of dialog: Dialog, columns: Int) -> [[Button]] {
        var buttons: [Button] = [
            (.cancel, "Cancel"), (.accept, dialog.contents.verb),
        ]
        if let alternative = dialog.contents.alternative {
            buttons.append((.alternative, alternative.verb))
        }
        if dialog.contents.offersCanary { buttons.append((.canary, "Canary")) }
        let offers: [Button] = dialog.contents.offers.enumerated().map {
            (.offer($0.offset), $0.element.verb)
        }
        buttons = dialog.ordered(buttons, offers)
        guard buttons.count > 4, width(of: buttons) > columns else { return [buttons] }
        return [Array(buttons[..<4]), Array(buttons[4...])]
    }

    /// Returns the room after the last button.
    private mutating func drawButtons(_ dialog: Dialog, in rect: Rect) -> Rect {
        let focus = dialog.highlighted
        var row = rect.row - 1
        var column = rect.column
        for buttons in buttonRows(of: dialog, columns: rect.columns) {
            let gap = rect.columns - width(of: buttons) < buttons.count - 1 ? 1 : 2
            row += 1
            column = rect.column
            for (button, verb) in buttons {
                let usual = style(of: button, in: dialog)
                let line = Line(
                    "[ \(verb.localized) ]".safe,
                    button == focus ? .cursor : usual,
                    button == focus ? .bold : []
                )
                let area = Rect(row: row, column: column, rows: 1, columns: line.width)
                hits.add(area.intersection(rect), .button(button))
                column = grid.write(line, row: row, column: column, in: rect) + gap
            }
        }
        return Rect(row: row, column: column, rows: 1, columns: max(0, rect.endColumn - column))
            .intersection(rect)
    }

    /// No button is green, because a forecast that shows its harm can arrive later.
    private func style(of button: Dialog.Focus, in dialog: Dialog) -> StyleRole {
        if button == .cancel { return .text }
        guard dialog.buttons.contains(button) else { return .off }
        guard button == .accept else { return .accent }
        if dialog.contents.isDestructive || dialog.contents.needsAcceptance { return .bad }
        let hasWarnings =
            dialog.chosenAlternative == nil && model.shownForecast?.entry.warnings.isEmpty == false
        return hasWarnings || !dialog.contents.dangers.isEmpty
            ? .warn : .accent
    }

    /// Draws the keys for the details and the docker command in the bottom border.
    ///
    /// A `hint` that has no room next to the buttons comes first.
    private mutating func drawKeys(of dialog: Dialog, on frame: Rect, hint: Line?) {
        var line: Line = [
            Span(" ^o".safe, .key),
            Span(dialog.showsDetails ? " summary " : " details ", .keyText),
        ]
        if !dialog.dockerLine.isEmpty {
            let isOwn = dialog.dockerLine.hasPrefix("skep ")
            let label: LocalizedText = isOwn ? " copy skep command " : " copy docker command "
            let copy: Line = [Span(" ^y".safe, .key), Span(label, .keyText)]
            let used = hint.map { $0.width + line.width + copy.width + 6 } ?? 0
            if used <= frame.columns { line = line + copy }
        }
        if let hint { line = Line(" ".safe) + hint + Line(" ".safe) + line }
        let border = frame.splitBottom(1).bottom.inset(rows: 0, columns: 2)
        grid.write(line, row: border.row, column: border.column, in: border)
    }

    /// Returns the key hint for the dialog's current state and focus.
    private func advice(_ dialog: Dialog) -> LocalizedText {
        guard dialog.isReady else {
            if dialog.buttons.count > 1 { return "Tab: choose a button · Esc: cancel" }
            return dialog.contents.confirmName != nil && dialog.contents.rejection == nil
                ? "Type the name, then Enter · Esc: cancel" : "Esc: cancel"
        }
        let verb = (dialog.chosenAlternative?.verb ?? dialog.contents.verb).localized.lowercased()
        if dialog.contents.needsAcceptance, dialog.focus == .field || !dialog.hasMoved {
            return dialog.takesYes ? "y: \(verb) · n: cancel" : "Tab: choose a button · Esc: cancel"
        }
        if dialog.isUnread, dialog.focus != .cancel { return "Enter twice: \(verb) · Esc: cancel" }
        return switch dialog.focus {
        case .cancel: "Enter or Esc: cancel · Tab: next"
        case .canary: "Enter: plan a canary"
        case .offer: "Enter: preview"
        case .field, .accept, .alternative: "Enter: \(verb) · Esc: cancel"
        }
    }
}
