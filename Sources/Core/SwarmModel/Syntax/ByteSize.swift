import Basics

/// Parses a byte size as Docker does, in powers of 1024: `100M`, `1g`, `64 kib`, `1.5G` or `4096`.
///
/// - Source: docker/go-units `size.go`: `RAMInBytes`.
package enum ByteSize {
    private static let powers: [Character: Double] = [
        "k": 0x1p10, "m": 0x1p20, "g": 0x1p30, "t": 0x1p40, "p": 0x1p50,
    ]

    package static func parse(_ text: String) throws(InvalidValue) -> Int64 {
        let shown = SafeText(sanitizing: String(text.prefix(60))).string
        guard let last = text.lastIndex(where: { $0.isDigit || $0 == "." || $0 == " " }) else {
            throw InvalidValue("invalid size: '\(shown)'")
        }
        let digits = text[last] == " " ? text[..<last] : text[...last]
        let suffix = text[text.index(after: last)...].lowercased()
        guard let number = GoNumber.parse(digits) else {
            let cause = Double(digits)?.isInfinite == true ? "value out of range" : "invalid syntax"
            throw InvalidValue("strconv.ParseFloat: parsing \"\(digits)\": \(cause)")
        }
        if number < 0 { throw InvalidValue("invalid size: '\(shown)'") }
        guard let letter = suffix.first, suffix != "b" else { return whole(number) }
        guard let power = powers[letter], ["", "b", "ib"].contains(String(suffix.dropFirst()))
        else {
            throw InvalidValue("invalid suffix: '\(suffix)'")
        }
        return whole(number * power)
    }

    /// Parses a size in powers of 1000, as Docker prints it: `73MB`, `107.4 GB` or `4096`.
    package static func decimal(_ text: String, atMost limit: Int64) -> Int64? {
        let digits = text.prefix { $0.isDigit || $0 == "." }
        let units = ["": 1.0, "b": 1, "kb": 1e3, "mb": 1e6, "gb": 1e9, "tb": 1e12, "pb": 1e15]
        let unit = text.dropFirst(digits.count).filter { $0 != " " }.lowercased()
        guard let number = Double(digits), let factor = units[unit],
            number * factor <= Double(limit)
        else { return nil }
        return Int64((number * factor).rounded())
    }

    /// Truncates to an integer.
    ///
    /// An overflow gives the minimum value, as on the CPUs that Docker runs on.
    private static func whole(_ number: Double) -> Int64 {
        Int64(exactly: number.rounded(.towardZero)) ?? .min
    }
}
