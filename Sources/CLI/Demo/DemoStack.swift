import Basics
import Compose
import FoundationEssentials
import Operations
import Procedures
import Stacks
import SwarmModel
import SwarmStore

/// The user's own stack for the demo, and placeholders for what it expects of a cluster.
struct DemoStack: Sendable {
    private static let usualFileNames = ["stack", "docker-stack", "compose", "docker-compose"]
    private static let placeholder = Array("simulated".utf8)

    let files: [String]
    let request: StackRequest
    /// The external networks, secrets and configs.
    private var external: [(kind: ComposeError.Reference, name: String)] = []
    private var specs: [ServiceSpec] = []

    init(files: [String], name: String?, rules: StackRules) throws {
        self.files = files
        let stack = try StackFiles.load(files, rules: rules)
        var request = try StackRequest(stack, as: name ?? Self.name(of: files[0]))
        request.waits = false
        self.request = request
        specs = try findExternalObjects()
    }

    /// Names the stack after its file, or after its directory as Compose does.
    private static func name(of file: String) -> String {
        let url = URL(filePath: file.expandingHome).absoluteURL.standardized
        let base = String(url.lastPathComponent.prefix { $0 != "." })
        let name =
            usualFileNames.contains(base) ? url.deletingLastPathComponent().lastPathComponent : base
        let words = name.lowercased().prefix(20).split {
            !$0.isASCII || !($0.isLetter || $0.isNumber)
        }
        return words.isEmpty ? "app" : words.joined(separator: "-")
    }

    /// Converts the services, and notes each object that they use and the files do not create.
    private mutating func findExternalObjects() throws(ComposeError) -> [ServiceSpec] {
        let objects = request.stack.objects(of: request.name)
        var resolver = StackResolver()
        for network in objects.networks { _ = resolver.add(.network, network.name) }
        for secret in objects.secrets { _ = resolver.add(.secret, secret.name) }
        for config in objects.configs { _ = resolver.add(.config, config.name) }
        while true {
            do {
                return try request.stack.serviceSpecs(of: request.name, resolver: resolver)
            } catch {
                guard case .notFound(let kind, let name, _) = error, resolver.add(kind, name) else {
                    throw error
                }
                external.append((kind, name))
            }
        }
    }

    /// What the console reports at its start.
    var notes: [String] {
        let names = external.map { "\($0.kind.rawValue) \($0.name)" }.joined(separator: ", ")
        return request.stack.warnings(isOrdered: false)
            + (names.isEmpty ? [] : ["the demo simulates these external objects: \(names)"])
    }

    /// Returns the commands that create the external objects that the cluster lacks.
    func standIns(in store: Store) -> [ClusterCommand] {
        external.compactMap { kind, name in
            switch kind {
            case .network where !store.networks.contains { $0.name == name }:
                .createNetwork(NetworkSpec(name: name))
            case .secret where !store.secrets.contains { $0.name == name }:
                .createSecret(SecretSpec(name: name, data: .plain(Self.placeholder)))
            case .config where store.config(named: name) == nil:
                .createConfig(ConfigSpec(name: name, data: Self.placeholder))
            default: nil
            }
        }
    }

    /// The placement constraints of each service.
    var placements: [[Constraint]] { specs.map(\.task.placement.parsedConstraints) }

    /// Returns the command that labels or adds a node for the constraints, if no node satisfies them.
    static func standIn(for constraints: [Constraint], in store: Store) -> ClusterCommand? {
        if store.nodes.contains(where: constraints.allMatch) { return nil }
        let required = constraints.filter { $0.comparison == .equal }
        var labels: [String: String] = [:]
        for constraint in required {
            if let key = constraint.nodeLabel { labels[key] = constraint.value }
        }
        for node in store.nodes.sorted(by: { $0.displayName > $1.displayName }) {
            var labeled = node
            labeled.spec.labels.merge(labels) { own, _ in own }
            if constraints.allMatch(labeled) { return node.updating { $0 = labeled.spec } }
        }
        guard let hostname = required.first(where: { $0.key == "node.hostname" })?.value,
            !store.nodes.contains(where: { $0.description.hostname == hostname })
        else { return nil }
        let isManager = required.contains { $0.key == "node.role" && $0.value == "manager" }
        return .addNode(
            NewNode(hostname: hostname, role: isManager ? .manager : .worker, labels: labels)
        )
    }
}

extension StackResolver {
    /// Gives a name a placeholder ID, and returns whether it had none.
    fileprivate mutating func add(_ kind: ComposeError.Reference, _ name: String) -> Bool {
        switch kind {
        case .network: networks.updateValue(NetworkID(placeholderFor: name), forKey: name) == nil
        case .secret: secrets.updateValue(SecretID(placeholderFor: name), forKey: name) == nil
        case .config: configs.updateValue(ConfigID(placeholderFor: name), forKey: name) == nil
        case .volume: false
        }
    }
}
