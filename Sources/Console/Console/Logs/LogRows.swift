import Basics
import Cells
import Localization
import Reports
import SwarmModel

/// One screen row of a log line, with either the line's own colors or the theme's styles.
enum LogRow: Sendable {
    /// The line's original text, with the colors that the application set.
    case styled(StyledText)
    /// A member of a JSON object.
    case line(Line)

    var text: SafeText {
        switch self {
        case .styled(let text): text.text
        case .line(let line): line.text
        }
    }
}

extension LogView {
    /// Returns the rows for a line: one row, or several for a pretty-printed JSON object.
    func rows(of text: String) -> [LogRow] {
        let plain = { [LogRow.styled(StyledText(sanitizing: text))] }
        switch json {
        case .raw: return plain()
        case .pretty:
            guard let object = JSONValue(logLine: text) else { return plain() }
            return object.lines().map { .line($0) }
        case .fields(let names):
            guard let object = JSONValue(logLine: text) else { return plain() }
            let found = names.compactMap { name in object.value(at: name).map { (name, $0.brief) } }
            guard !found.isEmpty else { return plain() }
            var line = Line()
            for (index, (name, value)) in found.enumerated() {
                line += Span((index > 0 ? "  " : "") + name + "=", .dim)
                line += Span(value)
            }
            return [.line(line)]
        }
    }
}
