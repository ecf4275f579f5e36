import SwarmModel

/// Expands `[[address:]published:]target[/protocol]`, where each port may be a range.
enum PortForms {
    static func expand(_ node: YAMLNode, at path: TreePath) throws(ComposeError) -> YAMLNode {
        guard let items = node.list else { return node }
        var ports: [YAMLNode] = []
        for (index, item) in items.enumerated() {
            switch item.content {
            case .text(let text): ports += try expand(text, item, at: path.index(index))
            case .integer(let value): ports += try expand("\(value)", item, at: path.index(index))
            case .mapping: ports.append(completed(item))
            default:
                throw .wrongType(
                    path: path.index(index).description,
                    expected: "a port such as \"8080:80\"",
                    found: item.found,
                    at: item.location
                )
            }
        }
        return node.with(.list(ports))
    }

    private static func expand(
        _ text: String,
        _ node: YAMLNode,
        at path: TreePath
    ) throws(ComposeError) -> [YAMLNode] {
        do throws(InvalidValue) {
            return try PortSpec.ports(text).map { port in
                var fields: [(key: String, value: YAMLNode.Content)] = [
                    ("mode", .text(port.mode)), ("target", .integer(Int64(port.target))),
                    ("protocol", .text(port.transport)),
                ]
                if port.published > 0 {
                    fields.append(("published", .integer(Int64(port.published))))
                }
                return ShortForms.mapping(fields, like: node)
            }
        } catch {
            throw .invalidValue(
                path: path.description,
                reason: "invalid port \(Quoted.text(text)): \(error.reason)",
                at: node.location
            )
        }
    }

    /// Fills in the defaults for fields that the long syntax may omit.
    private static func completed(_ node: YAMLNode) -> YAMLNode {
        guard var mapping = node.mapping else { return node }
        let standard: [(String, YAMLNode.Content)] = [
            ("mode", .text("ingress")), ("protocol", .text("tcp")),
        ]
        for (key, value) in standard where mapping[key]?.isNull ?? true {
            mapping.set(
                .init(
                    key: key,
                    keyLocation: node.location,
                    value: YAMLNode(value, at: node.location)
                )
            )
        }
        return node.with(.mapping(mapping))
    }
}

/// Expands `[source:]target[:options]`.
enum VolumeForms {
    static func expand(_ node: YAMLNode, at path: TreePath) throws(ComposeError) -> YAMLNode {
        guard let text = node.text else { return node }
        do throws(MountSpec.ParseError) {
            return ShortForms.mapping(fields(of: try MountSpec.parse(text)), like: node)
        } catch {
            throw .invalidValue(path: path.description, reason: error.reason, at: node.location)
        }
    }

    private static func fields(
        of mount: StackMount
    ) -> [(key: String, value: YAMLNode.Content)] {
        var fields: [(key: String, value: YAMLNode.Content)] = [
            ("type", .text(mount.kind)), ("target", .text(mount.target)),
        ]
        if !mount.source.isEmpty { fields.append(("source", .text(mount.source))) }
        if mount.readOnly { fields.append(("read_only", .boolean(true))) }
        if mount.volume != nil { fields.append(("volume", single("nocopy", .boolean(true)))) }
        if let propagation = mount.propagation {
            fields.append(("bind", single("propagation", .text(propagation))))
        }
        return fields
    }

    private static func single(
        _ key: String,
        _ value: YAMLNode.Content
    ) -> YAMLNode.Content {
        let location = FileLocation(file: "", line: 1)
        return .mapping(
            YAMLMapping([
                .init(key: key, keyLocation: location, value: YAMLNode(value, at: location))
            ])
        )
    }
}
