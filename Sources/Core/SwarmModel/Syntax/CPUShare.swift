/// Parses a number of CPU cores as Docker does: `0.5`, `1/4` or `2e-1`.
///
/// - Source: docker/cli `opts/opts.go`: `ParseCPUs`; Go's `big.Rat.SetString`.
package enum CPUShare {
    /// Returns the value in billionths of a core.
    package static func nanoCPUs(_ text: String) throws(InvalidValue) -> Int64 {
        guard let share = rational(text) else {
            throw InvalidValue("failed to parse \(text) as a rational number")
        }
        var (digits, exponent) = (share.digits, share.exponent + 9)
        if digits == 0 { return 0 }
        while exponent > 0, digits.magnitude < 1 << 90 {
            (digits, exponent) = (digits * 10, exponent - 1)
        }
        while exponent < 0, digits.isMultiple(of: 10) {
            (digits, exponent) = (digits / 10, exponent + 1)
        }
        guard exponent == 0, digits.isMultiple(of: share.divisor) else {
            throw InvalidValue("value is too precise")
        }
        return Int64(truncatingIfNeeded: digits / share.divisor)
    }

    /// The number `digits / divisor` multiplied by ten to the power of `exponent`.
    private typealias Rational = (digits: Int128, divisor: Int128, exponent: Int)

    private static func rational(_ text: String) -> Rational? {
        guard let text = GoNumber.withoutSeparators(text) else { return nil }
        let parts = text.split(separator: "/", maxSplits: 1, omittingEmptySubsequences: false)
        if parts.count > 1 {
            guard let digits = whole(parts[0], isOctalWithZero: true),
                parts[1].first?.isDigit == true,
                let divisor = whole(parts[1], isOctalWithZero: true), divisor > 0
            else { return nil }
            return (digits, divisor, 0)
        }
        return whole(text[...], isOctalWithZero: false).map { ($0, 1, 0) } ?? decimal(text[...])
    }

    private static func whole(_ text: Substring, isOctalWithZero: Bool) -> Int128? {
        let symbol = text.first.flatMap { "+-".contains($0) ? $0 : nil }
        var digits = text.dropFirst(symbol == nil ? 0 : 1).lowercased()
        var radix = 10
        for (prefix, base) in [("0x", 16), ("0b", 2), ("0o", 8)] where digits.hasPrefix(prefix) {
            digits.removeFirst(2)
            radix = base
        }
        if isOctalWithZero, radix == 10, digits.hasPrefix("0") { radix = 8 }
        guard digits.first?.isHexDigit == true else { return nil }
        return Int128((symbol == "-" ? "-" : "") + digits, radix: radix)
    }

    private static func decimal(_ text: Substring) -> Rational? {
        let halves = text.split(maxSplits: 1, omittingEmptySubsequences: false) {
            "eE".contains($0)
        }
        let parts = halves[0].split(separator: ".", maxSplits: 1, omittingEmptySubsequences: false)
        var fraction = parts.count > 1 ? parts[1] : ""
        guard let exponent = halves.count > 1 ? Int(halves[1]) : 0,
            (-1000...1000).contains(exponent),
            fraction.allSatisfy(\.isDigit)
        else { return nil }
        let hasFraction = !fraction.isEmpty
        while fraction.last == "0" { fraction.removeLast() }
        let symbol = parts[0].first.flatMap { "+-".contains($0) ? String($0) : nil } ?? ""
        let digits = parts[0].dropFirst(symbol.count)
        guard digits.allSatisfy(\.isDigit), hasFraction || !digits.isEmpty else { return nil }
        return Int128(symbol + "0" + digits + fraction).map { ($0, 1, exponent - fraction.count) }
    }
}
