import Basics
import Cells
import Localization
import Reports

/// A tab that a command has asked for, and that is not open yet.
///
/// The user's next keys are meant for the new tab, so no tab gets them until it opens or the user
/// cancels it.
struct TabOpening: Sendable {
    /// Tells this request's result from that of a canceled one.
    let number: Int
    let title: LocalizedText
    /// The tab that the new one replaces.
    let replaced: TabID?
    var error: SafeText?

    /// Esc also closes the first page of a copy, so users press it before that page is there.
    func isDismissed(by key: Key) -> Bool {
        key == .control("c") || (key == .escape && error != nil)
    }

    func draw(on grid: inout Grid) {
        let width = min(grid.columns, 72)
        let message =
            error.map { Line("✗ " + $0, .bad) } ?? Line("Keys are ignored until the tab opens.")
        let hint = Line(error == nil ? "^c: cancel" : "Esc: close", .key)
        let lines = message.wrapped(toWidth: max(1, width - 4)) + [Line(), hint]
        let frame = Rect(
            row: max(0, (grid.rows - lines.count - 2) / 2),
            column: (grid.columns - width) / 2,
            rows: lines.count + 2,
            columns: width
        )
        grid.restyle(grid.bounds, role: .border, attributes: .dim)
        grid.fill(frame)
        grid.box(frame, title: title.safe, role: error == nil ? .borderFocus : .bad)
        for (index, line) in lines.enumerated() {
            grid.write(line, row: frame.row + 1 + index, column: frame.column + 2, in: frame)
        }
        grid.cursor = nil
    }
}

extension ConsoleTabs {
    /// The number of the request whose tab the user is waiting for.
    package var awaitedRequest: Int? { opening?.number }

    /// Shows why the awaited tab cannot be opened.
    package mutating func failOpening(_ message: String) {
        opening?.error = SafeText(sanitizing: message)
    }

    mutating func beginOpening(_ title: LocalizedText, replacing replaced: TabID? = nil) {
        requestCount += 1
        opening = TabOpening(number: requestCount, title: title, replaced: replaced)
    }
}
