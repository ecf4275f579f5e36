package import Basics
import PureCalls

/// A time format such as `yyyy-MM-dd HH:mm:ss.SSS`.
///
/// Other characters are copied unchanged.
package struct TimeFormat: Hashable, Sendable {
    private enum Part: Hashable, Sendable {
        /// A conversion of `strftime`.
        case field(String)
        case fraction(digits: Int)
        case literal(String)
    }

    // The tokens, longest first, so that `MMM` is not parsed as `MM` and `M`.
    private static let tokens: [(text: String, part: Part)] = [
        ("yyyy", .field("%Y")), ("MMM", .field("%b")), ("MM", .field("%m")), ("dd", .field("%d")),
        ("HH", .field("%H")), ("mm", .field("%M")), ("ss", .field("%S")),
        ("SSSSSS", .fraction(digits: 6)), ("SSS", .fraction(digits: 3)),
    ]

    private let parts: [Part]

    package init(_ format: String) {
        var parts: [Part] = []
        var rest = format[...]
        while let first = rest.first {
            if let token = Self.tokens.first(where: { rest.hasPrefix($0.text) }) {
                parts.append(token.part)
                rest = rest.dropFirst(token.text.count)
            } else {
                parts.append(.literal(String(first)))
                rest = rest.dropFirst()
            }
        }
        self.parts = parts
    }

    /// Formats a time in UTC.
    package func text(of time: WallTime) -> String {
        let calendar = time.calendar
        var text = ""
        for part in parts {
            switch part {
            case .literal(let letters): text += letters
            case .field(let conversion): text += calendar.formatted(conversion)
            case .fraction(let digits):
                text += String(1_000_000_000 + time.fraction).dropFirst().prefix(digits)
            }
        }
        return text
    }
}
