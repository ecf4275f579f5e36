import SwarmModel
import Basics

/// Parses numbers as Go's `strconv` does, with Go's error messages.
enum NumberFlag {
    private enum ParseError: Error {
        case syntax, range

        var text: String {
            switch self {
            case .syntax: "invalid syntax"
            case .range: "value out of range"
            }
        }
    }

    /// Parses an unsigned integer, including forms such as `0x10`, `0b11`, `017` and `1_000`.
    static func unsigned(_ text: String) throws(InvalidValue) -> UInt64 {
        do throws(ParseError) {
            return try magnitude(text[...])
        } catch {
            throw failure("ParseUint", text, error)
        }
    }

    static func unsigned32(_ text: String) throws(InvalidValue) -> UInt32 {
        if let number = UInt32(exactly: try unsigned(text)) { return number }
        throw failure("ParseUint", text, .range)
    }

    /// Parses a signed integer, including forms such as `0x10`, `0b11`, `017` and `1_000`.
    static func signed(_ text: String) throws(InvalidValue) -> Int64 {
        do throws(ParseError) {
            return try withSign(text, magnitude)
        } catch {
            throw failure("ParseInt", text, error)
        }
    }

    private static func withSign(
        _ text: String,
        _ read: (Substring) throws(ParseError) -> UInt64
    ) throws(ParseError) -> Int64 {
        let isNegative = text.hasPrefix("-")
        let size = try read(isNegative || text.hasPrefix("+") ? text.dropFirst() : text[...])
        if isNegative, size == Int64.min.magnitude { return .min }
        guard let value = Int64(exactly: size) else { throw .range }
        return isNegative ? -value : value
    }

    /// Parses decimal digits only, as Docker does for the replica count in `scale`.
    static func decimal(_ text: String) throws(InvalidValue) -> UInt64 {
        do throws(ParseError) {
            return try digits(text[...], radix: 10)
        } catch {
            throw failure("ParseUint", text, error)
        }
    }

    /// Parses decimal digits with an optional sign.
    static func signedDecimal(_ text: String) throws(InvalidValue) -> Int64 {
        do throws(ParseError) {
            return try withSign(text) { digits throws(ParseError) in
                try Self.digits(digits, radix: 10)
            }
        } catch {
            throw failure("ParseInt", text, error)
        }
    }

    /// Parses digits in the given base, as needed for permission bits.
    static func unsigned(_ text: String, radix: Int) throws(InvalidValue) -> UInt64 {
        do throws(ParseError) {
            return try digits(text[...], radix: radix)
        } catch {
            throw failure("ParseUint", text, error)
        }
    }

    static func float(_ text: String) throws(InvalidValue) -> Float {
        let number = Float(try double(text))
        if number.isInfinite, !text.lowercased().contains("inf") {
            throw failure("ParseFloat", text, .range)
        }
        return number
    }

    static func double(_ text: String) throws(InvalidValue) -> Double {
        guard let number = Double(text) else { throw failure("ParseFloat", text, .syntax) }
        if number.isInfinite, !text.lowercased().contains("inf") {
            throw failure("ParseFloat", text, .range)
        }
        return number
    }

    private static func failure(_ reader: String, _ text: String, _ problem: ParseError)
        -> InvalidValue
    {
        InvalidValue("strconv.\(reader): parsing \(goQuoted(text)): \(problem.text)")
    }

    private static func magnitude(_ text: Substring) throws(ParseError) -> UInt64 {
        let bases: [(prefix: String, radix: Int)] = [("0x", 16), ("0b", 2), ("0o", 8)]
        let lower = text.lowercased()
        let base = bases.first { lower.hasPrefix($0.prefix) }
        let isOctal = base == nil && text.count > 1 && text.first == "0"
        let rest = text.dropFirst(base?.prefix.count ?? (isOctal ? 1 : 0))
        if text.hasPrefix("_") || rest.hasSuffix("_") || rest.contains("__") { throw .syntax }
        return try digits(
            rest.filter { $0 != "_" }[...],
            radix: base?.radix ?? (isOctal ? 8 : 10)
        )
    }

    private static func digits(_ text: Substring, radix: Int) throws(ParseError) -> UInt64 {
        let isNumber =
            !text.isEmpty
            && text.allSatisfy { $0.isASCII && ($0.hexDigitValue ?? radix) < radix }
        guard isNumber else { throw .syntax }
        guard let number = UInt64(text, radix: radix) else { throw .range }
        return number
    }
}
