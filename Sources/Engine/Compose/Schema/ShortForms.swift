import SwarmModel

/// Expands short syntax to long syntax.
///
/// A value that matches no short syntax passes through and is validated against the long syntax.
import Basics
enum ShortForms {
    static func expand(
        _ node: YAMLNode,
        from form: ShortForm,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        switch form {
        case .single: single(node)
        case .pairs: try pairs(node, at: path)
        case .arguments: try fields(node, at: path)
        case .healthTest: healthTest(node)
        case .source: keyed(node, "source")
        case .path: keyed(node, "path")
        case .ports: try PortForms.expand(node, at: path)
        case .volume: try VolumeForms.expand(node, at: path)
        case .names:
            try mapping(of: node, at: path, expected: "a name") { ($0, .mapping(YAMLMapping())) }
        case .keys: keys(node)
        case .ulimit: ulimit(node)
        case .external: try external(node, at: path)
        case .hosts: try hosts(node, at: path)
        case .build: keyed(node, "context")
        }
    }

    /// Builds a mapping from values that have no source location, using the location of `node`.
    static func mapping(
        _ pairs: [(key: String, value: YAMLNode.Content)],
        like node: YAMLNode
    ) -> YAMLNode {
        let entries = pairs.map { pair in
            YAMLMapping.Entry(
                key: pair.key,
                keyLocation: node.location,
                value: YAMLNode(pair.value, at: node.location)
            )
        }
        return node.with(.mapping(YAMLMapping(entries)))
    }

    private static func single(_ node: YAMLNode) -> YAMLNode {
        guard node.text != nil else { return node }
        return node.with(.list([YAMLNode(node.content, at: node.location)]))
    }

    private static func keyed(_ node: YAMLNode, _ key: String) -> YAMLNode {
        node.text == nil ? node : mapping([(key, node.content)], like: node)
    }

    private static func healthTest(_ node: YAMLNode) -> YAMLNode {
        guard node.text != nil else { return node }
        return node.with(
            .list([
                YAMLNode(.text("CMD-SHELL"), at: node.location),
                YAMLNode(node.content, at: node.location),
            ])
        )
    }

    private static func ulimit(_ node: YAMLNode) -> YAMLNode {
        switch node.content {
        case .integer, .text: mapping([("soft", node.content), ("hard", node.content)], like: node)
        default: node
        }
    }

    /// Expands `NAME=value` items.
    ///
    /// A name without `=` gets a null value.
    private static func pairs(_ node: YAMLNode, at path: TreePath) throws(ComposeError) -> YAMLNode
    {
        try mapping(of: node, at: path, expected: "a string such as \"NAME=value\"") { text in
            let parts = text.split(separator: "=", maxSplits: 1, omittingEmptySubsequences: false)
            return (String(parts[0]), parts.count > 1 ? .text(String(parts[1])) : .null)
        }
    }

    /// Converts a list of strings to a mapping.
    private static func mapping(
        of node: YAMLNode,
        at path: TreePath,
        expected: String,
        entry: (String) -> (key: String, value: YAMLNode.Content)
    ) throws(ComposeError) -> YAMLNode {
        guard let items = node.list else { return node }
        var mapping = YAMLMapping()
        for (index, item) in items.enumerated() {
            guard let (key, content) = item.text.map(entry) else {
                throw .wrongType(
                    path: path.index(index).description,
                    expected: expected,
                    found: item.found,
                    at: item.location
                )
            }
            let value = YAMLNode(content, at: item.location)
            mapping.set(.init(key: key, keyLocation: item.location, value: value))
        }
        return node.with(.mapping(mapping))
    }

    private static func keys(_ node: YAMLNode) -> YAMLNode {
        guard let mapping = node.mapping else { return node }
        return node.with(.list(mapping.entries.map { YAMLNode(.text($0.key), at: $0.keyLocation) }))
    }

    private static func external(
        _ node: YAMLNode,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        guard var mapping = node.mapping, let external = mapping.entry("external"),
            let inner = external.value.mapping
        else { return node }
        if let unknown = inner.entries.first(where: { $0.key != "name" }) {
            throw .unknownKey(
                unknown.key,
                path: path.key("external").description,
                nearest: NearestWord.nearest(to: unknown.key, among: ["name"]),
                at: unknown.keyLocation
            )
        }
        let isExternal = YAMLNode(.boolean(true), at: external.value.location)
        mapping.set(.init(key: "external", keyLocation: external.keyLocation, value: isExternal))
        if let name = inner.entry("name") {
            if mapping["name"] != nil {
                throw .conflict(
                    "\(path): external.name and name conflict; only use name",
                    at: name.keyLocation
                )
            }
            mapping.set(name)
        }
        return node.with(.mapping(mapping))
    }

    /// Normalizes all forms to `host:address`, without brackets around the address.
    private static func hosts(
        _ node: YAMLNode,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        var hosts: [YAMLNode] = []
        if let mapping = node.mapping {
            for entry in mapping.entries.sorted(by: { $0.key < $1.key }) {
                let addresses = entry.value.list ?? [entry.value]
                for address in addresses {
                    guard let text = address.text else {
                        throw .wrongType(
                            path: path.key(entry.key).description,
                            expected: "an address",
                            found: address.found,
                            at: address.location
                        )
                    }
                    hosts.append(address.with(.text(host(entry.key, text[...]))))
                }
            }
            return node.with(.list(hosts))
        }
        for (index, item) in (node.list ?? []).enumerated() {
            guard let text = item.text,
                let separator = text.firstIndex(of: "=") ?? text.firstIndex(of: ":")
            else {
                throw .invalidValue(
                    path: path.index(index).description,
                    reason: "expected \"host:address\", found \(item.found)",
                    at: item.location
                )
            }
            let address = text[text.index(after: separator)...]
            hosts.append(item.with(.text(host(String(text[..<separator]), address))))
        }
        return node.list == nil ? node : node.with(.list(hosts))
    }

    private static func host(_ name: String, _ address: Substring) -> String {
        let isBracketed = address.count > 2 && address.first == "[" && address.last == "]"
        return "\(name):\(isBracketed ? address.dropFirst().dropLast() : address)"
    }

    private static func fields(
        _ node: YAMLNode,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        guard let line = node.text else { return node }
        do throws(InvalidValue) {
            let fields = try CommandLineSplitter.split(line)
            return node.with(.list(fields.map { YAMLNode(.text($0), at: node.location) }))
        } catch {
            throw .invalidValue(path: path.description, reason: error.reason, at: node.location)
        }
    }
}
