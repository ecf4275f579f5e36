import Basics
import YAMLText

/// Parses one YAML document into a tree and expands its aliases.
struct YAMLReader {
    /// The maximum nesting depth; Compose itself needs fewer than ten levels.
    static let maximumDepth = 50

    private let file: String
    private let rules: StackRules
    private var anchors: [String: YAMLNode] = [:]
    private var open: Set<String> = []

    /// Parses the first document and ignores any others.
    ///
    /// Returns `nil` if the file has only comments.
    static func read(
        _ bytes: [UInt8],
        file: String,
        rules: StackRules
    ) throws(ComposeError) -> YAMLNode? {
        var reader = YAMLReader(file: file, rules: rules)
        let root: YAMLElement?
        do throws(YAMLError) {
            root = try YAMLElement.document(
                in: bytes,
                depth: maximumDepth,
                allowsVersion12: rules != .stack
            )
        } catch {
            throw reader.error(error)
        }
        guard let root else { return nil }
        return try reader.node(root)
    }

    private init(file: String, rules: StackRules) {
        self.file = file
        self.rules = rules
    }

    private func error(_ failure: YAMLError) -> ComposeError {
        let location = location(of: failure.location)
        if failure.kind == .limit { return .limit(failure.problem, at: location) }
        if failure.kind == .encoding {
            return .encoding(failure.problem, at: FileLocation(file: file, line: location.line))
        }
        let lead = failure.context.map { "\($0) that starts on line \(failure.contextLine ?? 1)" }
        return .syntax(
            [failure.problem, lead].compactMap(\.self).joined(separator: " "),
            at: location
        )
    }

    // MARK: - Nodes

    private mutating func node(_ element: YAMLElement) throws(ComposeError) -> YAMLNode {
        let location = location(of: element.location)
        if let anchor = element.anchor { open.insert(anchor) }
        let made = try value(of: element, at: location)
        if let anchor = element.anchor {
            open.remove(anchor)
            anchors[anchor] = made
        }
        return made
    }

    private mutating func value(
        of element: YAMLElement,
        at location: FileLocation
    ) throws(ComposeError) -> YAMLNode {
        let content: YAMLNode.Content
        switch element.content {
        case .scalar(let text, let isPlain):
            content = try self.content(of: text, isPlain, element.tag, at: location)
        case .sequence(let elements):
            var items: [YAMLNode] = []
            for item in elements { items.append(try node(item)) }
            content = .list(items)
        case .mapping(let members): content = .mapping(try mapping(members))
        case .alias(let name):
            if open.contains(name) { throw .alias(name, .containsItself, at: location) }
            guard let target = anchors[name] else { throw .alias(name, .unknown, at: location) }
            return target
        }
        let directive = try directive(element.tag, of: content, at: location)
        return YAMLNode(content, at: location, directive: directive)
    }

    private mutating func mapping(
        _ members: [YAMLElement.Member]
    ) throws(ComposeError) -> YAMLMapping {
        var own = YAMLMapping()
        var merged: [YAMLMapping] = []
        var merge: FileLocation?
        for member in members {
            let key = try key(member.key)
            let value = try node(member.value)
            if key.isMerge {
                if let merge { throw .duplicateKey("<<", first: merge, at: key.location) }
                merge = key.location
                merged += try Self.merged(value)
            } else if let first = own.entry(key.text) {
                throw .duplicateKey(key.text, first: first.keyLocation, at: key.location)
            } else {
                own.set(.init(key: key.text, keyLocation: key.location, value: value))
                if !key.isText { own.otherKey = own.otherKey ?? key.location }
            }
        }
        for other in merged {
            for entry in other.entries where own[entry.key] == nil { own.set(entry) }
        }
        return own
    }

    /// Returns the value of a `<<` key: one mapping, or a list of mappings in which earlier ones
    /// take precedence.
    private static func merged(_ node: YAMLNode) throws(ComposeError) -> [YAMLMapping] {
        if let mapping = node.mapping { return [mapping] }
        let mappings = (node.list ?? []).compactMap(\.mapping)
        guard let list = node.list, mappings.count == list.count else {
            throw .mergeKey(found: node.found, at: node.location)
        }
        return mappings
    }

    private struct Key {
        var text: String
        var isMerge = false
        /// Whether the key is a string, as opposed to a number, boolean or other typed scalar.
        var isText = true
        let location: FileLocation
    }

    private mutating func key(_ element: YAMLElement) throws(ComposeError) -> Key {
        let location = location(of: element.location)
        if case .scalar("<<", isPlain: true) = element.content {
            return Key(text: "<<", isMerge: true, location: location)
        }
        let made = try node(element)
        guard let text = element.text else {
            guard let text = made.text else { throw .key(found: made.found, at: location) }
            return Key(text: text, location: location)
        }
        if !["", "!", Self.tag("str")].contains(element.tag) {
            return Key(text: text, isText: false, location: location)
        }
        if made.isNull, rules == .compose { throw .key(found: made.found, at: location) }
        return Key(text: made.text ?? text, isText: made.text != nil, location: location)
    }

    // MARK: - Scalars and tags

    private func content(
        of text: String,
        _ isPlain: Bool,
        _ kind: String,
        at location: FileLocation
    ) throws(ComposeError) -> YAMLNode.Content {
        switch kind {
        case Self.tag("str"): return .text(text)
        case Self.tag("null"), Self.tag("int"), Self.tag("bool"), Self.tag("float"),
            Self.tag("timestamp"):
            return try content(of: text, as: kind, at: location)
        case Self.tag("binary"):
            guard let bytes = Base64.decode(text) else {
                throw .syntax("!!binary value contains invalid base64 data", at: location)
            }
            return .text(String(decoding: bytes, as: UTF8.self))
        case "", "!":
            return isPlain ? ScalarResolution.content(ofPlain: text) : .text(text)
        // Docker's YAML parser treats a value with an unknown tag as a string.
        default:
            return rules == .stack || !isPlain
                ? .text(text) : ScalarResolution.content(ofPlain: text)
        }
    }

    /// Parses a scalar with an explicit type tag, and throws if the value does not match the tag.
    private func content(
        of text: String,
        as kind: String,
        at location: FileLocation
    ) throws(ComposeError) -> YAMLNode.Content {
        let content = ScalarResolution.content(ofPlain: text)
        switch (kind, content) {
        case (Self.tag("null"), .null), (Self.tag("bool"), .boolean), (Self.tag("int"), .integer),
            (Self.tag("int"), .large), (Self.tag("float"), .number),
            (Self.tag("timestamp"), .date):
            return content
        case (Self.tag("float"), .integer(let value)): return .number(Double(value))
        default:
            let word = kind.dropFirst(Self.tag("").count)
            throw .syntax("cannot decode !!str `\(Quoted.bare(text))` as a !!\(word)", at: location)
        }
    }

    private static func tag(_ word: String) -> String { "tag:yaml.org,2002:" + word }

    /// Returns the `docker compose` merge directive for a tag.
    ///
    /// `docker stack deploy` ignores all tags.
    private func directive(
        _ tag: String,
        of content: YAMLNode.Content,
        at location: FileLocation
    ) throws(ComposeError) -> YAMLNode.Directive? {
        switch tag {
        case "!reset": return .reset
        case "!override": return .override
        case "", "!": return nil
        default:
            if rules == .stack || tag.hasPrefix(Self.tag("")) { return nil }
            throw .tag(tag, at: location)
        }
    }

    private func location(of location: YAMLLocation) -> FileLocation {
        FileLocation(file: file, line: location.line, column: location.column)
    }
}
