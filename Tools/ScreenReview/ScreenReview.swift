import ScreenKit
import Basics
import Cells
import Foundation
import ProgramKit
import Theming

/// Shows changes to the tests' expected screens (golden files), in an HTML page and as rows in the
/// terminal.
@main
enum ScreenReview {
    private static let directory = "Tests/Console/ConsoleTests/Screens"
    private static let page = ".build/screens.html"

    static func main() throws {
        let changes = try git("status", "--porcelain", "--no-renames", "--", directory)
            .split(separator: "\n").map { String($0.dropFirst(3)) }
            .map { path in
                ScreenChange(
                    name: String(path.dropFirst(directory.count + 1)),
                    old: ScreenPicture((try? git("show", "HEAD:" + path)) ?? ""),
                    new: ScreenPicture((try? String(contentsOfFile: path, encoding: .utf8)) ?? "")
                )
            }
            .sorted { $0.rows.count > $1.rows.count }
        for change in changes { print(change.text) }
        let theme = try ThemeLibrary().theme(named: "dark")
        let body = changes.map { $0.html(theme) }.joined(separator: "\n")
        try Data((ScreenChange.head + body).utf8).write(to: URL(filePath: page))
        print("\(changes.count) screens changed; open \(page) to compare them side by side")
    }

    private static func git(_ arguments: String...) throws -> String {
        let result = try Command(["git"] + arguments).runHere()
        guard result.code == 0 else { throw ProgramError(result.errors) }
        return result.output
    }
}

/// A golden file: the rows of glyphs, followed by a style letter for each cell.
struct ScreenPicture {
    let rows: [String]
    let styles: [[Character]]

    init(_ text: String) {
        let parts = text.split(separator: "-- slots --\n", maxSplits: 1)
        func lines(_ part: Substring?) -> [String] {
            (part ?? "").split(separator: "\n").filter { $0.hasPrefix("|") }
                .map { String($0.dropFirst().dropLast()) }
        }
        rows = lines(parts.first)
        styles = lines(parts.count > 1 ? parts[1] : nil).map { Array($0) }
    }

    func isSame(as other: ScreenPicture, at row: Int) -> Bool {
        guard rows.indices.contains(row), other.rows.indices.contains(row) else { return false }
        return rows[row] == other.rows[row] && styles[row] == other.styles[row]
    }
}

struct ScreenChange {
    let name: String
    let old: ScreenPicture
    let new: ScreenPicture

    /// The indexes of the rows that differ.
    var rows: [Int] {
        (0..<max(old.rows.count, new.rows.count)).filter { !old.isSame(as: new, at: $0) }
    }

    /// The changed rows as a diff.
    ///
    /// If both lines are identical, only their colors changed.
    var text: String {
        let lines = rows.flatMap { row in
            [("-", old), ("+", new)].compactMap { symbol, picture in
                picture.rows.indices.contains(row) ? "  \(symbol) \(picture.rows[row])" : nil
            }
        }
        return ([name] + lines).joined(separator: "\n") + "\n"
    }

    static let head = """
        <!doctype html><meta charset="utf-8"><title>Changed screens</title>
        <style>body{background:#111;color:#ccc;font:13px monospace}pre{display:inline-block;
        vertical-align:top;margin:0 16px 24px 0;line-height:1.25}.changed{outline:1px solid #c80}</style>

        """

    func html(_ theme: Theme) -> String {
        let changed = Set(rows)
        let pictures = [old, new].map { picture in
            let lines = picture.rows.indices.map { row in
                let line = Self.line(picture.rows[row], picture.styles[row], theme)
                return changed.contains(row) ? "<span class=changed>\(line)</span>" : line
            }
            return "<pre>\(lines.joined(separator: "\n"))</pre>"
        }
        return "<h3>\(name)</h3>" + pictures.joined()
    }

    private static func line(_ glyphs: String, _ styles: [Character], _ theme: Theme) -> String {
        var column = 0
        var html = ""
        for glyph in glyphs {
            let letter = styles.indices.contains(column) ? styles[column] : "."
            let role = StyleRole.allCases.first { $0.letter == letter } ?? .text
            let style = theme.style(for: role, depth: .trueColor)
            let escaped = ["<": "&lt;", "&": "&amp;"][glyph] ?? String(glyph)
            html += "<span style=\"\(css(style))\">\(escaped)</span>"
            column += max(1, SafeText(sanitizing: String(glyph)).width)
        }
        return html
    }

    private static func css(_ style: ResolvedStyle) -> String {
        var css = ""
        if case .rgb(let color) = style.foreground { css += "color:\(color.hex);" }
        if case .rgb(let color) = style.background { css += "background:\(color.hex);" }
        if style.attributes.contains(.bold) { css += "font-weight:bold;" }
        return css
    }
}
