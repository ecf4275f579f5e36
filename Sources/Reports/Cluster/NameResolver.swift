import Basics
package import Localization
package import SwarmModel
import SwarmStore

/// The reason that a command line was rejected.
package struct PromptError: Error, Hashable, Sendable, CustomStringConvertible {
    package let message: String
    /// Whether no task has the name, which can then be the name of something else.
    var isUnknownTask = false
    /// The words that are not a command, if that is the reason.
    package var unknownCommand: String?
    package var description: String { message }

    package init(_ phrase: LocalizedText) { message = localized(phrase) }

    @_disfavoredOverload
    package init(_ message: some StringProtocol) { self.message = String(message) }
}

/// Finds objects by full ID, then by name, then by a unique prefix of an ID or name.
package struct NameResolver {
    /// A shorter word, such as `db`, is more likely a name than the start of an ID.
    package static let shortestID = 4

    package let cluster: ClusterState
    /// Whether a name must be complete, because no dialog shows the object before it is changed.
    private let isExact: Bool

    package init(cluster: ClusterState, isExact: Bool = false) {
        self.cluster = cluster
        self.isExact = isExact
    }

    private func isID(_ id: String, startingWith text: String) -> Bool {
        id.hasPrefix(text) && (!isExact || text.count >= Self.shortestID)
    }

    private var store: Store { cluster.store }

    package func node(_ text: String) throws(PromptError) -> Node {
        try rejectSharedName(text)
        let nodes = cluster.nodeOrder.compactMap { store.node($0) }
        return try find(
            text,
            "node",
            in: nodes,
            id: { $0.id.description },
            name: { $0.displayName }
        )
    }

    /// Finds the node for a command, and points to `rollout` if it has that verb and the name is a service's.
    package func node(_ text: String, for verb: String) throws(PromptError) -> Node {
        if ["promote", "pause"].contains(verb), !isNode(text), store.service(named: text) != nil {
            throw PromptError(
                "\(text) is a service, and \(verb) takes a node; use rollout \(verb) \(text)"
            )
        }
        return try node(text)
    }

    /// Finds a node for an argument that may also name another kind of object.
    ///
    /// - Throws: An error if several nodes have the name, so that the caller does not match a
    ///   different object instead.
    package func nodeIfAny(_ text: String) throws(PromptError) -> Node? {
        try rejectSharedName(text)
        return try? node(text)
    }

    /// Whether the text names one or more nodes.
    package func isNode(_ text: String) -> Bool {
        do { return try nodeIfAny(text) != nil } catch { return true }
    }

    /// Throws an error that lists the nodes with a name, if there are several.
    package func rejectSharedName(_ text: String) throws(PromptError) {
        let nodes = store.nodesSharing(name: text)
        guard !nodes.isEmpty else { return }
        let ids = nodes.map(\.idAndStatus).joined(separator: ", ")
        throw PromptError("node \(text) is ambiguous; use an ID: \(ids)")
    }

    /// Adds the stack to a name that a screen shows without it, such as `web` for `shop_web`.
    private func fullName(of text: String) throws(PromptError) -> String {
        guard !isExact, store.service(named: text) == nil, cluster.stack(named: text) == nil,
            !store.nodes.contains(where: { $0.displayName == text })
        else { return text }
        let names = cluster.stacks.names.map { $0 + "_" + text }.filter {
            store.service(named: $0) != nil
        }
        guard names.count <= 1 else { throw Self.ambiguous("service", text, names.count) }
        return names.first ?? text
    }

    package func service(_ text: String) throws(PromptError) -> Service {
        let services = cluster.serviceOrder.compactMap { store.service($0) }
        return try find(
            try fullName(of: text),
            "service",
            in: services,
            id: { $0.id.description },
            name: { $0.name }
        )
    }

    /// Finds a task by ID or ID prefix, or the newest task for `SERVICE.SLOT` or `SERVICE@NODE`.
    package func task(_ text: String) throws(PromptError) -> SwarmTask {
        if let id = TaskID(text), let task = store.task(id) { return task }
        if let task = try taskOfSlot(text) { return task }
        let found = store.allTasks.filter { isID($0.id.description, startingWith: text) }
        guard let first = found.first, !text.isEmpty else {
            var error = PromptError("task \(text) not found")
            error.isUnknownTask = true
            throw error
        }
        guard found.count == 1 else { throw Self.ambiguous("task", text, found.count) }
        return first
    }

    private func taskOfSlot(_ text: String) throws(PromptError) -> SwarmTask? {
        // Tasks of global services are named like `agent@node2`.
        if let at = text.lastIndex(of: "@"),
            let node = try nodeIfAny(String(text[text.index(after: at)...])),
            let service = store.service(named: try fullName(of: String(text[..<at])))
        {
            return store.currentTask(of: service.id, in: .node(node.id))
        }
        guard let dot = text.lastIndex(of: "."), let slot = Int(text[text.index(after: dot)...]),
            let service = store.service(named: try fullName(of: String(text[..<dot])))
        else { return nil }
        return store.currentTask(of: service.id, in: .slot(slot))
    }

    package func network(_ text: String) throws(PromptError) -> Network {
        try find(
            text,
            "network",
            in: store.networks,
            id: { $0.id.description },
            name: { $0.name }
        )
    }

    package func config(_ text: String) throws(PromptError) -> Config {
        try find(text, "config", in: store.configs, id: { $0.id.description }, name: { $0.name })
    }

    package func secret(_ text: String) throws(PromptError) -> Secret {
        try find(text, "secret", in: store.secrets, id: { $0.id.description }, name: { $0.name })
    }

    /// Finds a volume by name, or by `NAME@NODE` if several nodes have a volume with that name.
    package func volume(_ text: String) throws(PromptError) -> Volume {
        let found = cluster.volumes.filter {
            [$0.name, "\($0.name)@\(cluster.nodeName($0.node))", "\($0.name)@\($0.node)"]
                .contains(text)
        }
        if found.count > 1, let at = text.lastIndex(of: "@") {
            try rejectSharedName(String(text[text.index(after: at)...]))
        }
        guard let first = found.first else { throw PromptError("volume \(text) not found") }
        guard found.count == 1 else {
            throw PromptError(
                "volume \(text) exists on \(found.count) nodes; use \(text)@NODE"
            )
        }
        return first
    }

    /// Returns the stack with exactly this name, unless a service has it too.
    package func stackIfAny(_ text: String) -> ObjectReference? {
        cluster.store.service(named: text) == nil && cluster.stack(named: text) != nil
            ? .stack(text) : nil
    }

    package func serviceOrStack(_ text: String) throws(PromptError) -> ObjectReference {
        if let stack = stackIfAny(text) { return stack }
        return .service(try service(text).id)
    }

    /// Finds a stack, service, node or task.
    package func logSource(_ text: String) throws(PromptError) -> ObjectReference {
        if let stack = stackIfAny(text) { return stack }
        if let service = try? service(text) { return .service(service.id) }
        if let node = try nodeIfAny(text) { return .node(node.id) }
        do {
            return .task(try task(text).id)
        } catch  where text.contains(where: ".@".contains) {
            throw error
        } catch {
            throw PromptError("no service, stack, task or node matches \(text)")
        }
    }

    package func stack(_ text: String) throws(PromptError) -> String {
        let names = cluster.stacks.names
        return try find(text, "stack", in: names, id: { _ in "" }, name: { $0 })
    }

    /// Finds an image that a service uses, with or without its digest.
    package func image(_ text: String) throws(PromptError) -> String {
        try find(text, "image", in: cluster.usage.images, id: { _ in "" }, name: { $0 })
    }

    private func find<Object>(
        _ text: String,
        _ kind: String,
        in objects: [Object],
        id: @escaping (Object) -> String,
        name: @escaping (Object) -> String
    ) throws(PromptError) -> Object {
        let matchers: [(Object) -> Bool] = [
            { id($0) == text }, { name($0) == text },
            { name($0).lowercased() == text.lowercased() },
            { isID(id($0), startingWith: text) }, { !isExact && name($0).hasPrefix(text) },
        ]
        guard !text.isEmpty else { throw PromptError("missing \(word: kind) name") }
        for matcher in matchers {
            let found = objects.filter(matcher)
            guard let first = found.first else { continue }
            guard found.count == 1 else { throw Self.ambiguous(kind, text, found.count) }
            return first
        }
        throw PromptError("\(word: kind) \(text) not found")
    }

    private static func ambiguous(_ kind: String, _ text: String, _ count: Int) -> PromptError {
        PromptError("\(word: kind) \(text) is ambiguous (\(count) matches found)")
    }
}

extension ClusterState {
    /// The name of each node, or its ID if the name is shared.
    package var nodeArguments: [String] {
        let names = nodeOrder.map { nodeName($0).string }
        let counts = Dictionary(names.map { ($0, 1) }, uniquingKeysWith: +)
        return zip(nodeOrder, names).map { counts[$1] == 1 ? $1 : $0.description }
    }
}
