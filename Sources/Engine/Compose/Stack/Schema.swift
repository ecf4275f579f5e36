/// A JSON Schema for one position in a file.
struct Schema: Sendable {
    enum Kind: String, Sendable {
        case string, number, integer, boolean, object, array, null
    }

    enum Format: String, Sendable {
        case ports, duration
    }

    /// A pattern for the keys that a mapping allows in addition to its known keys.
    enum Keys: Sendable {
        case any, names, lowercase, extensions

        func matches(_ key: String) -> Bool {
            switch self {
            case .any: return !key.isEmpty
            case .extensions: return key.hasPrefix("x-")
            case .lowercase: return !key.isEmpty && key.utf8.allSatisfy { (97...122).contains($0) }
            case .names:
                return !key.isEmpty
                    && key.unicodeScalars.allSatisfy { scalar in
                        scalar.isASCII && scalar.properties.isAlphabetic
                            || ("0"..."9").contains(scalar) || "._-".unicodeScalars.contains(scalar)
                    }
            }
        }
    }

    /// The allowed types; empty allows any type.
    var kinds: [Kind] = []
    var fields: [String: Schema] = [:]
    var patterns: [(keys: Keys, schema: Schema)] = []
    /// Whether a key that matches neither `fields` nor `patterns` is rejected.
    var isClosed = false
    var required: [String] = []
    /// The schema for every list item; holds at most one element.
    var items: [Schema] = []
    var isUnique = false
    var oneOf: [Schema] = []
    var choices: [String] = []
    var format: Format?
    var minimum: Int64?

    static let anything = Schema()
    static let string = of(.string)
    static let integer = of(.integer)
    static let number = of(.number)
    static let boolean = of(.boolean)
    static let duration = string.in(.duration)

    static func of(_ kinds: Kind...) -> Schema { Schema(kinds: kinds) }

    static func either(_ schemas: Schema...) -> Schema { Schema(oneOf: schemas) }

    static func list(of items: Schema, isUnique: Bool = false) -> Schema {
        Schema(kinds: [.array], items: [items], isUnique: isUnique)
    }

    /// Returns a schema for a mapping with only these keys.
    static func closed(_ fields: [String: Schema]) -> Schema {
        Schema(kinds: [.object], fields: fields, isClosed: true)
    }

    /// Returns a schema for a mapping with these keys and any additional keys.
    static func open(_ fields: [String: Schema] = [:]) -> Schema {
        Schema(kinds: [.object], fields: fields)
    }

    /// Returns a schema for a mapping with user-defined keys.
    static func mapping(_ keys: Keys, _ schema: Schema, isClosed: Bool = false) -> Schema {
        Schema(kinds: [.object], patterns: [(keys, schema)], isClosed: isClosed)
    }

    func `in`(_ format: Format) -> Schema {
        var schema = self
        schema.format = format
        return schema
    }

    /// This schema, also allowing null.
    var orNull: Schema {
        var schema = self
        schema.kinds.append(.null)
        return schema
    }

    /// This schema, also allowing keys that start with `x-`.
    var extensible: Schema {
        var schema = self
        schema.patterns.append((.extensions, .anything))
        return schema
    }
}
