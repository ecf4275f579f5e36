import Basics
package import Cells
import Localization
import SwarmModel

extension ParsedLine {
    /// A structured line as its level, its message and its other fields, or `nil` for other lines.
    package var formatted: Line? {
        guard isStructured else { return nil }
        let label = (level?.label ?? "").safe.padded(toWidth: 6)
        let text = JSONValue.escapingControls(message)
        var line: Line = [
            Span(label, level == .info ? .dim : level.role, level.isAtLeast(.warning) ? .bold : []),
            Span(text, level.role),
        ]
        for (index, field) in details.enumerated() {
            let gap = index > 0 ? " " : (text.isEmpty ? "" : "  ")
            let value = JSONValue.escapingControls(field.value)
            let needsQuotes = value.isEmpty || value.utf8.contains(UInt8(ascii: " "))
            line += Span(gap + JSONValue.escapingControls(field.key) + "=", .dim)
            line += Span(needsQuotes ? "\"" + value + "\"" : value)
        }
        return line
    }
}

extension LogLevel? {
    /// The style of a line with this level.
    package var role: StyleRole {
        switch self {
        case .error, .fatal: .bad
        case .warning: .warn
        case .debug: .dim
        case .info, nil: .text
        }
    }
}
