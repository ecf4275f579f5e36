import Basics
import ClusterSession
import Compose
import Localization
import Operations
package import SwarmModel
package import SwarmStore

/// The steps that bring a cluster to a stack's desired state, each with its plan item and command.
struct StackSteps {
    struct Step {
        var item: StackPlan.Item
        /// The command to send, or `nil` if the step sends none.
        var command: ClusterCommand?
        /// How the step differs from the file in order to keep a pause or a canary.
        var note: String?
        var pin: LocalizedText?
        var isPinNew = false
        var warnings: [Risk] = []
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

    /// The first error that prevents the deployment from starting.
    var rejection: StackError? {
        if let expected = request.expected {
            let index = PlanIndex(of: name.text, in: store)
            if index != expected { return .stalePlan(name.text, expected: expected, found: index) }
        }
        if let error = rolloutRejection { return error }
        let all = networks + secrets + configs + services(resolver: nil) + leftOvers
        return all.lazy.compactMap(\.item.rejection).first
    }

    func refused(_ action: String, _ error: EngineError) -> StackPlan.Change {
        .refused(.refused(action, error))
    }

    // MARK: - Networks

    /// The network steps.
    ///
    /// External networks come first and only need to exist.
    var networks: [Step] {
        objects.externalNetworks.compactMap(external) + objects.networks.map(network)
    }

    /// Checks an external network, skipping those that every node has built in (docker/cli:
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

    /// Returns the step that creates a missing network.
    ///
    /// An existing network is never updated.
    private func network(_ spec: NetworkSpec) -> Step {
        func step(_ change: StackPlan.Change, _ command: ClusterCommand? = nil) -> Step {
            Step(item: .init(kind: .network, name: spec.name, change: change), command: command)
        }
        guard let stored = network(named: spec.name) else {
            let plugins = store.nodes.flatMap(\.description.plugins).filter { $0.type == "Network" }
            if let rejection = NetworkValidation.rejection(
                of: spec,
                plugins: Set(plugins.map(\.name))
            ) {
                return step(refused("create network \(spec.name)", rejection))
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

    /// Returns the error that an engine would return for a service on a node-local network (moby:
    /// daemon/cluster/networks.go, `populateNetworkID`).
    private static func localNetwork(_ name: String) -> EngineError {
        EngineError(
            status: 403,
            message:
                "The network \(name) cannot be used with services. Only networks scoped to the "
                + "swarm can be used, such as those created with the overlay driver."
        )
    }

    private func differences(_ stored: NetworkSpec, _ desired: NetworkSpec) -> [String] {
        // The engine adds options of its own, such as the VXLAN ID.
        let options = stored.driver.options.filter { key, _ in
            desired.driver.options[key] != nil || !key.hasPrefix("com.docker.")
                || key.hasSuffix(".mtu")
        }
        let pairs = [
            ("driver", stored.driver.name == desired.driver.name),
            ("driver_opts", options == desired.driver.options),
            ("attachable", stored.attachable == desired.attachable),
            ("internal", stored.isInternal == desired.isInternal),
            ("labels", stored.labels == desired.labels),
            (
                "ipam",
                desired.subnets.isEmpty
                    || stored.subnets.map(\.subnet) == desired.subnets.map(\.subnet)
            ),
        ]
        return pairs.filter { !$0.1 }.map(\.0)
    }

    // MARK: - Name resolution

    /// Maps the names of the existing networks, configs and secrets to their IDs.
    var stored: StackResolver {
        var resolver = StackResolver(
            networks: Dictionary(store.networks.map { ($0.name, $0.id) }) { first, _ in first },
            configs: Dictionary(store.configs.map { ($0.name, $0.id) }) { first, _ in first },
            secrets: Dictionary(store.secrets.map { ($0.name, $0.id) }) { first, _ in first }
        )
        for (name, network) in request.facts.networks { resolver.networks[name] = network.id }
        return resolver
    }

    /// Maps names to IDs like ``stored``, with placeholder IDs for the objects that the deployment
    /// will create.
    var planned: StackResolver {
        var resolver = stored
        // The network steps already report missing external networks.
        let external = objects.externalNetworks.filter { self.external($0) != nil }
        for name in objects.networks.map(\.name) + external where resolver.networks[name] == nil {
            resolver.networks[name] = NetworkID(placeholderFor: name)
        }
        for step in configs where resolver.configs[step.item.name] == nil {
            resolver.configs[step.item.name] = ConfigID(placeholderFor: step.item.name)
        }
        for step in secrets where resolver.secrets[step.item.name] == nil {
            resolver.secrets[step.item.name] = SecretID(placeholderFor: step.item.name)
        }
        return resolver
    }

    // MARK: - Objects that are no longer in the file

    /// The steps for the stack's objects that are no longer in the file.
    ///
    /// Only services are ever pruned.
    var leftOvers: [Step] {
        func steps(_ kind: StackPlan.Kind, _ names: [String], _ known: [String]) -> [Step] {
            Set(names).subtracting(known).sorted().map { name in
                Step(item: .init(kind: kind, name: name, change: .leftOver(isPruned: false)))
            }
        }
        let mine = StackContents(of: name.text, in: store)
        let isPruned = prunesAtOnce
        let services = prunable.map { service in
            Step(
                item: .init(
                    kind: .service,
                    name: service.name,
                    change: .leftOver(isPruned: isPruned)
                ),
                command: isPruned ? .removeService(service.id) : nil
            )
        }.map { admitted($0) }
        return steps(.network, mine.networks.map(\.name), objects.networks.map(\.name))
            + steps(.secret, mine.secrets.map(\.name), versions(objects.secrets.map(\.name)))
            + steps(.config, mine.ownConfigs.map(\.name), versions(objects.configs.map(\.name)))
            + services
    }

    /// Returns these secret and config names together with the names of all their rotated versions.
    private func versions(_ names: [String]) -> [String] {
        let all = VersionIndex(store.secrets.map(\.name) + store.configs.map(\.name)) { $0 }
        return names + names.flatMap(all.versions)
    }

    var prunable: [Service] {
        let known = Set(request.serviceNames)
        return StackContents(of: name.text, in: store).services.filter { !known.contains($0.name) }
    }
}

/// The objects that have a stack's label, sorted by name.
package struct StackContents {
    package let services: [Service]
    package let secrets: [Secret]
    /// The configs, excluding those in which skep stores the release history of services.
    package let configs: [Config]
    package let networks: [Network]

    package init(of name: String, in store: Store) {
        services = store.services.filter { $0.stack == name }
        secrets = store.secrets.filter { $0.stack == name }
        configs = store.configs.filter { $0.stack == name && !ReleaseRecord.isRecord($0) }
        networks = store.networks.filter { $0.stack == name }
    }

    /// The stack's own configs, excluding deployment records.
    package var ownConfigs: [Config] {
        configs.filter { !StackEntry.isRecord($0) && !DeploymentRecord.isRecord($0) }
    }

    package var isEmpty: Bool {
        services.isEmpty && secrets.isEmpty && configs.isEmpty && networks.isEmpty
    }
}

extension ObjectIdentity {
    /// The ID of an object that does not exist yet, which is the same in every entry of the log.
    package init(placeholderFor name: String) {
        var random = SeededGenerator(seed: name.utf8.reduce(1) { $0 &* 131 &+ UInt64($1) })
        self.init(using: &random)
    }
}
