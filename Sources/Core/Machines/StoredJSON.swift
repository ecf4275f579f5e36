import Basics
package import SwarmModel

/// JSON as a client sent it, which is saved as a string.
@dynamicMemberLookup
package struct StoredJSON: Hashable, Sendable {
    package var value: JSONValue

    package init(_ value: JSONValue) { self.value = value }

    package subscript(dynamicMember member: KeyPath<JSONValue, JSONValue?>) -> JSONValue? {
        value[keyPath: member]
    }

    package subscript(key: String) -> JSONValue? {
        get { value[key] }
        set { value[key] = newValue }
    }

    /// Returns a string member, or an empty string if the member is not a string.
    package func text(_ key: String) -> String { value[key]?.text ?? "" }

    package func flag(_ key: String) -> Bool { value[key]?.flag ?? false }

    package func number(_ key: String) -> Int64 { value[key]?.integer ?? 0 }

    /// Returns a member that is a list of strings.
    package func texts(_ key: String) -> [String] { value[key]?.cellTexts ?? [] }

    /// Returns a member that is an object of strings, such as labels.
    package func map(_ key: String) -> [String: String] { value[key]?.texts ?? [:] }
}

extension StoredJSON: Codable {
    package init(from decoder: any Decoder) throws {
        let text = try decoder.singleValueContainer().decode(String.self)
        self.init(try JSONParser.parse(Array(text.utf8)))
    }

    package func encode(to encoder: any Encoder) throws {
        var location = encoder.singleValueContainer()
        try location.encode(try OrderedJSON.compact(value))
    }
}

extension JSONValue {
    /// The value as a list of strings.
    ///
    /// Like Docker, this accepts a single string too.
    var cellTexts: [String] {
        if let text { return [text] }
        return elements.compactMap(\.text)
    }

    /// The value as a dictionary of strings.
    var texts: [String: String] {
        Dictionary(members.map { ($0.key, $0.value.text ?? "") }) { $1 }
    }

    /// Whether the value is null or empty.
    var isVoid: Bool {
        switch self {
        case .null: true
        case .string(let text): text.isEmpty
        case .array(let elements): elements.isEmpty
        case .object(let members): members.isEmpty
        case .bool, .number: false
        }
    }

    /// Returns the default object `form` with its values overridden by this object's, keeping the
    /// order of `form`.
    ///
    /// Members that are not in `form` come last.
    func filling(_ form: JSONValue) -> JSONValue {
        let own = members.filter { $0.value != .null }
        var members = form.members.map { member in
            Member(
                key: member.key,
                value: self[member.key].flatMap { $0 == .null ? nil : $0 } ?? member.value
            )
        }
        let known = Set(members.map { $0.key.lowercased() })
        members += own.filter { !known.contains($0.key.lowercased()) }
        return .object(members)
    }
}
