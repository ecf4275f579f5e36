import Operations
import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel

/// One screen row of a log line, with either the line's own colors or the theme's styles.
enum LogRow: Sendable {
    /// The line's original text, with the colors that the application set, or else that of its level.
    case styled(StyledText, StyleRole)
    /// A formatted line, or a member of a JSON object.
    case line(Line)
    /// An event between two lines.
    case mark(LogMark)

    var text: SafeText {
        switch self {
        case .styled(let text, _): text.text
        case .line(let line): line.text
        case .mark(let mark): mark.text
        }
    }
}

extension LogView {
    /// Returns the rows for a line: one row, or several for a pretty-printed JSON object.
    func rows(of entry: LogEntry, columns: Int) -> [LogRow] {
        let text = entry.line.text
        let plain = { [LogRow.styled(StyledText(sanitizing: text), entry.level.role)] }
        switch json {
        case .formatted:
            let bare = entry.line.plainText
            if let line = ParsedLine(bare).formatted { return [.line(line)] }
            // In a narrow pane, the line's own timestamp would displace its message.
            guard !wraps, left == 0, bare.utf8.count > columns, let stamp = LogTimestamp(bare),
                stamp.range.count * 4 > columns
            else { return plain() }
            return [
                .styled(
                    StyledText(sanitizing: stamp.replaced(in: bare, by: "… ")),
                    entry.level.role
                )
            ]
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
                line += Span(value, entry.level.role)
            }
            return [.line(line)]
        }
    }
}
