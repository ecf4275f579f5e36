import FoundationEssentials
import SwarmModel

/// Reads a JSON document from left to right without building a tree.
///
/// Skipped values are only checked for balanced brackets and quotes.
struct JSONScanner {
    /// The input is not what the caller expects.
    struct Mismatch: Error, CustomStringConvertible {
        let description = "it is incomplete, or not the expected JSON"
    }

    private let bytes: [UInt8]
    private var position = 0

    init(_ bytes: [UInt8]) { self.bytes = bytes }

    mutating func expectEnd() throws {
        skipSpace()
        guard position == bytes.count else { throw Mismatch() }
    }

    /// Calls `read` for each element of an array, which must consume the element.
    mutating func elements(_ read: (inout JSONScanner) throws -> Void) throws {
        try sequence(from: "[", to: "]", read)
    }

    /// Calls `read` with the key of each member that is not null, which must consume the value.
    mutating func members(_ read: (String, inout JSONScanner) throws -> Void) throws {
        try sequence(from: "{", to: "}") { scanner in
            let key = try scanner.string()
            guard scanner.takes(":") else { throw Mismatch() }
            if !scanner.takesNull() { try read(key, &scanner) }
        }
    }

    private mutating func sequence(
        from opening: Unicode.Scalar,
        to closing: Unicode.Scalar,
        _ read: (inout JSONScanner) throws -> Void
    ) throws {
        guard takes(opening) else { throw Mismatch() }
        if takes(closing) { return }
        repeat { try read(&self) } while takes(",")
        guard takes(closing) else { throw Mismatch() }
    }

    mutating func string() throws -> String {
        guard takes("\"") else { throw Mismatch() }
        let start = position
        guard try skipRestOfString() else {
            return bytes.withUnsafeBufferPointer {
                String(
                    decoding: UnsafeBufferPointer(rebasing: $0[start..<position - 1]),
                    as: UTF8.self
                )
            }
        }
        return try JSONValue(bytes: Array(bytes[start - 1..<position])).text ?? ""
    }

    mutating func integer<Number: FixedWidthInteger>() throws -> Number {
        guard let number = Number(String(decoding: try skip(), as: UTF8.self)) else {
            throw Mismatch()
        }
        return number
    }

    /// Decodes the next value with `Decodable`, which is much slower than the other methods.
    mutating func decode<Value: Decodable>() throws -> Value {
        try JSONDecoder().decode(Value.self, from: Data(try skip()))
    }

    /// Consumes the next value and returns its bytes.
    @discardableResult
    mutating func skip() throws -> ArraySlice<UInt8> { try skip(stopsAtComma: true) }

    /// Consumes the remaining members of the current object, but not its closing brace.
    mutating func skipRemainingMembers() throws { _ = try skip(stopsAtComma: false) }

    private mutating func skip(stopsAtComma: Bool) throws -> ArraySlice<UInt8> {
        skipSpace()
        let start = position
        var depth = 0
        while position < bytes.count {
            switch bytes[position] {
            case UInt8(ascii: "\""):
                position += 1
                _ = try skipRestOfString()
                continue
            case UInt8(ascii: "{"), UInt8(ascii: "["): depth += 1
            case UInt8(ascii: "}"), UInt8(ascii: "]"):
                if depth == 0 { return bytes[start..<position] }
                depth -= 1
            case UInt8(ascii: ","), 0...0x20:
                if depth == 0, stopsAtComma { return bytes[start..<position] }
            default: break
            }
            position += 1
        }
        throw Mismatch()
    }

    /// Consumes a string up to its closing quote, and returns whether it has escape sequences.
    private mutating func skipRestOfString() throws -> Bool {
        var (index, isEscaped) = (position, false)
        while index < bytes.count, bytes[index] != UInt8(ascii: "\"") {
            if bytes[index] == UInt8(ascii: "\\") { (index, isEscaped) = (index + 1, true) }
            index += 1
        }
        guard index < bytes.count else { throw Mismatch() }
        position = index + 1
        return isEscaped
    }

    mutating func takesNull() -> Bool {
        skipSpace()
        guard position < bytes.count, bytes[position] == UInt8(ascii: "n"),
            bytes[position...].starts(with: "null".utf8)
        else { return false }
        position += 4
        return true
    }

    private mutating func takes(_ character: Unicode.Scalar) -> Bool {
        skipSpace()
        guard position < bytes.count, bytes[position] == UInt8(ascii: character) else {
            return false
        }
        position += 1
        return true
    }

    private mutating func skipSpace() {
        while position < bytes.count, bytes[position] <= 0x20 { position += 1 }
    }
}
