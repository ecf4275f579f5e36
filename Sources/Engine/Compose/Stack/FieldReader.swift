import SwarmModel
import Basics

/// Decodes the values of a mapping as Docker's loader does after schema validation.
///
/// The schema does not restrict every type. The remaining errors start with the field's path in
/// Docker's Go types, such as `Deploy.Replicas`.
///
/// - Source: go-viper/mapstructure `mapstructure.go`; docker/cli `cli/compose/loader/loader.go`.
struct FieldReader {
    let fields: YAMLMapping
    /// The path of the mapping in Docker's Go types.
    let path: String
    let location: FileLocation

    init(_ node: YAMLNode, path: String = "") throws(ComposeError) {
        guard let mapping = node.mapping else {
            throw Self.failure("'\(path)' expected a map, got '\(node.goKind)'", at: node.location)
        }
        fields = mapping
        self.path = path
        location = node.location
    }

    static func failure(_ message: String, at location: FileLocation) -> ComposeError {
        .refused("decoding failed due to the following error(s): \(message)", at: location)
    }

    /// Returns the value of a key, ignoring case, or `nil` if the key is missing or null.
    func node(_ key: String) -> YAMLNode? {
        let node =
            fields[key]
            ?? fields.entries.first { $0.key.lowercased() == key }?.value
        return node?.isNull == false ? node : nil
    }

    /// Returns a key's name in Docker's Go types: `max_attempts` is unchanged, and `delay` becomes
    /// `Delay`.
    func name(of key: String) -> String {
        let name =
            key.contains { "_-".contains($0) } ? key : key.prefix(1).uppercased() + key.dropFirst()
        return path.isEmpty ? name : "\(path).\(name)"
    }

    private func mismatch(_ node: YAMLNode, _ key: String, _ expected: String) -> ComposeError {
        Self.mismatch(node, name(of: key), expected)
    }

    static func mismatch(_ node: YAMLNode, _ name: String, _ expected: String) -> ComposeError {
        failure(
            "'\(name)' expected type '\(expected)', got unconvertible type '\(node.goKind)', "
                + "value: '\(Quoted.bare(node.goText ?? node.found))'",
            at: node.location
        )
    }

    // MARK: - Scalars

    func text(_ key: String) throws(ComposeError) -> String {
        guard let node = node(key) else { return "" }
        return try Self.text(node, name(of: key))
    }

    private static func text(_ node: YAMLNode, _ name: String) throws(ComposeError) -> String {
        guard let text = node.text else { throw mismatch(node, name, "string") }
        return text
    }

    func flag(_ key: String) throws(ComposeError) -> Bool? {
        guard let node = node(key) else { return nil }
        guard case .boolean(let value) = node.content else { throw mismatch(node, key, "bool") }
        return value
    }

    func integer(_ key: String) throws(ComposeError) -> Int64? {
        guard let node = node(key) else { return nil }
        switch node.content {
        case .integer(let value): return value
        case .large(let value): return Int64(truncatingIfNeeded: value)
        case .number(let value): return Int64(exactly: value.rounded(.towardZero)) ?? .min
        default: throw mismatch(node, key, "int64")
        }
    }

    func count(_ key: String) throws(ComposeError) -> UInt64? {
        guard let node = node(key) else { return nil }
        switch node.content {
        case .integer(let value) where value >= 0: return UInt64(value)
        case .large(let value): return value
        case .number(let value) where value >= 0:
            return UInt64(exactly: value.rounded(.towardZero)) ?? 1 << 63
        case .integer, .number:
            throw Self.failure(
                "cannot parse '\(name(of: key))', \(node.goText ?? "") overflows uint",
                at: node.location
            )
        default: throw mismatch(node, key, "uint64")
        }
    }

    func ratio(_ key: String) throws(ComposeError) -> Float {
        guard let node = node(key) else { return 0 }
        guard let value = node.double else { throw mismatch(node, key, "float32") }
        return Float(value)
    }

    /// Returns a duration in nanoseconds.
    func duration(_ key: String) throws(ComposeError) -> Int64? {
        guard let node = node(key) else { return nil }
        guard let text = node.text, let duration = GoDuration.parse(text) else {
            throw Self.failure(
                "error decoding '\(name(of: key))': time: invalid duration "
                    + Quoted.text(node.goText ?? ""),
                at: node.location
            )
        }
        return duration.nanoseconds
    }

    func bytes(_ key: String) throws(ComposeError) -> Int64 {
        guard let node = node(key) else { return 0 }
        if case .integer(let value) = node.content { return value }
        do throws(InvalidValue) {
            return try ByteSize.parse(node.text ?? "")
        } catch {
            throw Self.failure(
                "error decoding '\(name(of: key))': \(error.reason)",
                at: node.location
            )
        }
    }

    // MARK: - Collections

    func items(_ key: String) throws(ComposeError) -> [YAMLNode]? {
        guard let node = node(key) else { return nil }
        guard let items = node.list else {
            throw Self.failure(
                "'\(name(of: key))': source data must be an array or slice, got \(node.goKind)",
                at: node.location
            )
        }
        return items
    }

    func texts(_ key: String) throws(ComposeError) -> [String]? {
        guard let items = try items(key) else { return nil }
        var texts: [String] = []
        for (index, item) in items.enumerated() {
            texts.append(item.isNull ? "" : try Self.text(item, "\(name(of: key))[\(index)]"))
        }
        return texts
    }

    /// Decodes a list of strings, or a single string as a list with one item.
    func oneOrMore(_ key: String) throws(ComposeError) -> [String]? {
        if let text = node(key)?.text { return [text] }
        return try texts(key)
    }

    /// Decodes a command from a list of arguments or from a command line.
    func command(_ key: String) throws(ComposeError) -> [String] {
        guard let node = node(key), let line = node.text else { return try texts(key) ?? [] }
        do throws(InvalidValue) {
            return try CommandLineSplitter.split(line)
        } catch {
            throw Self.failure(
                "error decoding '\(name(of: key))': \(error.reason)",
                at: node.location
            )
        }
    }

    /// Decodes `NAME: value` or `- NAME=value` entries.
    ///
    /// A name without a value maps to `nil`.
    func pairs(_ key: String) throws(ComposeError) -> [String: String?]? {
        guard let node = node(key) else { return nil }
        var pairs: [String: String?] = [:]
        for entry in node.mapping?.entries ?? [] {
            pairs.updateValue(entry.value.goText, forKey: entry.key)
        }
        for item in node.list ?? [] {
            guard let text = item.text else { throw Self.mismatch(item, name(of: key), "string") }
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            pairs.updateValue(parts.count > 1 ? String(parts[1]) : nil, forKey: String(parts[0]))
        }
        return pairs
    }

    /// Like `pairs`, but a name without a value maps to an empty string.
    func labels(_ key: String) throws(ComposeError) -> [String: String] {
        (try pairs(key) ?? [:]).mapValues { $0 ?? "" }
    }

    func options(_ key: String) throws(ComposeError) -> [String: String]? {
        guard let node = node(key) else { return nil }
        guard let mapping = node.mapping else { throw mismatch(node, key, "map[string]string") }
        return Dictionary(mapping.entries.map { ($0.key, $0.value.goText ?? "") }) { _, last in last
        }
    }

    func inner(_ key: String) throws(ComposeError) -> FieldReader? {
        guard let node = node(key) else { return nil }
        return try FieldReader(node, path: name(of: key))
    }
}

extension YAMLNode {
    /// The scalar value as Go prints it; `nil` for null, lists and mappings.
    var goText: String? {
        switch content {
        case .null, .list, .mapping: nil
        case .boolean(let value): "\(value)"
        case .integer(let value): "\(value)"
        case .large(let value): "\(value)"
        case .number(let value): GoNumber.text(value)
        case .date(let date): date.printed
        case .text(let text): text
        }
    }

    /// The name of the value's Go type.
    var goKind: String {
        switch content {
        case .null: "nil"
        case .boolean: "bool"
        case .integer: "int"
        case .large: "uint64"
        case .number: "float64"
        case .date: "time.Time"
        case .text: "string"
        case .list: "[]interface {}"
        case .mapping: "map[string]interface {}"
        }
    }
}
