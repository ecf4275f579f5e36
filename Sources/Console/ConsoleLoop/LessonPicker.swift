import Basics
package import Cells
package import Console
import Lessons
import Localization

/// The list from which the user opens a lesson.
package struct LessonPicker: ChoiceScreen {
    package enum Response: Hashable, Sendable {
        case open(name: String)
        case quit
    }

    private let lessons: [LessonEntry]
    private var index: Int

    /// Starts at the first lesson that is not complete.
    package init(_ lessons: [LessonEntry]) {
        self.lessons = lessons
        index = lessons.firstIndex { $0.reached < $0.steps } ?? 0
    }

    package mutating func press(_ key: Key) -> Response? {
        switch key {
        case .down, .character("j"): index += 1
        case .up, .character("k"): index -= 1
        case .pageDown: index += 10
        case .pageUp: index -= 10
        case .home, .character("g"): index = 0
        case .end, .character("G"): index = lessons.count
        case .enter where !lessons.isEmpty: return .open(name: lessons[index].name)
        case .escape, .character("q"), .control("c"): return .quit
        default: break
        }
        index = max(0, min(index, lessons.count - 1))
        return nil
    }

    package func view(size: Size) -> Grid {
        var grid = Grid(size: size)
        let (page, keys) = grid.bounds.splitBottom(1)
        let (frame, about) = page.splitBottom(size.rows >= 12 ? 2 : 0)
        grid.box(frame, title: LocalizedText("lessons").safe, focused: true)
        let list = frame.inset(1)
        // A row without an index is the heading of the challenges.
        var rows: [Int?] = Array(lessons.indices)
        if let first = lessons.firstIndex(where: \.isProblem) { rows.insert(nil, at: first) }
        let position = rows.firstIndex(of: index) ?? 0
        let top = max(0, min(position - list.rows / 2, rows.count - list.rows))
        for (offset, row) in rows.dropFirst(top).prefix(list.rows).enumerated() {
            let strip = list.rows(offset..<offset + 1)
            if let row {
                draw(lessons[row], on: &grid, in: strip)
            } else {
                grid.write(
                    LocalizedText("Troubleshooting challenges").safe,
                    row: strip.row,
                    column: strip.column + 1,
                    role: .heading,
                    in: strip
                )
            }
            if row == index { grid.restyle(strip, role: .cursor) }
        }
        let text = lessons.indices.contains(index) ? Self.translated(lessons[index].about) : ""
        for (row, line) in zip(about.rowRange, text.wrapped(toWidth: max(1, about.columns - 2))) {
            grid.write(line, row: row, column: 1, in: about)
        }
        grid.write(
            LocalizedText("up/down select · enter start · q quit").safe,
            row: keys.row,
            column: 1,
            role: .dim
        )
        return grid
    }

    private func draw(_ lesson: LessonEntry, on grid: inout Grid, in strip: Rect) {
        let number = SafeText(sanitizing: lesson.number.map { "\($0)" } ?? "-").padded(
            toWidth: 3,
            alignment: .trailing
        )
        let minutes: LocalizedText = lesson.minutes.map { "\($0) min" } ?? ""
        let progress =
            SafeText(sanitizing: "\(lesson.reached)/\(lesson.steps)")
            + minutes.safe.padded(toWidth: 8, alignment: .trailing)
        let (name, end) = strip.splitRight(progress.width + 1)
        let (symbol, role) = lesson.mark
        grid.write(
            SafeText(sanitizing: symbol),
            row: name.row,
            column: name.column + 1,
            role: role,
            in: name
        )
        let title = number + "  " + Self.translated(lesson.title)
        grid.write(
            title.truncated(toWidth: max(0, name.columns - 3)),
            row: name.row,
            column: name.column + 2,
            in: name
        )
        grid.write(progress, row: end.row, column: end.column, role: .dim, in: end)
    }

    private static func translated(_ text: LessonText) -> SafeText {
        let lines = text.text(in: Wording.language.rawValue).split(whereSeparator: \.isNewline)
        return SafeText(sanitizing: lines.joined(separator: " "))
    }
}
