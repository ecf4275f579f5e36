/// Interpolates variables in all string values of a tree, as `docker compose` does.
///
/// Keys are not interpolated.
struct TreeInterpolation {
    let environment: [String: String]
    private var template = VariableTemplate()

    init(environment: [String: String]) { self.environment = environment }

    /// The variables that were used but not set, in order and without duplicates.
    var unset: [String] { template.unset }

    mutating func interpolate(
        _ node: YAMLNode,
        at path: TreePath = TreePath()
    ) throws(ComposeError) -> YAMLNode {
        switch node.content {
        case .text(let text):
            return node.with(.text(try substitute(text, path: path, at: node.location)))
        case .list(let items):
            var changed: [YAMLNode] = []
            for (index, item) in items.enumerated() {
                changed.append(try interpolate(item, at: path.index(index)))
            }
            return node.with(.list(changed))
        case .mapping(let mapping):
            var changed = YAMLMapping()
            for entry in mapping.entries {
                let value = try interpolate(entry.value, at: path.key(entry.key))
                changed.set(.init(key: entry.key, keyLocation: entry.keyLocation, value: value))
            }
            return node.with(.mapping(changed))
        // `docker compose` has no date type and no integers beyond the range of `Int64`.
        case .date(let date):
            return node.with(.text(date.written))
        case .large(let value):
            return node.with(.number(Double(value)))
        case .null, .boolean, .integer, .number:
            return node
        }
    }

    private mutating func substitute(
        _ text: String,
        path: TreePath,
        at location: FileLocation
    ) throws(ComposeError) -> String {
        do {
            return try template.substitute(text) { environment[$0] }
        } catch {
            switch error {
            case .limit(let reason):
                throw .invalidValue(path: path.description, reason: reason, at: location)
            case .invalid: throw .interpolation(text, path: path.description, at: location)
            case .required(let name, let reason):
                throw .requiredVariable(name, reason: reason, path: path.description, at: location)
            }
        }
    }
}
