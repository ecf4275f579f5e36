import ScreenKit
import Basics
import Cells
import Testing

@Suite struct GridTests {
    @Test func `a cell takes sixteen bytes`() {
        #expect(MemoryLayout<Cell>.stride == 16)
    }

    @Test func `the rendering shows glyphs and style roles`() {
        var grid = Grid(columns: 14, rows: 3)
        grid.write("SERVICE  TASKS", row: 0, role: .heading)
        grid.write(SafeText(sanitizing: "日本\u{1B}[2J"), row: 1, role: .warn)
        grid.write("1/2", row: 1, column: 9, role: .warn)
        grid.write("web", row: 2, role: .cursor)
        grid.cursor = Position(row: 2, column: 3)
        #expect(
            render(grid) == """
                |SERVICE  TASKS|
                |日本·[2J 1/2  |
                |web           |
                -- slots --
                |HHHHHHHHHHHHHH|
                |wwwwwwww.www..|
                |CCC...........|
                -- cursor 2,3 --
                """
        )
    }

    @Test func `style role letters and names are unique`() {
        #expect(Set(StyleRole.allCases.map(\.letter)).count == StyleRole.allCases.count)
        #expect(Set(StyleRole.allCases.map(\.name)).count == StyleRole.allCases.count)
        for role in StyleRole.allCases { #expect(StyleRole(name: role.name) == role) }
        #expect(StyleRole(name: "borderFocus") == nil)
    }

    @Test func `a wide glyph also occupies the next cell`() {
        var grid = Grid(columns: 6, rows: 1)
        let end = grid.write("a日b", row: 0)
        #expect(end == 4)
        #expect(grid[0, 1].character == "日")
        #expect(grid[0, 2].isContinuation)
        #expect(grid[0, 3].character == "b")
    }

    @Test(arguments: [(0, "x 本"), (1, " x本"), (2, "日x"), (3, "日 x")] as [(Int, String)])
    func `overwriting half of a wide glyph blanks the other half`(column: Int, left: String) {
        var grid = Grid(columns: 4, rows: 1)
        grid.write("日本", row: 0)
        grid.write("x", row: 0, column: column)
        #expect(grid.text == left)
    }

    @Test func `a wide glyph blanks the partial glyphs on both sides`() {
        var grid = Grid(columns: 4, rows: 1)
        grid.write("日本", row: 0)
        grid.write("語", row: 0, column: 1)
        #expect(grid.text == " 語")
        #expect(!grid[0, 3].isContinuation)
    }

    @Test func `clips text that does not fit`() {
        var grid = Grid(columns: 5, rows: 2)
        #expect(grid.write("abcdefgh", row: 0) == 8)
        #expect(grid.write("x", row: 7) == 1)
        #expect(grid.write("x", row: -1) == 1)
        grid.write("日本語", row: 1)
        #expect(grid.text == "abcde\n日本")
        #expect(grid.write("zz", row: 1, column: 99) == 101)
    }

    @Test func `text can start to the left of the clip rectangle`() {
        var grid = Grid(columns: 6, rows: 2)
        let clip = Rect(row: 0, column: 1, rows: 2, columns: 4)
        grid.write("0123456789", row: 0, column: -2, in: clip)
        grid.write("日本語日", row: 1, column: 0, in: clip)
        #expect(grid.text == " 3456\n  本")
    }

    @Test func `a half-clipped wide glyph leaves a blank cell in its style`() {
        var grid = Grid(columns: 3, rows: 1)
        grid.write("a日本", row: 0, role: .warn)
        #expect(grid.text == "a日")
        grid = Grid(columns: 4, rows: 1)
        grid.write("a日本", row: 0, role: .warn)
        #expect(grid.text == "a日")
        #expect(grid[0, 3].role == .warn)
        #expect(grid[0, 3].character == " ")
    }

    @Test func `grapheme clusters keep the scalars that a terminal can show`() {
        var grid = Grid(columns: 12, rows: 1)
        grid.write("👨‍👩‍👧‍👦", row: 0)
        grid.write("e\u{301}", row: 0, column: 2)
        grid.write("🇩🇪", row: 0, column: 3)
        #expect(grid[0, 0].glyph.scalars.count == 3)
        #expect(grid[0, 2].character == "e\u{301}")
        #expect(grid[0, 3].character == "🇩🇪")
        #expect(grid[0, 4].isContinuation)
    }

    @Test func `a program's ANSI colors override the style role`() {
        var grid = Grid(columns: 10, rows: 1)
        grid.write(StyledText(sanitizing: "a\u{1B}[1;31mb\u{1B}[48;5;7mc"), row: 0, role: .logA)
        #expect(grid[0, 0].foreground == nil)
        #expect(grid[0, 1].foreground == 1)
        #expect(grid[0, 1].attributes == .bold)
        #expect(grid[0, 2].background == 7)
        #expect(grid[0, 2].role == .logA)
        grid.restyle(grid.bounds, role: .cursor)
        #expect(grid[0, 1].foreground == nil)
        #expect(grid[0, 1].role == .cursor)
        #expect(grid[0, 1].character == "b")
    }

    @Test func `restyling without a style role only adds attributes`() {
        var grid = Grid(columns: 3, rows: 1)
        grid.write("abc", row: 0, role: .ok)
        grid.restyle(Rect(row: 0, column: 1, rows: 1, columns: 9), role: nil, attributes: .reverse)
        #expect(grid[0, 0].attributes == [])
        #expect(grid[0, 2].attributes == .reverse)
        #expect(grid[0, 2].role == .ok)
    }

    @Test func `a box draws its border and title and leaves the interior unchanged`() {
        var grid = Grid(columns: 14, rows: 4)
        grid.fill(grid.bounds, role: .text, glyph: ".")
        grid.box(Rect(row: 0, column: 0, rows: 3, columns: 12), title: "Services", focused: true)
        #expect(
            render(grid) == """
                |┌─ Servi… ─┐..|
                |│..........│..|
                |└──────────┘..|
                |..............|
                -- slots --
                |FFTTTTTTTTFF..|
                |F..........F..|
                |FFFFFFFFFFFF..|
                |..............|
                """
        )
    }

    @Test func `a box is clipped when the grid is too small`() {
        for rows in 0...3 {
            for columns in 0...7 {
                var grid = Grid(columns: columns, rows: rows)
                grid.box(grid.bounds, title: "Long title")
                grid.box(Rect(row: -1, column: -1, rows: 99, columns: 99), title: "x")
                #expect(grid.size == Size(columns: columns, rows: rows))
            }
        }
    }

    @Test func `drawing one grid onto another leaves no half glyphs`() {
        var small = Grid(columns: 4, rows: 1)
        small.write("日本", row: 0)
        var grid = Grid(columns: 6, rows: 1)
        grid.write("語語語", row: 0)
        grid.draw(small, row: 0, column: -1)
        #expect(grid.text == " 本 語")
        grid.draw(small, row: 0, column: 3)
        #expect(grid.text == " 本日")
    }
}
