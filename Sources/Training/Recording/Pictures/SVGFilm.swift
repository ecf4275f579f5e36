import Basics
package import Cells
package import Theming

/// A screen or a sequence of screens as an SVG image or an HTML page.
///
/// Only the rows that change are stored. SMIL animates them, which also works in an `img` element,
/// where scripts do not run.
package struct SVGFilm: Sendable {
    /// One version of a row, and the time during which it is visible.
    private struct RowVersion: Sendable {
        let row: SVGRow
        let start: Duration
        var end: Duration?
    }

    /// How long the last screen stays before the film starts again.
    private static let rest = Duration.seconds(2)

    private let title: String
    private var takes: [RowVersion] = []
    /// The index in `takes` of each visible row.
    private var visible: [Int] = []
    private var size = Size(columns: 1, rows: 1)
    private var colors: SVGColors?
    private var last: (grid: Grid, theme: Theme)?
    private var length = Duration.zero

    package init(title: String) { self.title = title }

    /// Adds a screen at a time that is not earlier than that of the previous screen.
    package mutating func add(_ grid: Grid, theme: Theme, at time: Duration) {
        let old = last.flatMap { $0.theme == theme && $0.grid.size == grid.size ? $0.grid : nil }
        let rows = (0..<grid.rows).map { row in
            old?.rowEquals(row, in: grid) == true
                ? takes[visible[row]].row : SVGRow(grid, row: row, theme: theme)
        }
        add(rows, columns: grid.columns, on: SVGColors(of: theme), at: time)
        last = (grid, theme)
    }

    package mutating func add(
        _ rows: [SVGRow],
        columns: Int,
        on colors: SVGColors,
        at time: Duration
    ) {
        size = Size(columns: max(size.columns, columns), rows: max(size.rows, rows.count))
        (self.colors, length) = (colors, time)
        var next: [Int] = []
        for (number, row) in rows.enumerated() {
            let isSame = number < visible.count && takes[visible[number]].row == row
            if !isSame { takes.append(RowVersion(row: row, start: time)) }
            next.append(isSame ? visible[number] : takes.count - 1)
        }
        for index in visible where !next.contains(index) { takes[index].end = time }
        visible = next
    }

    private var isAnimated: Bool { length > .zero }
    private var seconds: Double { (length + Self.rest) / .seconds(1) }

    package var svg: String {
        let (width, height) = (size.columns * SVGRow.cell.width, size.rows * SVGRow.cell.height)
        let head = """
            <svg xmlns="http://www.w3.org/2000/svg" viewBox="0 0 \(width) \(height)" \
            font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="15" \
            shape-rendering="crispEdges">
            <title>\(SVGRow.escaped(title))</title>
            <rect width="\(width)" height="\(height)" fill="\(colors?.background ?? "#000000")"/>
            """
        let shown = takes.filter { !$0.row.markup.isEmpty && $0.end != $0.start }
        return ([head] + shown.map(element) + ["</svg>\n"]).joined(separator: "\n")
    }

    private func element(_ take: RowVersion) -> String {
        guard take.start > .zero || take.end != nil else { return take.row.markup }
        var steps = [(Duration.zero, take.start > .zero ? "none" : "inline")]
        if take.start > .zero { steps.append((take.start, "inline")) }
        if let end = take.end { steps.append((end, "none")) }
        let times = steps.map { time, _ in
            // SMIL's numbers have no exponent.
            "0." + String(1_000_000_000 + Int(time / (length + Self.rest) * 1e9)).dropFirst()
        }
        return """
            <g display="\(steps[0].1)"><animate attributeName="display" calcMode="discrete" \
            values="\(steps.map(\.1).joined(separator: ";"))" keyTimes="\(times.joined(separator: ";"))" \
            dur="\(seconds)s" repeatCount="indefinite"/>\(take.row.markup)</g>
            """
    }

    /// A page that needs no other file, with controls if the film is animated.
    package var html: String {
        """
        <!doctype html>
        <html lang="en"><meta charset="utf-8"><meta name="viewport" content="width=device-width">
        <title>\(SVGRow.escaped(title))</title>
        <style>
        body { margin: 0; height: 100vh; display: flex; flex-direction: column; font: 16px sans-serif;
            background: \(colors?.background ?? "#000000"); color: \(colors?.text ?? "#ffffff") }
        svg { flex: 1; min-height: 0 } p { display: flex; gap: 1em; margin: .5em 1em }
        button { width: 5em } input { flex: 1 }
        </style>
        \(svg)\(isAnimated ? controls : "")</html>

        """
    }

    private var controls: String {
        """
        <p><button>Pause</button>
        <input type="range" aria-label="Position" max="\(seconds - 0.01)" step="any"><output></output></p>
        <script>
        const [film, button, slider, clock] =
            ["svg", "button", "input", "output"].map((name) => document.querySelector(name));
        const position = () => film.getCurrentTime() % \(seconds);
        const seek = (time) => film.setCurrentTime(Math.max(0, Math.min(time, slider.max)));
        button.onclick = () => film.animationsPaused() ? film.unpauseAnimations() : film.pauseAnimations();
        slider.oninput = () => seek(slider.valueAsNumber);
        onkeydown = (event) => {
            const step = { ArrowLeft: -5, ArrowRight: 5 }[event.key];
            if (step) seek(position() + step);
            else if (event.key === " ") button.onclick();
            else return;
            event.preventDefault();
        };
        setInterval(() => {
            slider.value = position();
            button.textContent = film.animationsPaused() ? "Play" : "Pause";
            clock.value = new Date(position() * 1000).toISOString().slice(11, 19);
        }, 100);
        </script>

        """
    }
}
