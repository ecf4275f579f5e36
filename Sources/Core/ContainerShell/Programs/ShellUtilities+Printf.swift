// `printf`.
extension ShellUtilities {
    mutating func printf(_ arguments: [String]) throws(ShellError) {
        guard let format = arguments.first else {
            throw ShellError(message: "printf: a format is missing", code: 1)
        }
        var values = arguments.dropFirst()
        repeat {
            let before = values.count
            if !write(format, &values) { return }
            // The format is reused as long as it consumes arguments.
            if values.count == before { return }
        } while !values.isEmpty
    }

    /// Prints the format once.
    ///
    /// Returns `false` if `\c` ended the output.
    private mutating func write(_ format: String, _ values: inout ArraySlice<String>) -> Bool {
        var rest = Array(format.utf8)[...]
        while let byte = rest.popFirst() {
            if byte == UInt8(ascii: "\\") {
                if rest.first == UInt8(ascii: "c") { return false }
                output.out += TextEscapes.take(&rest)
            } else if byte == UInt8(ascii: "%") {
                if rest.first == byte {
                    rest.removeFirst()
                    output.out.append(byte)
                } else if !printValue(&rest, &values) {
                    return false
                }
            } else {
                output.out.append(byte)
            }
        }
        return true
    }

    private mutating func printValue(
        _ rest: inout ArraySlice<UInt8>,
        _ values: inout ArraySlice<String>
    ) -> Bool {
        var flags = ""
        while let byte = rest.first, "-+ 0#".utf8.contains(byte) {
            flags.append(Character(Unicode.Scalar(byte)))
            rest.removeFirst()
        }
        let width = number(&rest, &values)
        var precision: Int?
        if rest.first == UInt8(ascii: ".") {
            rest.removeFirst()
            precision = number(&rest, &values) ?? 0
        }
        guard let kind = rest.popFirst() else { return true }
        let value = values.popFirst()
        var text: String
        switch kind {
        case UInt8(ascii: "s"): text = String((value ?? "").prefix(precision ?? .max))
        case UInt8(ascii: "c"): text = String((value ?? "").prefix(1))
        case UInt8(ascii: "b"):
            let read = TextEscapes.bytes(of: value ?? "")
            output.out += read.bytes
            return !read.isStopped
        case UInt8(ascii: "d"), UInt8(ascii: "i"), UInt8(ascii: "u"): text = "\(whole(value))"
        case UInt8(ascii: "x"): text = String(whole(value), radix: 16)
        case UInt8(ascii: "X"): text = String(whole(value), radix: 16, uppercase: true)
        case UInt8(ascii: "o"): text = String(whole(value), radix: 8)
        case UInt8(ascii: "f"), UInt8(ascii: "g"), UInt8(ascii: "e"):
            text = Self.fixed(Double(value ?? "0") ?? 0, digits: precision ?? 6)
        default:
            complain("printf: %\(Character(Unicode.Scalar(kind))): invalid format")
            return false
        }
        let isNumber = "diuxXofge".utf8.contains(kind)
        if isNumber, flags.contains("+"), !text.hasPrefix("-") { text = "+" + text }
        let missing = min(max(0, (width ?? 0) - text.count), 4_096)
        let fill = String(repeating: isNumber && flags.contains("0") ? "0" : " ", count: missing)
        if flags.contains("-") {
            write(text + String(repeating: " ", count: missing))
        } else if fill.hasPrefix("0"), let symbol = text.first, "+-".contains(symbol) {
            write("\(symbol)\(fill)\(text.dropFirst())")
        } else {
            write(fill + text)
        }
        return true
    }

    private func number(
        _ rest: inout ArraySlice<UInt8>,
        _ values: inout ArraySlice<String>
    ) -> Int? {
        if rest.first == UInt8(ascii: "*") {
            rest.removeFirst()
            guard let number = Int(values.popFirst() ?? ""), number >= 0 else { return nil }
            return number
        }
        let digits = rest.prefix { (0x30...0x39).contains($0) }
        rest = rest.dropFirst(digits.count)
        return Int(String(decoding: digits, as: UTF8.self))
    }

    private mutating func whole(_ text: String?) -> Int64 {
        guard let text, !text.isEmpty else { return 0 }
        if let number = Int64(text) { return number }
        if text.hasPrefix("0x"), let number = Int64(text.dropFirst(2), radix: 16) { return number }
        // A leading quote selects the code point of the next character.
        if let first = text.first, "'\"".contains(first) {
            return text.dropFirst().unicodeScalars.first.map { Int64($0.value) } ?? 0
        }
        complain("printf: invalid number '\(text)'")
        return 0
    }

    /// Formats a number with a fixed number of decimal places.
    static func fixed(_ number: Double, digits: Int) -> String {
        guard number.isFinite, abs(number) < 1e15 else { return "\(number)" }
        let digits = min(digits, 9)
        var scale = 1.0
        for _ in 0..<digits { scale *= 10 }
        let scaled = (abs(number) * scale).rounded()
        guard scaled < 9e18 else { return "\(number)" }
        let whole = "\(Int64(scaled))"
        let padded = String(repeating: "0", count: max(0, digits + 1 - whole.count)) + whole
        let sign = number < 0 && scaled > 0 ? "-" : ""
        if digits == 0 { return sign + padded }
        return sign + padded.dropLast(digits) + "." + padded.suffix(digits)
    }
}
