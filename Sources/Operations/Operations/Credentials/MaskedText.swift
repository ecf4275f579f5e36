import Basics
package import SwarmModel

/// Text from a spec or from a container's output that has no credentials.
///
/// Reports, alerts and error messages take only this type, and only ``CredentialMask`` creates it.
package struct MaskedText: Hashable, Sendable, ExpressibleByStringLiteral, CustomStringConvertible {
    /// The size in bytes of the longest line, or of the longest string in a JSON line.
    package static let usualLimit = 4 << 10
    /// The size in bytes above which a line is read as text, so that no line delays a frame.
    package static let longestStructured = 64 << 10

    package let string: String

    package var description: String { string }
    package var isEmpty: Bool { string.isEmpty }

    fileprivate init(masked: String) { string = masked }

    /// Masks a value of a spec, which has the variables in `environment`.
    package init(_ value: String, named name: Substring = "", repeating environment: [String] = [])
    {
        var mask = CredentialMask()
        mask.learn(environment, in: value)
        string = CredentialMask.isRevealed ? value : mask.value(value, named: name)
    }

    /// Masks the lines of a stack's history.
    static func changes(_ lines: [String], repeating environment: [String]) -> [MaskedText] {
        var mask = CredentialMask()
        mask.learn(environment.uniqued(), in: lines.joined())
        return lines.map { MaskedText(masked: CredentialMask.isRevealed ? $0 : mask.change($0)) }
    }

    /// Masks an entry such as `NAME=VALUE`.
    package init(entry: String, separator: String = "=", repeating environment: [String] = []) {
        let range = entry.firstRange(of: separator) ?? entry.startIndex..<entry.startIndex
        let value = String(entry[range.upperBound...])
        let masked = Self(value, named: entry[..<range.lowerBound], repeating: environment)
        string = entry[..<range.upperBound] + masked.string
    }

    package init(stringLiteral text: String) { self = Self.lines([text], of: nil)[0] }

    /// Masks the output of a task, which can repeat a credential of its spec without the name.
    package static func lines(_ lines: [String], of task: TaskSpec?) -> [MaskedText] {
        if lines.isEmpty { return [] }
        var mask = CredentialMask(forOutputOf: task)
        return lines.map { mask.output($0) }
    }
}

extension CredentialMask {
    /// A shorter value, or an ordinary word such as `postgres`, also occurs in text by chance.
    static let shortestDistinctValue = 6

    package init(forOutputOf task: TaskSpec?) {
        let known = (task.map(Self.values) ?? []).filter { value in
            value.count >= Self.shortestDistinctValue
                && task?.container.image.contains(value) == false
        }
        self.init(knowing: known)
    }

    /// Masks and shortens a line, and keeps a JSON object valid so that its fields can be read.
    package mutating func output(_ line: String, limit: Int = MaskedText.usualLimit) -> MaskedText {
        if Self.isRevealed { return MaskedText(masked: line) }
        guard line.utf8.count <= MaskedText.longestStructured, let json = JSONValue(logLine: line)
        else { return MaskedText(masked: text(line, limit: limit)) }
        let masked = fields(of: json, named: "", limit: limit)
        let result = masked == json ? line : try? OrderedJSON.compact(masked)
        return MaskedText(masked: result ?? Self.symbol)
    }

    private mutating func fields(of json: JSONValue, named name: String, limit: Int) -> JSONValue {
        switch json {
        case .object(let members):
            return .object(
                members.map {
                    .init(
                        key: text($0.key),
                        value: fields(of: $0.value, named: $0.key, limit: limit)
                    )
                }
            )
        case .array(let elements):
            let masked = elements.map { fields(of: $0, named: name, limit: limit) }
            let words = masked.compactMap(\.text)
            return words.count == masked.count ? JSONValue(arguments(words)) : .array(masked)
        case .string(let string): return .string(value(string, named: name, limit: limit))
        case .number(let digits):
            let masked = value(digits, named: name)
            return masked == digits ? json : .string(masked)
        case .null, .bool: return json
        }
    }
}

extension JSONValue {
    /// Parses a line that consists of exactly one object, or returns `nil`.
    package init?(logLine line: String) {
        guard line.utf8.first(where: { $0 > UInt8(ascii: " ") }) == UInt8(ascii: "{"),
            let value = try? JSONParser.parse(Array(line.utf8))
        else { return nil }
        self = value
    }
}
