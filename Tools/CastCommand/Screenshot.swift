import Foundation
import JourneyKit
import TerminalKit
import Theming

/// Renders the screen as an SVG image, as it was at a script's last caption.
final class Screenshot: JourneyWatcher {
    private static let cell = (width: 9, height: 18)

    private var screen = TerminalPicture(columns: 1, rows: 1)
    private(set) var svg = ""

    func began(columns: Int, rows: Int) { screen = TerminalPicture(columns: columns, rows: rows) }
    func wrote(_ bytes: ArraySlice<UInt8>) { screen.feed(bytes) }
    func typed(_: [UInt8]) {}

    func addCaption(_ caption: String) {
        let (width, height) = (screen.columns * Self.cell.width, screen.rows * Self.cell.height)
        let head = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(width) \(height)" \
            font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="15">
            <title>\(Self.escaped(caption))</title>
            """
        let rows = (0..<screen.rows).map(elements)
        svg = ([head] + rows.map(\.backgrounds) + rows.map(\.text) + ["</svg>\n"])
            .joined(separator: "\n")
    }

    private func elements(ofRow row: Int) -> (backgrounds: String, text: String) {
        var (backgrounds, text, start) = ("", "", 0)
        let cells = (0..<screen.columns).compactMap { screen.cell(row: row, column: $0) }
        let (width, height) = Self.cell
        while start < cells.count {
            let pen = cells[start].pen
            let run = cells[start...].prefix { $0.pen == pen }
            var colors = (Self.hex(pen.foreground) ?? "#fff", Self.hex(pen.background) ?? "#000")
            if pen.isReversed { colors = (colors.1, colors.0) }
            backgrounds += """
                <rect x="\(start * width)" y="\(row * height)" width="\(run.count * width)" \
                height="\(height)" fill="\(colors.1)" shape-rendering="crispEdges"/>
                """
            start = run.endIndex
            // Some renderers drop leading spaces, so the text starts at the first visible cell.
            let visible = run.drop { $0.text == " " }
            let characters = visible.map(\.text).joined()
            guard !visible.isEmpty else { continue }
            // The fixed length lines the columns up in any font.
            text += """
                <text x="\(visible.startIndex * width)" y="\((row + 1) * height - 4)" \
                textLength="\(visible.count * width)" fill="\(colors.0)"\
                \(pen.isBold ? #" font-weight="bold""# : "")>\
                \(Self.escaped(characters).replacing(" ", with: "\u{A0}"))</text>
                """
        }
        return (backgrounds, text)
    }

    private static func hex(_ color: Pen.Color?) -> String? {
        switch color {
        case nil: nil
        case .palette(let index): RGB(palette: UInt8(index)).hex
        case .rgb(let red, let green, let blue): String(format: "#%02x%02x%02x", red, green, blue)
        }
    }

    private static func escaped(_ text: String) -> String {
        text.replacing("&", with: "&amp;").replacing("<", with: "&lt;")
    }
}
