import Cells
import Foundation
import JourneyKit
import Recording
import TerminalKit
import Theming

/// Renders the screen as an SVG image, as it was at a script's captions.
///
/// Several captions give an animation.
final class Screenshot: JourneyWatcher {
    private var screen = TerminalPicture(columns: 1, rows: 1)
    private var frames: [[SVGRow]] = []
    private(set) var svg = ""

    func began(columns: Int, rows: Int) { screen = TerminalPicture(columns: columns, rows: rows) }
    func wrote(_ bytes: ArraySlice<UInt8>) { screen.feed(bytes) }
    func typed(_: [UInt8]) {}

    func addCaption(_ caption: String) {
        guard let theme = try? ThemeLibrary().theme(named: "dark") else { return }
        let colors = SVGColors(of: theme)
        var film = SVGFilm(title: caption)
        frames.append((0..<screen.rows).map { SVGRow(runs(ofRow: $0), row: $0, on: colors) })
        for (index, rows) in frames.enumerated() {
            film.add(rows, columns: screen.columns, on: colors, at: .seconds(3 * index))
        }
        svg = film.svg
    }

    private func runs(ofRow row: Int) -> [SVGRow.Run] {
        var (runs, start) = ([SVGRow.Run](), 0)
        let cells = (0..<screen.columns).compactMap { screen.cell(row: row, column: $0) }
        while start < cells.count {
            let pen = cells[start].pen
            let run = cells[start...].prefix { $0.pen == pen }
            var style = ResolvedStyle(
                foreground: Self.value(pen.foreground),
                background: Self.value(pen.background)
            )
            if pen.isBold { style.attributes.insert(.bold) }
            if pen.isReversed { style.attributes.insert(.reverse) }
            runs.append(
                SVGRow.Run(columns: run.indices, text: run.map(\.text).joined(), style: style)
            )
            start = run.endIndex
        }
        return runs
    }

    private static func value(_ color: Pen.Color?) -> ColorValue {
        switch color {
        case nil: .standard
        case .palette(let index): .palette(UInt8(index))
        case .rgb(let red, let green, let blue): .rgb(RGB(UInt8(red), UInt8(green), UInt8(blue)))
        }
    }
}
