/// Quotes a string like Go's `%q`.
package func goQuoted(_ text: String) -> String {
    var quoted = "\""
    for scalar in text.unicodeScalars {
        switch scalar {
        case "\"": quoted += "\\\""
        case "\\": quoted += "\\\\"
        case "\n": quoted += "\\n"
        case "\r": quoted += "\\r"
        case "\t": quoted += "\\t"
        default:
            if scalar.value < 0x20 || scalar.value == 0x7F {
                quoted += "\\x" + scalar.value.hexadecimal(width: 2)
            } else {
                quoted.unicodeScalars.append(scalar)
            }
        }
    }
    return quoted + "\""
}

/// Percent-encodes a path segment or query value, except for unreserved characters.
///
/// Only the full Foundation has calls for this and its inverse, and it would link ICU into the binary.
package func percentEncoded(_ text: String) -> String {
    var bytes: [UInt8] = []
    for byte in text.utf8 {
        switch byte {
        case UInt8(ascii: "a")...UInt8(ascii: "z"), UInt8(ascii: "A")...UInt8(ascii: "Z"),
            UInt8(ascii: "0")...UInt8(ascii: "9"), UInt8(ascii: "-"), UInt8(ascii: "."),
            UInt8(ascii: "_"), UInt8(ascii: "~"):
            bytes.append(byte)
        default:
            bytes += "%\(byte.hexadecimal(width: 2).uppercased())".utf8
        }
    }
    return String(decoding: bytes, as: UTF8.self)
}

/// Decodes percent escapes, or returns `nil` for an invalid escape or invalid UTF-8.
package func percentDecoded(_ text: Substring, plusIsSpace: Bool = false) -> String? {
    func digit(_ byte: UInt8?) -> Int? {
        byte.flatMap { Character(Unicode.Scalar($0)).hexDigitValue }
    }
    guard plusIsSpace || text.utf8.contains(UInt8(ascii: "%")) else { return String(text) }
    var bytes: [UInt8] = []
    var rest = text.utf8
    while let byte = rest.popFirst() {
        switch byte {
        case UInt8(ascii: "%"):
            guard let high = digit(rest.popFirst()), let low = digit(rest.popFirst())
            else { return nil }
            bytes.append(UInt8(high << 4 | low))
        case UInt8(ascii: "+") where plusIsSpace: bytes.append(0x20)
        default: bytes.append(byte)
        }
    }
    return String(validating: bytes, as: UTF8.self)
}
