/// Parses and formats floating-point numbers as Go does.
package enum GoNumber {
    /// Parses a decimal or hexadecimal number, allowing underscores between digits.
    ///
    /// Returns `nil` if the number is invalid or too large.
    ///
    /// - Source: Go's `strconv.ParseFloat`.
    package static func parse(_ text: some StringProtocol) -> Double? {
        let word = text.lowercased()
        if ["nan", "inf", "+inf", "-inf", "infinity", "+infinity", "-infinity"].contains(word) {
            return Double(word)
        }
        guard let digits = withoutSeparators(word),
            digits.utf8.allSatisfy({ "0123456789abcdefpx+-.".utf8.contains($0) }),
            !digits.contains("x") || digits.contains("p"), let value = Double(digits),
            value.isFinite
        else { return nil }
        return value
    }

    /// Removes underscores between digits, or returns `nil` if an underscore appears anywhere else.
    package static func withoutSeparators(_ text: String) -> String? {
        let parts = text.split(separator: "_", omittingEmptySubsequences: false)
        let isFine = zip(parts, parts.dropFirst()).allSatisfy { before, after in
            let isPrefix = ["0x", "0b", "0o"].contains(before.lowercased())
            return (before.last?.isHexDigit == true || isPrefix) && after.first?.isHexDigit == true
        }
        return isFine ? parts.joined() : nil
    }

    /// Formats a number like `%v`, which Docker uses to convert numbers to strings: `1.5`, `1e+06`.
    package static func text(_ value: Double) -> String {
        if value.isNaN { return "NaN" }
        if value.isInfinite { return value < 0 ? "-Inf" : "+Inf" }
        return text(value, wholeDigits: 6)
    }

    /// Formats a number for JSON.
    package static func json(_ value: Float) -> String { text(value, wholeDigits: 21) }

    private static func text<Value: BinaryFloatingPoint & CustomStringConvertible>(
        _ value: Value,
        wholeDigits: Int
    ) -> String {
        if value == 0 { return value.sign == .minus ? "-0" : "0" }
        let (digits, exponent) = shortest(value.magnitude)
        let sign = value < 0 ? "-" : ""
        if exponent < -4 || exponent >= wholeDigits { return sign + scientific(digits, exponent) }
        return sign + plain(digits, exponent)
    }

    /// Returns the shortest digits that round-trip to the value, and the decimal exponent of the
    /// first digit.
    private static func shortest(
        _ value: some CustomStringConvertible
    ) -> (digits: [Character], exponent: Int) {
        let parts = "\(value)".split(separator: "e")
        let mantissa = parts[0].split(separator: ".", omittingEmptySubsequences: false)
        var exponent = parts.count > 1 ? Int(parts[1]) ?? 0 : 0
        exponent += mantissa[0].count - 1
        var digits = Array(mantissa.joined())
        while digits.count > 1, digits.first == "0" {
            digits.removeFirst()
            exponent -= 1
        }
        while digits.count > 1, digits.last == "0" { digits.removeLast() }
        return (digits, exponent)
    }

    private static func scientific(_ digits: [Character], _ exponent: Int) -> String {
        let fraction = digits.count > 1 ? "." + String(digits.dropFirst()) : ""
        let magnitude = exponent.magnitude
        let power = magnitude < 10 ? "0\(magnitude)" : "\(magnitude)"
        return "\(digits[0])\(fraction)e\(exponent < 0 ? "-" : "+")\(power)"
    }

    private static func plain(_ digits: [Character], _ exponent: Int) -> String {
        if exponent < 0 {
            return "0." + String(repeating: "0", count: -exponent - 1) + String(digits)
        }
        let whole = exponent + 1
        if digits.count <= whole {
            return String(digits) + String(repeating: "0", count: whole - digits.count)
        }
        return String(digits.prefix(whole)) + "." + String(digits.dropFirst(whole))
    }
}

extension Character {
    /// Whether the character is an ASCII digit.
    package var isDigit: Bool { ("0"..."9").contains(self) }
}
