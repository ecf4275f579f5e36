import Basics
package import SwarmModel

/// The decoded query of a request.
package struct QueryItems: Hashable, Sendable {
    /// The maximum number of parameters in a query.
    private static let countMaximum = 256
    private var items: [String: String] = [:]
    /// The second and later values of keys that appear more than once.
    private var more: [String: [String]] = [:]

    package init() {}

    /// Parses the text after the question mark.
    ///
    /// The first value of a key takes precedence.
    ///
    /// - Throws: 400 for invalid escapes.
    package init(_ text: Substring) throws(EngineError) {
        let pieces = text.split(separator: "&", omittingEmptySubsequences: true)
        guard pieces.count <= Self.countMaximum else { throw .badRequest }
        for piece in pieces {
            let mark = piece.firstIndex(of: "=") ?? piece.endIndex
            let value = mark < piece.endIndex ? piece[piece.index(after: mark)...] : ""
            guard let key = percentDecoded(piece[..<mark], plusIsSpace: true),
                let decoded = percentDecoded(value, plusIsSpace: true)
            else { throw .badRequest }
            if items[key] == nil {
                items[key] = decoded
            } else {
                more[key, default: []].append(decoded)
            }
        }
    }

    package init(_ items: [String: String]) { self.items = items }

    package subscript(key: String) -> String? { items[key] }

    /// All parameters, sorted by key.
    package var pairs: [(name: String, value: String)] {
        items.keys.sorted().flatMap { key in all(key).map { (name: key, value: $0) } }
    }

    /// Returns all values of a key, in order.
    package func all(_ key: String) -> [String] {
        [items[key]].compactMap(\.self) + (more[key] ?? [])
    }

    /// Parses a flag as Docker parses most flags: any value is true except a few that mean false.
    package func flag(_ key: String) -> Bool {
        guard let text = items[key] else { return false }
        return !["", "0", "no", "false", "none"].contains(text.lowercased())
    }

    /// Parses a flag strictly.
    ///
    /// - Throws: 400 if the value is not a boolean.
    package func strictFlag(_ key: String) throws(EngineError) -> Bool {
        let text = items[key] ?? ""
        switch text {
        case "": return false
        case "1", "t", "T", "true", "TRUE", "True": return true
        case "0", "f", "F", "false", "FALSE", "False": return false
        default:
            throw EngineError(
                status: 400,
                message: "invalid value for \(key): strconv.ParseBool: parsing \"\(text)\": "
                    + "invalid syntax"
            )
        }
    }

    /// Parses an integer.
    ///
    /// Returns `nil` if the value is missing or invalid.
    package func number(_ key: String) -> Int? { items[key].flatMap { Int($0) } }

    /// Parses the object version that the client last read.
    ///
    /// - Throws: 400 with Docker's message.
    package func version(of kind: String) throws(EngineError) -> UInt64 {
        let text = items["version"] ?? ""
        if let version = UInt64(text), text.utf8.first != UInt8(ascii: "+") { return version }
        throw EngineError(
            status: 400,
            message: "invalid \(kind) version '\(text)': strconv.ParseUint: parsing \"\(text)\": "
                + "invalid syntax"
        )
    }
}
