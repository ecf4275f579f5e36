import SwarmModel
import Basics

/// Parses durations as Go does, with Go's error messages.
///
/// - Source: Go's `time.ParseDuration`.
enum DurationFlag {
    static func read(_ text: String) throws(InvalidValue) -> Duration {
        if let duration = GoDuration.parse(text) { return duration }
        throw InvalidValue(complaint(text))
    }

    /// Parses a duration that must not be negative.
    static func positive(_ text: String) throws(InvalidValue) -> Duration {
        let duration = try read(text)
        if duration < .zero { throw InvalidValue("duration cannot be negative") }
        return duration
    }

    /// Returns Go's error message for the first invalid number or unit.
    private static func complaint(_ text: String) -> String {
        func isDigit(_ character: Character) -> Bool { ("0"..."9").contains(character) }
        var rest = text[...]
        if rest.first == "-" || rest.first == "+" { rest.removeFirst() }
        while !rest.isEmpty {
            let whole = rest.prefix(while: isDigit)
            rest = rest.dropFirst(whole.count)
            var fraction = rest.prefix(0)
            if rest.first == "." {
                fraction = rest.dropFirst().prefix(while: isDigit)
                rest = rest.dropFirst(fraction.count + 1)
            }
            if whole.isEmpty, fraction.isEmpty { break }
            let unit = rest.prefix { !isDigit($0) && $0 != "." }
            rest = rest.dropFirst(unit.count)
            if unit.isEmpty { return "time: missing unit in duration \(goQuoted(text))" }
            if GoDuration.parse("1\(unit)") == nil {
                return "time: unknown unit \(goQuoted(String(unit))) in duration \(goQuoted(text))"
            }
        }
        return "time: invalid duration \(goQuoted(text))"
    }
}
