import Basics
import Cells
import Reports
import SwarmModel

/// Highlights the key in a line of indented JSON.
enum JSONLine {
    static func line(_ text: String) -> Line {
        guard let colon = keyEnd(text) else { return Line(text) }
        let key = String(text[..<colon])
        return [Span(key, .accent), Span(String(text[colon...]), .text)]
    }

    /// Returns the index after the key's closing quote, or `nil` if the line has no key.
    private static func keyEnd(_ text: String) -> String.Index? {
        let body = text.drop { $0 == " " }
        guard body.first == "\"" else { return nil }
        var isEscaped = false
        for index in body.indices.dropFirst() {
            let character = body[index]
            if isEscaped {
                isEscaped = false
            } else if character == "\\" {
                isEscaped = true
            } else if character == "\"" {
                let after = body.index(after: index)
                return after < body.endIndex && body[after] == ":" ? after : nil
            }
        }
        return nil
    }
}
