import SwarmModel

/// Reads lines of `key=value` pairs, whose values can be quoted.
///
/// - Source: brandur.org/logfmt, and `TextHandler` in Go's log/slog.
enum Logfmt {
    private static let space = UInt8(ascii: " ")
    private static let quote = UInt8(ascii: "\"")
    private static let equals = UInt8(ascii: "=")

    /// Returns the pairs, or `nil` unless the line has at least two and no other words.
    static func fields(of text: String) -> [ParsedLine.Field]? {
        var text = text
        return text.withUTF8 { bytes in
            var fields: [ParsedLine.Field] = []
            var rest = bytes[...].drop { $0 == space }
            while !rest.isEmpty {
                let key = rest.prefix { $0 > space && $0 != equals && $0 != quote }
                rest = rest[key.endIndex...]
                guard !key.isEmpty, rest.popFirst() == equals, let value = value(from: &rest)
                else { return nil }
                fields.append(.init(key: String(decoding: key, as: UTF8.self), value: value))
                rest = rest.drop { $0 == space }
            }
            return fields.count > 1 ? fields : nil
        }
    }

    private static func value(from rest: inout Slice<UnsafeBufferPointer<UInt8>>) -> String? {
        guard rest.first == quote else {
            let word = rest.prefix { $0 != space }
            rest = rest[word.endIndex...]
            return String(decoding: word, as: UTF8.self)
        }
        var end = rest.startIndex + 1
        while end < rest.endIndex, rest[end] != quote {
            end += rest[end] == UInt8(ascii: "\\") ? 2 : 1
        }
        guard end < rest.endIndex else { return nil }
        let quoted = rest[...end]
        rest = rest[(end + 1)...]
        // Go has a few escapes that JSON lacks, which stay as they are.
        return (try? JSONParser.parse(Array(quoted)))?.text
            ?? String(decoding: quoted.dropFirst().dropLast(), as: UTF8.self)
    }
}
