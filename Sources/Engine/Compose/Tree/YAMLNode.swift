import SwarmModel

/// A value in a Compose file, with its source location.
struct YAMLNode: Hashable, Sendable {
    enum Content: Hashable, Sendable {
        case null
        case boolean(Bool)
        case integer(Int64)
        /// An integer that is too large for `Int64`.
        case large(UInt64)
        case number(Double)
        case date(YAMLDate)
        case text(String)
        case list([YAMLNode])
        case mapping(YAMLMapping)
    }

    /// A tag that controls how a value is merged with an earlier file.
    enum Directive: Hashable, Sendable {
        /// `!reset` removes the earlier value.
        case reset
        /// `!override` replaces the earlier value instead of merging.
        case override
    }

    var content: Content
    var location: FileLocation
    var directive: Directive?

    init(_ content: Content, at location: FileLocation, directive: Directive? = nil) {
        self.content = content
        self.location = location
        self.directive = directive
    }

    var isNull: Bool { content == .null }

    var mapping: YAMLMapping? {
        if case .mapping(let mapping) = content { return mapping }
        return nil
    }

    var list: [YAMLNode]? {
        if case .list(let list) = content { return list }
        return nil
    }

    var text: String? {
        if case .text(let text) = content { return text }
        return nil
    }

    /// Returns a node with different content but the same location and `!reset` or `!override` tag.
    func with(_ content: Content) -> YAMLNode {
        YAMLNode(content, at: location, directive: directive)
    }

    /// A description of the value for error messages.
    var found: String {
        switch content {
        case .null: "nothing"
        case .boolean(let value): "the boolean \(value)"
        case .integer(let value): "the number \(value)"
        case .large(let value): "the number \(value)"
        case .number(let value): "the number \(GoNumber.text(value))"
        case .date(let value): "the date \(value.written)"
        case .text(let value): "the string \(Quoted.text(value))"
        case .list: "a list"
        case .mapping: "a mapping"
        }
    }
}

/// A mapping that preserves the order of its keys.
struct YAMLMapping: Hashable, Sendable {
    struct Entry: Hashable, Sendable {
        let key: String
        let keyLocation: FileLocation
        var value: YAMLNode
    }

    private(set) var entries: [Entry] = []
    private var positions: [String: Int] = [:]
    /// The location of a non-string key, such as `8080:`.
    ///
    /// Docker rejects files with such keys.
    var otherKey: FileLocation?

    init() {}

    init(_ entries: [Entry]) {
        for entry in entries { set(entry) }
    }

    subscript(key: String) -> YAMLNode? { positions[key].map { entries[$0].value } }

    func entry(_ key: String) -> Entry? { positions[key].map { entries[$0] } }

    /// Replaces the entry with the same key, or appends the entry.
    mutating func set(_ entry: Entry) {
        if let position = positions[entry.key] {
            entries[position] = entry
        } else {
            positions[entry.key] = entries.count
            entries.append(entry)
        }
    }

    mutating func remove(_ key: String) {
        guard positions[key] != nil else { return }
        let otherKey = otherKey
        self = YAMLMapping(entries.filter { $0.key != key })
        self.otherKey = otherKey
    }

    /// Transforms each value with `change`, removing entries for which it returns `nil`.
    func compactMapValues<Failure: Error>(
        _ change: (Entry) throws(Failure) -> YAMLNode?
    ) throws(Failure) -> YAMLMapping {
        var changed = YAMLMapping()
        changed.otherKey = otherKey
        for entry in entries {
            guard let value = try change(entry) else { continue }
            changed.set(Entry(key: entry.key, keyLocation: entry.keyLocation, value: value))
        }
        return changed
    }
}

/// Quotes text for one-line messages, truncating it and escaping control characters.
enum Quoted {
    private static let limit = 60

    static func text(_ text: String) -> String { "\"" + bare(text) + "\"" }

    /// Truncates and escapes text without adding quotes.
    static func bare(_ text: String) -> String {
        var shown = ""
        for scalar in text.unicodeScalars.prefix(limit) {
            let isControl = scalar.properties.generalCategory == .control
            shown += isControl ? scalar.escaped(asASCII: true) : String(scalar)
        }
        return text.unicodeScalars.count > limit ? shown + "…" : shown
    }
}

/// A path to a value in a Compose file, such as `services.web.ports[0]`.
struct TreePath: Hashable, Sendable, CustomStringConvertible {
    private(set) var description = ""

    func key(_ key: String) -> TreePath {
        var longer = self
        longer.description += description.isEmpty ? key : "." + key
        return longer
    }

    func index(_ index: Int) -> TreePath {
        var longer = self
        longer.description += "[\(index)]"
        return longer
    }
}
