import Basics
import Cells

extension Span {
    /// Creates the last span of a fix, which is empty if the fix has no command.
    init(command: SafeText) {
        self.init(command, .accent)
        isCommand = true
    }
}

// Wraps a line that ends with a command, so that a shell still reads the command as one.
extension Line {
    /// Set for stdout, where the terminal wraps a long line without a line break.
    @TaskLocal static var keepsFixesWhole = false

    func wrapped(before command: Span, toWidth width: Int, indent: Int) -> [Line] {
        if Self.keepsFixesWhole { return [self] }
        let head = Line(Array(spans.dropLast()))
        var lines =
            head.text.string.allSatisfy { $0 == " " }
            ? [] : head.wrapped(toWidth: width, indent: indent)
        if command.text.isEmpty { return lines }
        if let last = lines.last {
            let gap: Line = last.text.string.hasSuffix(" ") ? [] : [Span(SafeText.space)]
            let joined = last + gap + [command]
            if joined.width <= width { return lines.dropLast() + [joined] }
        }
        let margin = SafeText.space.repeated(
            indent + command.text.width <= width ? indent : min(indent, 4)
        )
        var rows: [SafeText] = []
        for word in command.text.string.shellWords.map(\.safe) {
            // Each row leaves room for a space and a backslash.
            if let row = rows.last,
                row.width + word.width + 3 <= width || margin.width + command.text.width <= width
            {
                rows[rows.count - 1] = row + " " + word
            } else {
                rows.append(margin + word)
            }
        }
        for (index, row) in rows.enumerated() {
            let text = index < rows.count - 1 ? row + " \\" : row
            lines += Line(text, command.role).wrapped(toWidth: width, indent: 0)
        }
        return lines
    }
}

extension String {
    /// The text split at the spaces outside single quotes, with a trailing comment as one word.
    fileprivate var shellWords: [String] {
        var words = [""]
        var isQuoted = false
        var isComment = false
        var isEscaped = false
        for character in self {
            if character == " ", !isQuoted, !isComment {
                words.append("")
                continue
            }
            if character == "'", !isEscaped { isQuoted.toggle() }
            isEscaped = character == "\\" && !isQuoted
            if character == "#", words[words.count - 1].isEmpty { isComment = true }
            words[words.count - 1].append(character)
        }
        return words.filter { !$0.isEmpty }
    }
}
