/// An emulated 256-color xterm screen that displays a program's output.
///
/// This is a value type, so a test can keep a copy for later comparison. It supports the sequences
/// that programs send to `xterm-256color` and records any others in ``unknown``.
package struct TerminalPicture: Sendable {
    /// One cell of the screen.
    package struct Cell: Hashable, Sendable {
        /// A character with its combining marks.
        ///
        /// The right half of a wide character is empty.
        package var text: String
        package var pen: Pen
    }

    /// The position and attributes of the next character.
    struct Cursor: Hashable, Sendable {
        var row = 0
        var column = 0
        /// Whether the last column was written, so that the next character wraps to a new line.
        var wrapsNext = false
        var pen = Pen()
        var charsets: [Charset] = [.ascii, .ascii]
        var activeCharset = 0
        var isOriginRelative = false
    }

    enum Charset: Hashable, Sendable {
        case ascii
        /// The DEC Special Graphics set, which curses uses to draw lines.
        case lineDrawing
    }

    package internal(set) var columns: Int
    package internal(set) var rows: Int
    var screen: [[Cell]]
    /// The normal screen, while the alternate screen is shown.
    var hiddenScreen: [[Cell]]?
    var cursor = Cursor()
    var savedCursor = Cursor()
    var normalCursor = Cursor()
    /// The scroll region, as a half-open range of rows.
    var region: Range<Int>
    var tabStops: Set<Int>
    var lastPrinted: Unicode.Scalar?
    var wraps = true
    var inserts = false
    var newlineReturns = false
    /// The terminal's pending responses to the program's queries.
    var replies: [UInt8] = []
    var parser = EscapeParser()

    package internal(set) var isAlternate = false
    package internal(set) var isCursorVisible = true
    /// Whether arrow keys send `ESC O` instead of `ESC [`.
    package internal(set) var hasApplicationCursor = false
    package internal(set) var hasApplicationKeypad = false
    package internal(set) var hasBracketedPaste = false
    package internal(set) var hasMouse = false
    package internal(set) var title = ""
    package internal(set) var bells = 0
    /// Whether the program ever set a color.
    package internal(set) var hasUsedColor = false
    /// The first 100 unrecognized sequences.
    package internal(set) var unknown: [String] = []

    package init(columns: Int, rows: Int) {
        self.columns = columns
        self.rows = rows
        screen = Self.blank(columns: columns, rows: rows)
        region = 0..<rows
        tabStops = Set(stride(from: 8, to: 1_000, by: 8))
    }

    static func blank(columns: Int, rows: Int, pen: Pen = Pen()) -> [[Cell]] {
        Array(
            repeating: Array(repeating: Cell(text: " ", pen: pen), count: columns),
            count: rows
        )
    }

    /// Processes a program's output.
    package mutating func feed(_ bytes: some Sequence<UInt8>) {
        var tokens: [TerminalToken] = []
        for byte in bytes {
            parser.feed(byte) { tokens.append($0) }
            for token in tokens { execute(token) }
            tokens.removeAll(keepingCapacity: true)
        }
    }

    package mutating func feed(_ text: String) { feed(text.utf8) }

    /// Removes and returns the pending responses to the program's queries.
    package mutating func takeReplies() -> [UInt8] {
        defer { replies.removeAll() }
        return replies
    }
}

// MARK: - Screen contents

extension TerminalPicture {
    /// The cursor position.
    package var position: (row: Int, column: Int) { (cursor.row, cursor.column) }

    /// Returns a row's text without trailing spaces.
    package func text(ofRow row: Int) -> String {
        guard screen.indices.contains(row) else { return "" }
        let text = screen[row].reduce(into: "") { $0 += $1.text }
        let end = text.lastIndex { $0 != " " }
        return end.map { String(text[...$0]) } ?? ""
    }

    /// The text of all rows, from top to bottom.
    package var lines: [String] { (0..<rows).map { text(ofRow: $0) } }

    /// Returns the cell at a position, or `nil` if the position is off the screen.
    package func cell(row: Int, column: Int) -> Cell? {
        guard screen.indices.contains(row), screen[row].indices.contains(column) else { return nil }
        return screen[row][column]
    }

    /// The text of all rows, with a list's cursor marker replaced by the border.
    ///
    /// A search for a row by its prefix then also matches the selected row.
    package var framedLines: [String] { lines.map { $0.replacing("▌", with: "│") } }

    package func contains(_ text: String) -> Bool { framedLines.contains { $0.contains(text) } }

    /// Returns the first row that contains all the words, in any order.
    package func row(with texts: [String]) -> Int? {
        framedLines.firstIndex { line in texts.allSatisfy { line.contains($0) } }
    }

    /// The screen inside a border, for failure messages.
    package var framed: String {
        let edge = "+" + String(repeating: "-", count: columns) + "+"
        let body = (0..<rows).map { row in
            "|" + screen[row].reduce(into: "") { $0 += $1.text } + "|"
        }
        return ([edge] + body + [edge]).joined(separator: "\n")
    }
}
