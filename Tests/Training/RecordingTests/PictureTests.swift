import Basics
import Cells
import Testing
import Theming

@testable import Recording

struct PictureTests {
    private func export(_ path: String, idle: Double? = nil, _ frames: [(String, Int)]) throws
        -> String
    {
        var header = Asciicast(columns: 20, rows: 2)
        (header.title, header.idleLimit) = ("</title><script>", idle)
        var encoder = ScreenEncoder(ScreenEncoder.Format(path: path), header: header)
        let theme = try ThemeLibrary().theme(named: "dark")
        var bytes: [UInt8] = []
        for (text, second) in frames {
            var grid = Grid(columns: 20, rows: 2)
            grid.write("fixed", row: 0)
            grid.write(SafeText(sanitizing: text), row: 1, role: .bad)
            bytes += try encoder.bytes(for: .init(grid: grid, theme: theme), at: .seconds(second))
        }
        return String(decoding: bytes + (try encoder.ending(at: .seconds(99))), as: UTF8.self)
    }

    @Test(arguments: [("a.svg", "<svg "), ("a.HTML", "<!doctype"), ("a.cast", "{"), ("svg", "{")])
    func `the extension selects the format`(path: String, start: String) throws {
        #expect(try export(path, [("a", 0)]).hasPrefix(start))
    }

    @Test func `text from the cluster stays text`() throws {
        let page = try export("a.html", [("<script>&", 0)])
        #expect(!page.contains("<script") && page.contains("&#60;script&#62;&#38;"))
    }

    @Test func `animates only the rows that change, and shortens pauses`() throws {
        let svg = try export("a.svg", idle: 2, [("one", 0), ("two", 50)])
        #expect(svg.ranges(of: "fixed").count == 1 && svg.ranges(of: "<animate").count == 2)
        #expect(
            svg.contains(#"values="none;inline" keyTimes="0.000000000;0.500000000" dur="4.0s""#)
        )
    }

    @Test func `a wide character has its own position`() throws {
        #expect(try export("a.svg", [("a한b", 0)]).contains(#"<text x="27" y="32" textLength="9""#))
    }
}
