/// Parses one CSV record, as Docker does for long-form flag values.
///
/// - Source: Go's `encoding/csv`.
package enum CommaFields {
    package static func read(_ text: String) throws(InvalidValue) -> [String] {
        let bytes = Array(text.utf8)
        if bytes.isEmpty { throw InvalidValue("EOF") }
        var fields: [String] = []
        var position = 0
        while true {
            let field =
                position < bytes.count && bytes[position] == UInt8(ascii: "\"")
                ? try quoted(bytes, &position) : try plain(bytes, &position)
            fields.append(String(decoding: field, as: UTF8.self))
            if position >= bytes.count { return fields }
            position += 1
        }
    }

    /// Quotes a field if it contains a comma, a quote or a line break (RFC 4180).
    package static func quoted(_ field: String) -> String {
        guard field.utf8.contains(where: "\",\r\n".utf8.contains) else { return field }
        return "\"" + field.replacing(scalar: "\"", with: "\"\"") + "\""
    }

    private static func plain(
        _ bytes: [UInt8],
        _ position: inout Int
    ) throws(InvalidValue) -> [UInt8] {
        let start = position
        position = bytes[start...].firstIndex(of: UInt8(ascii: ",")) ?? bytes.count
        let field = bytes[start..<position]
        if let quote = field.firstIndex(of: UInt8(ascii: "\"")) {
            throw failure("bare \" in non-quoted-field", at: quote)
        }
        return Array(field)
    }

    /// Parses a quoted field, in which a doubled quote is a literal quote.
    private static func quoted(
        _ bytes: [UInt8],
        _ position: inout Int
    ) throws(InvalidValue) -> [UInt8] {
        var field: [UInt8] = []
        position += 1
        while let end = bytes[position...].firstIndex(of: UInt8(ascii: "\"")) {
            field += bytes[position..<end]
            position = end + 1
            if position == bytes.count || bytes[position] == UInt8(ascii: ",") { return field }
            guard bytes[position] == UInt8(ascii: "\"") else {
                throw failure("extraneous or missing \" in quoted-field", at: end)
            }
            field.append(UInt8(ascii: "\""))
            position += 1
        }
        throw failure("extraneous or missing \" in quoted-field", at: bytes.count)
    }

    private static func failure(_ reason: String, at position: Int) -> InvalidValue {
        InvalidValue("parse error on line 1, column \(position + 1): \(reason)")
    }

    /// Splits a field into key and value; the value is `nil` if there is no `=`.
    package static func pair(_ field: String) -> (key: String, value: String?) {
        guard let separator = field.firstIndex(of: "=") else { return (field, nil) }
        return (String(field[..<separator]), String(field[field.index(after: separator)...]))
    }

    /// Returns whether Docker treats a port or network as long form, meaning that it contains
    /// `word=word`.
    package static func isLongForm(_ text: String) -> Bool {
        func isWord(_ byte: UInt8) -> Bool {
            byte == UInt8(ascii: "_") || Character(Unicode.Scalar(byte)).isASCIIWord
        }
        let bytes = Array(text.utf8)
        return bytes.indices.dropFirst().dropLast().contains { index in
            bytes[index] == UInt8(ascii: "=") && isWord(bytes[index - 1])
                && isWord(bytes[index + 1])
        }
    }
}

extension Character {
    fileprivate var isASCIIWord: Bool { isASCII && (isLetter || isNumber) }
}
