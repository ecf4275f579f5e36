package import TerminalKit

/// High-level actions of a console user.
extension TerminalSession {
    /// Opens a screen from the prompt.
    package func open(_ screen: String, titled title: String? = nil) throws {
        try type(":\(screen)<enter>")
        // The dashboard has both of these panes.
        try seeNo(screen == "nodes" ? "┌─ services" : "┌─ nodes")
        try see("┌─ \(title ?? screen)")
    }

    /// Types a command and presses Enter.
    package func command(_ line: String) throws { try type(":\(line)<enter>") }

    /// Moves from a table's first row down to the row with this name.
    package func select(_ name: String) throws {
        try see("│" + name)
        try type("g")
        // The title may be drawn before the rows.
        try wait(for: "the first row selected, and \(name)") {
            $0.selectedRow == 1 && $0.tableRow(of: name) != nil
        }
        let row = picture.tableRow(of: name) ?? 1
        try type(String(repeating: "j", count: row - 1))
        try wait(for: "\(name) selected") { $0.selectedRow == row && $0.isLit(name) }
    }

    /// Confirms the open dialog with the named button.
    ///
    /// Types the name first if the dialog requires it, and moves the focus to the button if it is
    /// not the default.
    package func agree(to button: String) throws {
        try see("[ \(button) ]")
        if let name = picture.nameToType { try type(name) }
        // A script's keys can come so fast that the console takes them for stray text.
        let isStray = picture.contains("Typed text does not confirm")
        let acceptsRisk = button.hasSuffix(" anyway")
        if isStray || acceptsRisk || picture.isLit("[ Cancel ]")
            || !picture.contains("[ Cancel ]  [ \(button) ]")
        {
            for _ in 0..<7 where !picture.isLit("[ \(button) ]") {
                let before = picture.focus
                try type("<tab>")
                try wait(for: "another focus") { $0.focus != before }
            }
        }
        // A concurrent change requires another confirmation, even if it arrives with the key press.
        for _ in 0..<6 where picture.contains("[ Cancel ]") {
            let isAskedAgain = picture.contains("Enter twice:")
            try type("<enter>")
            _ = try? wait(for: "the dialog to close", within: .seconds(10)) {
                !$0.contains("[ Cancel ]")
                    || isAskedAgain != $0.contains("Enter twice:")
            }
        }
        try seeNo("[ Cancel ]")
    }

    /// Replaces the content of the open dialog's input field.
    package func fill(_ text: String) throws {
        try see("[ Cancel ]")
        try type("^u\(text)")
        try see(": \(text)")
    }

    /// Quits from the prompt and waits for a clean exit.
    ///
    /// With `isForced`, the console does not ask about operations in progress.
    package func leave(isForced: Bool = false) throws {
        try type(isForced ? ":q!<enter>" : ":q<enter>")
        let question = "Quit and delete the demo cluster"
        let busy = "Operations depend on this console"
        try wait(for: "the program's end, or its question") {
            terminal.hasEnded() || $0.row(with: [question]) != nil || $0.contains(busy)
        }
        if !terminal.hasEnded(), picture.contains(busy) {
            throw TerminalError.neverSeen(
                what: "a clean end",
                reason: "an operation is still running",
                screen: picture.framed
            )
        }
        if !terminal.hasEnded() { try type("y") }
        let ending = try waitForEnd()
        guard ending == .exited(0) else {
            throw TerminalError.neverSeen(
                what: "a clean end",
                reason: "\(ending)",
                screen: picture.framed
            )
        }
    }
}

extension TerminalPicture {
    /// Returns whether a text is styled differently from the cell before it, as the cursor and
    /// focus are.
    package func isLit(_ text: String) -> Bool {
        for row in 0..<rows {
            guard let column = column(of: text, inRow: row), column > 0,
                let first = cell(row: row, column: column),
                let before = cell(row: row, column: column - 1)
            else { continue }
            // The same text may also appear elsewhere, such as in the header.
            if before.text == "▌" || first.pen.background != before.pen.background
                || first.pen.isReversed != before.pen.isReversed
            {
                return true
            }
        }
        return false
    }

    /// The name that the open dialog requires for confirmation, if it has not been typed yet.
    var nameToType: String? {
        lines.lazy.compactMap { $0.firstMatch(of: #/type (.+) to confirm: *(.*?) *│/#) }.first
            .flatMap { $0.2.isEmpty ? String($0.1) : nil }
    }

    /// The dialog's focused button, or an empty string if the input field has the focus.
    package var focus: String {
        lines.drop { !$0.contains("[ Cancel ]") }.prefix(2).flatMap { line in
            line.split(separator: "[").dropFirst().compactMap { part in
                part.split(separator: "]").first.map { "[\($0)]" }
            }
        }.first { isLit($0) } ?? ""
    }

    /// The 1-based index of a table's selected row, read from its bottom border.
    package var selectedRow: Int? {
        lines.lazy.compactMap { $0.firstMatch(of: /─ row (\d+) of \d+ ─/) }.first
            .flatMap { Int($0.1) }
    }

    /// Returns the 1-based index of the table row that starts with a name.
    package func tableRow(of name: String) -> Int? {
        let title = lines.firstIndex { $0.contains("┌─") }
        let row = framedLines.firstIndex { $0.hasPrefix("│" + name) }
        guard let title, let row else { return nil }
        // The rows start below the border and the column headers.
        return row - title - 1
    }

    /// Returns the column at which a text starts in a row.
    private func column(of text: String, inRow row: Int) -> Int? {
        var line = ""
        var columns: [Int] = []
        for column in 0..<self.columns {
            let cell = cell(row: row, column: column)?.text ?? ""
            line += cell
            for _ in cell { columns.append(column) }
        }
        guard let range = line.firstRange(of: text) else { return nil }
        return columns[line.distance(from: line.startIndex, to: range.lowerBound)]
    }
}
