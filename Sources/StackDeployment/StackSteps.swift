import Basics
import ClusterSession
import Compose
import Operations
import SwarmModel
import SwarmStore

/// The steps from a store to a stack: each says what it is, and what it would send.
struct StackSteps {
    struct Step {
        var item: StackPlan.Item
        /// `nil` if nothing is sent.
        var command: ClusterCommand?
        /// What takes it back, once it is done; `nil` for what is made new.
        var undo: ClusterCommand?
    }

    let request: StackRequest
    let store: Store
    let objects: StackObjects
    var name: StackName { request.name }
    var options: StackOptions { request.options }

    init(_ request: StackRequest, in store: Store) {
        self.request = request
        self.store = store
        objects = request.stack.objects(of: request.name)
    }

    /// The first reason for which nothing is begun.
    var refusal: StackError? {
        if let expected = request.expected {
            let index = PlanIndex(of: name.text, in: store)
            if index != expected { return .outrun(name.text, expected: expected, found: index) }
        }
        let all = networks + secrets + configs + services(resolver: nil)
        for case .refused(let error) in all.lazy.map(\.item.change) { return error }
        return nil
    }

    func refused(_ action: String, _ error: EngineError) -> StackPlan.Change {
        .refused(.refused(action, error))
    }

    // MARK: - Networks

    /// External ones first; they only have to be there.
    var networks: [Step] {
        objects.externalNetworks.compactMap(external) + objects.networks.map(network)
            + missingObjects
    }

    /// Networks that every node has of its own are not looked for (docker/cli:
    /// cli/command/stack/deploy_composefile.go, `validateExternalNetworks`).
    private func external(_ name: String) -> Step? {
        if ["host", "bridge", "none", "default"].contains(name) { return nil }
        let error: StackError
        switch found(name) {
        case nil: error = .missingNetwork(name)
        case let network? where network.scope == "swarm": return nil
        case let network?: error = .networkOutOfScope(name, network.scope)
        }
        return Step(item: .init(kind: .network, name: name, change: .refused(error)))
    }

    private func found(_ name: String) -> FoundNetwork? {
        request.facts.networks[name] ?? network(named: name).map { FoundNetwork(id: $0.id) }
    }

    private func network(named name: String) -> Network? {
        store.network(named: name).flatMap { $0.name == name ? $0 : nil }
    }

    /// A network that is there is never changed.
    private func network(_ spec: NetworkSpec) -> Step {
        func step(_ change: StackPlan.Change, _ command: ClusterCommand? = nil) -> Step {
            Step(item: .init(kind: .network, name: spec.name, change: change), command: command)
        }
        guard let stored = network(named: spec.name) else {
            let plugins = store.nodes.flatMap(\.description.plugins).filter { $0.type == "Network" }
            if let refusal = NetworkValidation.refusal(of: spec, plugins: Set(plugins.map(\.name)))
            {
                return step(refused("create network \(spec.name)", refusal))
            }
            if spec.isNodeLocal {
                return step(refused("use network \(spec.name)", Self.localNetwork(spec.name)))
            }
            return step(.add, .createNetwork(spec))
        }
        guard stored.stack == name.text else {
            let conflict = EngineError(
                status: 409,
                message: "network with name \(spec.name) already exists"
            )
            return step(refused("create network \(spec.name)", conflict))
        }
        let fields = differences(stored.spec, spec)
        return step(fields.isEmpty ? .unchanged : .fixed(fields))
    }

    /// What an engine says of a service on such a network, once that is made (moby:
    /// daemon/cluster/networks.go, `populateNetworkID`).
    private static func localNetwork(_ name: String) -> EngineError {
        EngineError(
            status: 403,
            message:
                "The network \(name) cannot be used with services. Only networks scoped to the "
                + "swarm can be used, such as those created with the overlay driver."
        )
    }

    private func differences(_ stored: NetworkSpec, _ wanted: NetworkSpec) -> [String] {
        let pairs = [
            ("driver", stored.driver.name == wanted.driver.name),
            // An engine adds options of its own.
            (
                "driver_opts",
                wanted.driver.options.allSatisfy { stored.driver.options[$0.key] == $0.value }
            ),
            ("attachable", stored.attachable == wanted.attachable),
            ("internal", stored.isInternal == wanted.isInternal),
            ("labels", stored.labels == wanted.labels),
            (
                "ipam",
                wanted.subnets.isEmpty
                    || stored.subnets.map(\.subnet) == wanted.subnets.map(\.subnet)
            ),
        ]
        return pairs.filter { !$0.1 }.map(\.0)
    }

    // MARK: - Names to ids

    /// Ids of what the store has.
    var stored: StackResolver {
        var resolver = StackResolver(
            networks: Dictionary(store.networks.map { ($0.name, $0.id) }) { first, _ in first },
            configs: Dictionary(store.configs.map { ($0.name, $0.id) }) { first, _ in first },
            secrets: Dictionary(store.secrets.map { ($0.name, $0.id) }) { first, _ in first }
        )
        for (name, network) in request.facts.networks { resolver.networks[name] = network.id }
        return resolver
    }

    /// The same, with stand-ins for what the deployment will make.
    var planned: StackResolver {
        var resolver = stored
        var random = SeededGenerator(seed: 0)
        // That they are missing is said where they are looked for.
        let external = objects.externalNetworks.filter { self.external($0) != nil }
        for name in objects.networks.map(\.name) + external where resolver.networks[name] == nil {
            resolver.networks[name] = NetworkID(using: &random)
        }
        for step in configs where resolver.configs[step.item.name] == nil {
            resolver.configs[step.item.name] = ConfigID(using: &random)
        }
        for step in secrets where resolver.secrets[step.item.name] == nil {
            resolver.secrets[step.item.name] = SecretID(using: &random)
        }
        return resolver
    }

    // MARK: - What the file no longer has

    /// Only services are ever pruned.
    var leftOvers: [Step] {
        func steps(_ kind: StackPlan.Kind, _ names: [String], _ known: [String]) -> [Step] {
            Set(names).subtracting(known).sorted().map { name in
                Step(item: .init(kind: kind, name: name, change: .leftOver(isPruned: false)))
            }
        }
        let mine = StackContents(of: name.text, in: store)
        let services = prunable.map { service in
            Step(
                item: .init(
                    kind: .service,
                    name: service.name,
                    change: .leftOver(isPruned: options.prune)
                ),
                command: options.prune ? .removeService(service.id) : nil,
                undo: .createService(service.spec)
            )
        }
        // Of an earlier deployment only the services are kept, and the others stay for it.
        if request.record != nil { return services }
        return steps(.network, mine.networks.map(\.name), objects.networks.map(\.name))
            + steps(.secret, mine.secrets.map(\.name), versions(objects.secrets.map(\.name)))
            + steps(.config, mine.ownConfigs.map(\.name), versions(objects.configs.map(\.name)))
            + services
    }

    /// Names with those of all that took their place, or are there to go back to.
    private func versions(_ names: [String]) -> [String] {
        let all = store.secrets.map(\.name) + store.configs.map(\.name)
        return names + names.flatMap { RotatedName.versions(of: $0, in: all, \.self) }
    }

    var prunable: [Service] {
        let known = Set(request.serviceNames)
        return StackContents(of: name.text, in: store).services.filter { !known.contains($0.name) }
    }
}

/// The objects that bear a stack's label, by name.
struct StackContents {
    let services: [Service]
    let secrets: [Secret]
    /// Without release records, which belong to their services.
    let configs: [Config]
    let networks: [Network]

    init(of name: String, in store: Store) {
        services = store.services.filter { $0.stack == name }
        secrets = store.secrets.filter { $0.stack == name }
        configs = store.configs.filter { $0.stack == name && !ReleaseRecord.isRecord($0) }
        networks = store.networks.filter { $0.stack == name }
    }

    /// Those that are the stack's, and no records of its deployments.
    var ownConfigs: [Config] { configs.filter { !StackRecord.isRecord($0) } }

    var isEmpty: Bool {
        services.isEmpty && secrets.isEmpty && configs.isEmpty && networks.isEmpty
    }
}
