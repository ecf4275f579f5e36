import Basics
import Procedures
import Reports

/// Text for stdout or stderr, in which the only control sequences are skep's own.
struct TerminalText: ExpressibleByStringLiteral {
    /// Returns to the start of the line and erases it.
    static let eraseLine = TerminalText(trusted: "\r\u{1B}[K")

    private(set) var string: String

    /// Replaces the characters that can control a terminal or reorder text with `\uXXXX`.
    ///
    /// Newlines and tabs are kept. The escapes have the same meaning in a JSON string, so JSON
    /// output keeps its value.
    init(_ raw: String) {
        guard raw.unicodeScalars.contains(where: Self.isUnsafe) else {
            string = raw
            return
        }
        string = ""
        for scalar in raw.unicodeScalars {
            if Self.isUnsafe(scalar) {
                string += "\\u" + scalar.value.hexadecimal(width: 4).suffix(4)
            } else {
                string.unicodeScalars.append(scalar)
            }
        }
    }

    /// A message that can quote a log.
    init(quoting message: String) { self.init(Self.withoutRunnerCommands(message)) }

    init(stringLiteral value: String) { self.init(value) }

    init(_ text: SafeText, color: CommandReport.Color? = nil) {
        let plain = Self.withoutRunnerCommands(text.string)
        string = color.map { "\u{1B}[\($0.ansiCode)m\(plain)\u{1B}[0m" } ?? plain
    }

    init(_ log: PrintedLog) { string = log.string }

    init(joining parts: [TerminalText]) { string = parts.map(\.string).joined() }

    private init(trusted: String) { string = trusted }

    /// A CI runner obeys lines such as `::stop-commands::x` and `##vso[…]`, also in a quoted log.
    private static func withoutRunnerCommands(_ text: String) -> String {
        let pairs = zip(text.utf8, text.utf8.dropFirst())
        guard pairs.contains(where: { $0 == $1 && "#:".utf8.contains($0) }) else { return text }
        return text.replacing(#/(?m)^([ \t]*)::(?=[a-z-]+[^\n]*::)/#) { $0.1 + "\\u003a:" }
            .replacing(#/##(vso|teamcity)?\[/#) { $0.0.dropLast() + "\\u005b" }
    }

    private static func isUnsafe(_ scalar: Unicode.Scalar) -> Bool {
        switch scalar.value {
        case 0x09, 0x0A: false
        case 0..<0x20, 0x7F...0x9F, 0x061C, 0x200E, 0x200F, 0x2028...0x202E, 0x2066...0x2069: true
        default: false
        }
    }

    var withoutTrailingSpaces: TerminalText {
        TerminalText(trusted: String(string.reversed().drop { $0 == " " }.reversed()))
    }

    static func + (left: TerminalText, right: TerminalText) -> TerminalText {
        TerminalText(trusted: left.string + right.string)
    }
}
