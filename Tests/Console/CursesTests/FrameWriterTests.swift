import Basics
import Cells
import Testing
import Theming

@testable import Curses
@testable import TerminalKit

/// Compares a terminal's contents with the grids whose frames were written to it.
@Suite struct FrameWriterTests {
    private static let glyphs = GlyphPieces(
        width: { Unicode.Scalar($0).map { DisplayWidth.of($0) } ?? -1 },
        isASCIIOnly: false
    )

    private func styles(_ depth: ColorDepth = .palette256, _ theme: String = "dark") throws
        -> CellStyles
    {
        CellStyles(theme: try ThemeLibrary(directories: []).theme(named: theme), depth: depth)
    }

    private func writer(_ styles: CellStyles, erasesInColor: Bool = true) -> FrameWriter {
        FrameWriter(styles: styles, glyphs: Self.glyphs, erasesInColor: erasesInColor)
    }

    /// Returns a terminal that was cleared to the theme's background color.
    private func cleared(_ size: Size, _ styles: CellStyles) -> TerminalPicture {
        var terminal = TerminalPicture(columns: size.columns, rows: size.rows)
        var bytes: [UInt8] = []
        PenChange.append(from: nil, to: styles.style(of: .blank), onto: &bytes)
        terminal.feed(bytes + Array("\u{1B}[H\u{1B}[2J\u{1B}[m\u{1B}[?25l".utf8))
        return terminal
    }

    /// Returns the visible part of a cell.
    ///
    /// The foreground color of a blank cell is invisible.
    private func seen(_ cell: TerminalPicture.Cell) -> TerminalPicture.Cell {
        let pen = cell.pen
        guard cell.text == " ", !pen.isUnderlined, !pen.isReversed else { return cell }
        var background = Pen()
        background.background = pen.background
        return TerminalPicture.Cell(text: " ", pen: background)
    }

    /// Returns the cells that result from drawing the whole grid on a cleared terminal.
    private func expected(_ grid: Grid, _ styles: CellStyles) -> [[TerminalPicture.Cell]] {
        var terminal = cleared(grid.size, styles)
        for row in 0..<grid.rows {
            for column in 0..<grid.columns where !grid[row, column].isContinuation {
                let cell = grid[row, column]
                var bytes = Array("\u{1B}[\(row + 1);\(column + 1)H".utf8)
                PenChange.append(from: nil, to: styles.style(of: cell), onto: &bytes)
                terminal.feed(bytes + Array(String(cell.character ?? " ").utf8))
            }
        }
        return terminal.screen.map { $0.map(seen) }
    }

    private func randomText(_ random: inout SeededGenerator) -> SafeText {
        ["web.1", "● running", "日本語", "      ", "a", "────────", "shop_api.12   15m"].randomElement(
            using: &random
        ) ?? "x"
    }

    private func edit(_ grid: inout Grid, _ random: inout SeededGenerator) {
        let slots: [StyleRole] = [.text, .text, .cursor, .dim, .mark, .match, .bad]
        let row = Int.random(in: 0..<grid.rows, using: &random)
        let column = Int.random(in: 0..<grid.columns, using: &random)
        let role = slots.randomElement(using: &random) ?? .text
        switch Int.random(in: 0..<12, using: &random) {
        case 0:
            // Scroll a list.
            let by = Int.random(in: 1...3, using: &random)
            let part = grid.part(
                Rect(row: by, column: 0, rows: grid.rows - by, columns: grid.columns)
            )
            grid.draw(part, row: 0, column: 0)
        case 1:
            let part = grid.part(
                Rect(row: 0, column: 0, rows: grid.rows - 1, columns: grid.columns)
            )
            grid.draw(part, row: 1, column: 0)
        case 2:
            grid.fill(Rect(row: row, column: column, rows: 2, columns: 9), role: role)
        case 3:
            grid.cursor = Bool.random(using: &random) ? nil : Position(row: row, column: column)
        default:
            grid.write(randomText(&random), row: row, column: column, role: role)
        }
    }

    @Test(arguments: UInt64(1)...40)
    func `the terminal shows the latest frame regardless of earlier frames`(seed: UInt64) throws {
        var random = SeededGenerator(seed: seed)
        let depth = ColorDepth.allCases.randomElement(using: &random) ?? .mono
        let theme = ["dark", "mono", "terminal", "nord"].randomElement(using: &random) ?? "dark"
        let styles = try styles(depth, theme)
        let size = Size(
            columns: Int.random(in: 10...40, using: &random),
            rows: Int.random(in: 5...12, using: &random)
        )
        var writer = writer(styles, erasesInColor: true)
        var terminal = cleared(size, styles)
        var shown = Grid(size: size)
        for frame in 0..<8 {
            var next = shown
            for _ in 0..<Int.random(in: 0...14, using: &random) { edit(&next, &random) }
            terminal.feed(writer.bytes(from: shown, to: next))
            shown = next
            let picture = terminal.screen.map { $0.map(seen) }
            #expect(picture == expected(next, styles), "seed \(seed), frame \(frame)")
            #expect(terminal.isCursorVisible == (next.cursor != nil))
            #expect(terminal.unknown.isEmpty)
        }
    }

    @Test func `writes no bytes for an unchanged frame`() throws {
        var grid = Grid(columns: 30, rows: 5)
        grid.write("web", row: 1)
        var writer = writer(try styles())
        _ = writer.bytes(from: Grid(size: grid.size), to: grid)
        #expect(writer.bytes(from: grid, to: grid).isEmpty)
    }

    private func text(_ bytes: [UInt8]) -> String { String(decoding: bytes, as: UTF8.self) }

    @Test func `sends only changes in style and cursor position`() throws {
        var writer = writer(try styles())
        let blank = Grid(columns: 40, rows: 6)
        var first = blank
        first.write("web", row: 2, column: 3)
        #expect(
            text(writer.bytes(from: blank, to: first))
                == "\u{1B}[3;4H\u{1B}[0;38;5;253;48;5;234mweb"
        )
        var second = first
        second.write("api", row: 3, column: 0)
        second.write("db", row: 3, column: 5, role: .cursor)
        // Writing two spaces takes fewer bytes than moving the cursor past them.
        #expect(text(writer.bytes(from: first, to: second)) == "\r\napi  \u{1B}[48;5;24mdb")
        #expect(text(writer.putPenAway()) == "\u{1B}[m")
        #expect(writer.putPenAway().isEmpty)
    }

    @Test func `repositions the cursor after a letter with a combining mark`() throws {
        let blank = Grid(columns: 20, rows: 2)
        var new = blank
        new.write("x\u{302}y", row: 0)
        var writer = writer(try styles())
        #expect(text(writer.bytes(from: blank, to: new)).hasSuffix("\u{1B}[1;2Hy"))
    }

    @Test func `hides the cursor again after another program has written`() throws {
        let blank = Grid(columns: 20, rows: 2)
        var writer = writer(try styles())
        #expect(writer.bytes(from: blank, to: blank).isEmpty)
        writer.forget()
        #expect(text(writer.bytes(from: blank, to: blank)) == "\u{1B}[?25l")
    }

    @Test func `uses terminal scrolling for rows that move`() throws {
        func name(_ row: Int) -> SafeText {
            SafeText(sanitizing: String(repeating: "\(UnicodeScalar(UInt8(97 + row)))", count: 16))
        }
        var old = Grid(columns: 40, rows: 20)
        for row in 0..<20 { old.write(name(row), row: row) }
        var new = old
        for row in 2..<18 { new.write(name(row + 1), row: row) }
        var writer = writer(try styles())
        let bytes = text(writer.bytes(from: old, to: new))
        #expect(bytes.hasPrefix("\u{1B}[3;18r\u{1B}[3H\u{1B}[M\u{1B}[r"))
        #expect(bytes.utf8.count < 80)
    }

    @Test func `writes colored spaces if the terminal lacks background color erase`() throws {
        let blank = Grid(columns: 40, rows: 2)
        var new = blank
        new.fill(Rect(row: 0, column: 0, rows: 1, columns: 40), role: .cursor)
        var knowing = writer(try styles())
        var simple = writer(try styles(), erasesInColor: false)
        #expect(text(knowing.bytes(from: blank, to: new)).hasSuffix("m\u{1B}[K"))
        #expect(
            text(simple.bytes(from: blank, to: new)).hasSuffix(String(repeating: " ", count: 40))
        )
    }

    @Test(
        arguments: [
            ([.bold], [], "\u{1B}[m"), ([], [.bold], "\u{1B}[1m"),
            ([.bold], [.dim], "\u{1B}[0;2m"),
            ([.underline, .reverse], [.reverse], "\u{1B}[24m"),
            ([.bold, .dim], [.dim], "\u{1B}[0;2m"),
        ] as [(CellAttributes, CellAttributes, String)]
    )
    func `disables attributes individually when that takes fewer bytes`(
        old: CellAttributes,
        new: CellAttributes,
        expected: String
    ) {
        var bytes: [UInt8] = []
        PenChange.append(
            from: ResolvedStyle(attributes: old),
            to: ResolvedStyle(attributes: new),
            onto: &bytes
        )
        #expect(text(bytes) == expected)
    }
}
