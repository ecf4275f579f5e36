import SwarmModel
/// Resolves plain scalars like Docker's YAML parser: `yes` is a string, `010` is eight, and `08` is
/// a float.
///
/// - Source: go-yaml v3 `resolve.go`.
enum ScalarResolution {
    static func content(ofPlain text: String) -> YAMLNode.Content {
        switch text {
        case "", "~", "null", "Null", "NULL": return .null
        case "true", "True", "TRUE": return .boolean(true)
        case "false", "False", "FALSE": return .boolean(false)
        case ".inf", ".Inf", ".INF", "+.inf", "+.Inf", "+.INF": return .number(.infinity)
        case "-.inf", "-.Inf", "-.INF": return .number(-.infinity)
        case ".nan", ".NaN", ".NAN": return .number(.nan)
        default: break
        }
        guard let first = text.utf8.first, "+-.0123456789".utf8.contains(first) else {
            return .text(text)
        }
        if first == UInt8(ascii: ".") { return decimal(text) ?? .text(text) }
        if let date = YAMLDate(text) { return .date(date) }
        let digits = text.replacing("_", with: "")
        return whole(digits) ?? decimal(digits) ?? .text(text)
    }

    /// Parses a decimal integer, an integer with a `0x`, `0b` or `0o` prefix, or octal with a
    /// leading zero.
    private static func whole(_ text: String) -> YAMLNode.Content? {
        var rest = Substring(text)
        let symbol = rest.first.flatMap { "+-".contains($0) ? $0 : nil }
        if symbol != nil { rest.removeFirst() }
        var radix = 10
        if rest.first == "0", rest.utf8.count > 1 {
            let prefixes: [Character: Int] = ["x": 16, "X": 16, "b": 2, "B": 2, "o": 8, "O": 8]
            let prefix = prefixes[rest.dropFirst().first ?? " "]
            radix = prefix ?? 8
            rest = rest.dropFirst(prefix == nil ? 1 : 2)
        }
        // Swift accepts a sign after the prefix, but Go does not.
        guard rest.first?.isHexDigit == true, rest.first?.isASCII == true else { return nil }
        if let value = Int64((symbol == "-" ? "-" : "") + rest, radix: radix) {
            return .integer(value)
        }
        return symbol == nil ? UInt64(rest, radix: radix).map { .large($0) } : nil
    }

    /// Parses `[-+]?(\.[0-9]+|[0-9]+(\.[0-9]*)?)([eE][-+]?[0-9]+)?` if the value is in range.
    private static func decimal(_ text: String) -> YAMLNode.Content? {
        var rest = Substring(text)
        if rest.first == "-" || rest.first == "+" { rest = rest.dropFirst() }
        let whole = rest.prefix(while: \.isDigit).count
        rest = rest.dropFirst(whole)
        var fraction = 0
        if rest.first == "." {
            fraction = rest.dropFirst().prefix(while: \.isDigit).count
            rest = rest.dropFirst(fraction + 1)
        }
        guard whole + fraction > 0 else { return nil }
        if rest.first == "e" || rest.first == "E" {
            rest = rest.dropFirst()
            if rest.first == "-" || rest.first == "+" { rest = rest.dropFirst() }
            guard !rest.isEmpty else { return nil }
            rest = rest.drop(while: \.isDigit)
        }
        guard rest.isEmpty, let value = Double(text), value.isFinite else { return nil }
        return .number(value)
    }
}
