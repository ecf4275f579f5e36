import Basics

/// Validates a YAML tree against the expected types, a ``Shape``, and converts the tree to
/// canonical form.
///
/// Short syntax is expanded, numeric strings become numbers, and durations and sizes are
/// normalized.
struct ShapeChecker {
    func check(
        _ node: YAMLNode,
        as shape: Shape,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        if node.directive == .reset { return YAMLNode(.null, at: node.location, directive: .reset) }
        switch shape {
        case .anything:
            return node
        case .short(let form, let long):
            return try check(ShortForms.expand(node, from: form, at: path), as: long, at: path)
        case .list(let item):
            return try list(node, of: item, at: path)
        case .dictionary(let value):
            return try dictionary(node, of: value, at: path)
        case .record(let record):
            return try self.record(node, as: record, at: path)
        default:
            return node.with(try ScalarShapes.content(of: node, as: shape, at: path))
        }
    }

    private func list(
        _ node: YAMLNode,
        of shape: Shape,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        guard let items = node.list else {
            throw .wrongType(
                path: path.description,
                expected: "a list",
                found: node.found,
                at: node.location
            )
        }
        var checked: [YAMLNode] = []
        for (index, item) in items.enumerated() {
            checked.append(try check(item, as: shape, at: path.index(index)))
        }
        return node.with(.list(checked))
    }

    private func mapping(
        _ node: YAMLNode,
        at path: TreePath
    ) throws(ComposeError) -> YAMLMapping {
        if node.isNull { return YAMLMapping() }
        guard let mapping = node.mapping else {
            throw .wrongType(
                path: path.description,
                expected: "a mapping",
                found: node.found,
                at: node.location
            )
        }
        return mapping
    }

    private func dictionary(
        _ node: YAMLNode,
        of shape: Shape,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        let mapping = try mapping(node, at: path)
        let checked = try mapping.compactMapValues { entry throws(ComposeError) in
            try check(entry.value, as: shape, at: path.key(entry.key))
        }
        return node.with(.mapping(checked))
    }

    private func record(
        _ node: YAMLNode,
        as record: Record,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode {
        let mapping = try mapping(node, at: path)
        let checked = try mapping.compactMapValues { entry throws(ComposeError) in
            if entry.key.hasPrefix("x-") { return entry.value }
            if record.skipped.contains(entry.key) { return nil }
            guard let field = record.fields[entry.key] else {
                throw unknown(entry, in: record, at: path)
            }
            return try check(entry.value, of: field, at: path.key(entry.key))
        }
        return node.with(.mapping(checked))
    }

    /// Validates a field.
    ///
    /// A null value counts as absent, except that a null command resets the earlier file's command.
    private func check(
        _ value: YAMLNode,
        of field: SchemaField,
        at path: TreePath
    ) throws(ComposeError) -> YAMLNode? {
        guard value.isNull, value.directive == nil else {
            let checked = try check(value, as: field.shape, at: path)
            guard case .unique(let key) = field.merge, let items = checked.list else {
                return checked
            }
            return checked.with(.list(UniqueList.unique(items, by: key)))
        }
        if case .short(.arguments, _) = field.shape {
            return YAMLNode(.null, at: value.location, directive: .reset)
        }
        return nil
    }

    private func unknown(
        _ entry: YAMLMapping.Entry,
        in record: Record,
        at path: TreePath
    ) -> ComposeError {
        let (key, location) = (entry.key, entry.keyLocation)
        if let advice = record.forbidden[key] {
            return .forbiddenKey(key, path: path.description, advice: advice, at: location)
        }
        if record.composeOnly.contains(key) {
            return .composeOnlyKey(key, path: path.description, at: location)
        }
        let nearest = NearestWord.nearest(to: key, among: record.fields.keys.sorted())
        return .unknownKey(key, path: path.description, nearest: nearest, at: location)
    }
}
