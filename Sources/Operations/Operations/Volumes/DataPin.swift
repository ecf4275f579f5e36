package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// The lasting constraint that keeps a service on the nodes with its data.
///
/// A label tells it from the user's own constraints. Its value is `HOSTNAME/ID` for each node, separated by
/// commas, and then `;max=N` if the pin limits the replicas per node.
package struct DataPin: Hashable, Sendable {
    static let label = "skep.pin"
    static let nodeLabelPrefix = "skep.nodes."

    /// A hostname is empty if it does not identify its node.
    private let recorded: [RecordedNode]
    private let limit: UInt64?

    init?(on nodes: [Node], limit: UInt64? = nil, in store: Store) {
        if nodes.isEmpty { return nil }
        recorded = nodes.map { node in
            let hasOwnName = Self.isIdentifiedByHostname(node, in: store)
            return RecordedNode(id: node.id, hostname: hasOwnName ? node.description.hostname : "")
        }
        .uniqued().sorted { $0.name < $1.name }
        self.limit = limit
    }

    fileprivate init?(text: String) {
        let parts = text.split(separator: ";max=")
        var recorded: [RecordedNode] = []
        for entry in parts.first?.split(separator: ",") ?? [] {
            let fields = entry.split(separator: "/", omittingEmptySubsequences: false)
            guard fields.count == 2, let id = NodeID(String(fields[1])) else { return nil }
            recorded.append(RecordedNode(id: id, hostname: String(fields[0])))
        }
        if recorded.isEmpty { return nil }
        self.recorded = recorded
        limit = parts.dropFirst().first.flatMap { UInt64($0) }
    }

    /// A hostname is better than an ID, because it stays the same if the node joins again.
    private static func isIdentifiedByHostname(_ node: Node, in store: Store) -> Bool {
        let name = node.description.hostname.lowercased()
        let isPlain = name.allSatisfy {
            $0.isASCII && ($0.isLetter || $0.isNumber || "._-".contains($0))
        }
        let namesakes = store.nodes { $0.description.hostname.lowercased() == name }
        let isUnique = namesakes.allSatisfy { $0.id == node.id || $0.status.state == .down }
        return isPlain && !name.isEmpty && isUnique
    }

    package var constraint: String {
        if let nodeLabel { return "node.labels.\(nodeLabel) == true" }
        let node = recorded[0]
        return node.hostname.isEmpty ? "node.id == \(node.id)" : "node.hostname == \(node.hostname)"
    }

    /// Constraints cannot express "or", so several nodes share a label.
    ///
    /// Each set of nodes has its own label, because changing a label would evict tasks.
    private var nodeLabel: String? {
        guard recorded.count > 1 else { return nil }
        let names = recorded.map(\.name).joined(separator: ",")
        return Self.nodeLabelPrefix + String(names.checksum, radix: 36)
    }

    package var nodeNames: String { Amount.list(recorded.map(\.name)) }
    var isOnOneNode: Bool { recorded.count == 1 }

    package func nodes(in store: Store) -> [Node] { recorded.compactMap { $0.node(in: store) } }

    package func removedNodes(in store: Store) -> [String] {
        recorded.filter { $0.node(in: store) == nil }.map(\.name)
    }

    /// The machines that have joined again, which may have been rebuilt without the data.
    package func rejoinedNodes(in store: Store) -> [Node] {
        nodes(in: store).filter { node in !recorded.contains { $0.id == node.id } }
    }

    /// The same pin with the current IDs of its nodes.
    func refreshed(in store: Store) -> DataPin {
        guard removedNodes(in: store).isEmpty, !rejoinedNodes(in: store).isEmpty else {
            return self
        }
        return DataPin(on: nodes(in: store), limit: limit, in: store) ?? self
    }

    /// The commands that must precede a spec with this pin.
    func labeling(in store: Store) -> [ClusterCommand] {
        guard let nodeLabel else { return [] }
        return nodes(in: store).filter { $0.spec.labels[nodeLabel] != "true" }.map { node in
            node.updating { $0.labels[nodeLabel] = "true" }
        }
    }

    fileprivate func add(to spec: inout ServiceSpec) {
        var text = recorded.map { "\($0.hostname)/\($0.id)" }.joined(separator: ",")
        if let limit, spec.task.placement.maxReplicas == 0 {
            spec.task.placement.maxReplicas = limit
            text += ";max=\(limit)"
        }
        spec.labels[Self.label] = text
        spec.task.placement.constraints.append(constraint)
    }

    fileprivate func remove(from spec: inout ServiceSpec) {
        if spec.task.placement.maxReplicas == limit { spec.task.placement.maxReplicas = 0 }
        guard let index = spec.task.placement.constraints.lastIndex(of: constraint) else { return }
        spec.task.placement.constraints.remove(at: index)
    }

    /// Explains a pin that a service gets or keeps.
    package func note(for service: String, isNew: Bool) -> LocalizedText {
        guard isNew else { return "\(service) stays pinned to its data on \(nodeNames)." }
        return
            "\(service) is pinned to its data on \(nodeNames). Add '\(constraint)' to the stack file, or docker stack deploy removes the pin, and new registry credentials can then move the service."
    }
}

extension ServiceSpec {
    /// This is `nil` after another client has removed the constraint and kept the label.
    package var pin: DataPin? {
        guard let pin = labels[DataPin.label].flatMap(DataPin.init(text:)) else { return nil }
        return task.placement.constraints.contains(pin.constraint) ? pin : nil
    }

    package func pinned(by pin: DataPin?) -> ServiceSpec {
        guard let text = labels[DataPin.label] else {
            var spec = self
            pin?.add(to: &spec)
            return spec
        }
        var spec = self
        spec.labels[DataPin.label] = nil
        DataPin(text: text)?.remove(from: &spec)
        return spec.pinned(by: pin)
    }

    /// The spec that remains when its operation has ended, which is the user's spec with its pin.
    package var lasting: ServiceSpec { withoutMarker.pinned(by: pin) }
}

extension RecordedNode {
    fileprivate var name: String { hostname.isEmpty ? id.description : hostname }
}

extension Store {
    /// The names of some nodes, for a message.
    package func names(of nodes: [NodeID]) -> String {
        Amount.list(nodes.uniqued().map { node($0)?.displayName ?? $0.short }.sorted())
    }
}
