import Basics
import Cells
package import Theming

/// One row of a screen as SVG elements.
package struct SVGRow: Hashable, Sendable {
    /// Adjacent cells that look the same.
    package struct Run: Sendable {
        let columns: Range<Int>
        let text: String
        let style: ResolvedStyle

        package init(columns: Range<Int>, text: String, style: ResolvedStyle) {
            (self.columns, self.text, self.style) = (columns, text, style)
        }
    }

    static let cell = (width: 9, height: 18)

    let markup: String

    /// - Parameters:
    ///   - runs: The row's contents. Their text must have no control characters.
    ///   - row: The position on the screen.
    ///   - plain: The colors of the screen.
    package init(_ runs: [Run], row: Int, on plain: SVGColors) {
        let (width, height) = Self.cell
        var (backgrounds, texts) = ("", "")
        for run in runs {
            let attributes = run.style.attributes
            var ansi = SVGColors.hex(run.style.foreground) ?? plain.text
            var paper = SVGColors.hex(run.style.background) ?? plain.background
            if attributes.contains(.reverse) { swap(&ansi, &paper) }
            let (x, length) = (run.columns.lowerBound * width, run.columns.count * width)
            if paper != plain.background {
                backgrounds +=
                    #"<rect x="\#(x)" y="\#(row * height)" width="\#(length)" height="\#(height)" fill="\#(paper)"/>"#
            }
            guard run.text.contains(where: { $0 != " " }) else { continue }
            let looks: [(CellAttributes, String)] = [
                (.bold, #" font-weight="bold""#), (.dim, #" opacity=".7""#),
                (.underline, #" text-decoration="underline""#),
            ]
            // The fixed length lines the columns up in any font.
            texts +=
                #"<text x="\#(x)" y="\#((row + 1) * height - 4)" textLength="\#(length)" fill="\#(ansi)""#
            texts += looks.filter { attributes.contains($0.0) }.map(\.1).joined()
            texts += ">" + Self.escaped(run.text).replacing(" ", with: "\u{A0}") + "</text>"
        }
        markup = backgrounds + texts
    }

    init(_ grid: Grid, row: Int, theme: Theme) {
        let cells = Array(grid.row(row))
        var runs: [Run] = []
        var start = 0
        while start < cells.count {
            // Fonts differ in the width of wide glyphs, so each gets its own position.
            let isWide = { (index: Int) in
                index + 1 < cells.count && cells[index + 1].isContinuation
            }
            let rest = (start + 1..<cells.count).first {
                isWide($0) || cells[$0].lookBits != cells[start].lookBits
            }
            let end = isWide(start) ? start + 2 : rest ?? cells.count
            let text = String(cells[start..<end].compactMap(\.character))
            runs.append(Run(columns: start..<end, text: text, style: theme.style(of: cells[start])))
            start = end
        }
        self.init(runs, row: row, on: SVGColors(of: theme))
    }

    /// Escapes text for XML and HTML, and drops the characters that XML 1.0 does not allow.
    static func escaped(_ text: String) -> String {
        var escaped = ""
        for scalar in text.unicodeScalars
        where scalar >= " " && !(0xFFFE...0xFFFF).contains(scalar.value) {
            escaped +=
                "&<>\"".unicodeScalars.contains(scalar) ? "&#\(scalar.value);" : String(scalar)
        }
        return escaped
    }
}

/// The colors of an empty screen.
package struct SVGColors: Hashable, Sendable {
    let text: String
    let background: String

    package init(of theme: Theme) {
        let (style, isDark) = (theme.style(for: .text, depth: .trueColor), theme.kind == .dark)
        text = Self.hex(style.foreground) ?? (isDark ? "#e5e5e5" : "#000000")
        background = Self.hex(style.background) ?? (isDark ? "#000000" : "#ffffff")
    }

    static func hex(_ color: ColorValue) -> String? {
        switch color {
        case .standard: nil
        case .palette(let index): RGB(palette: index).hex
        case .rgb(let rgb): rgb.hex
        }
    }
}

extension Theme {
    /// Returns a cell's style in true color.
    func style(of cell: Cell) -> ResolvedStyle {
        var style = style(for: cell.role, depth: .trueColor)
        style.attributes.formUnion(cell.attributes)
        if let index = cell.foreground { style.foreground = .palette(index) }
        if let index = cell.background { style.background = .palette(index) }
        return style
    }
}
