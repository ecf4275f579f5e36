import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// Why an earlier release of a service can no longer run.
///
/// Swarm's own rollback checks none of this, and stops the working tasks first.
package enum RollbackObstacle: Error, Hashable, Sendable {
    case missingSecret(String)
    case missingConfig(String)
    case missingNetwork(String)
    case deletedCredentials
    case portInUse(EngineError)
    case noMatchingNode(constraints: [String])

    /// - Parameters:
    ///   - spec: The earlier spec, after ``ServiceSpec/adapted(to:networks:in:)``.
    ///   - service: The service, or `nil` if it no longer exists.
    ///   - networks: The names that the spec's networks had, by ID.
    ///   - store: The cluster.
    package init?(
        of spec: ServiceSpec,
        for service: Service?,
        networks: [String: String] = [:],
        in store: Store
    ) {
        let container = spec.task.container
        // The Engine API does not list the swarm's ID of a built-in network, which has no recorded name.
        let removedNetworks = spec.task.networks.filter { store.network($0.target) == nil }
            .compactMap { networks[$0.target.description] }
        if RemovedServiceRecords.hasCleaned(spec) {
            self = .deletedCredentials
        } else if let secret = container.secrets.first(where: { store.secret($0.id) == nil }) {
            self = .missingSecret(secret.name)
        } else if let config = container.configs.first(where: { store.config($0.id) == nil }) {
            self = .missingConfig(config.name)
        } else if let name = removedNetworks.first {
            self = .missingNetwork(name)
        } else if let service, store.nodes.contains(where: service.spec.allows),
            !store.nodes.contains(where: spec.allows)
        {
            self = .noMatchingNode(constraints: spec.task.placement.constraints)
        } else if let service, service.spec.endpoint != spec.endpoint,
            let conflict = PortConflicts.conflict(of: spec.endpoint, for: service.id, in: store)
        {
            self = .portInUse(conflict)
        } else {
            return nil
        }
    }

    package var text: LocalizedText {
        switch self {
        case .missingSecret(let name): "secret \(name) no longer exists. Create it again first"
        case .missingConfig(let name): "config \(name) no longer exists. Create it again first"
        case .missingNetwork(let name): "network \(name) no longer exists. Create it again first"
        case .deletedCredentials:
            "skep deleted its credentials after the service was removed. Deploy that release's stack file instead"
        case .portInUse(let error): "\(error.message). Free the port first"
        case .noMatchingNode(let constraints):
            "no node matches \(constraints.joined(separator: ", ")). Add or label a node first"
        }
    }
}

extension ServiceSpec {
    /// Returns an earlier spec as the service can use it today.
    ///
    /// It keeps the service with its moved volumes, and finds recreated secrets, configs and
    /// networks by name. `networks` has the names that its networks had, by ID.
    package func adapted(to service: Service?, networks: [String: String] = [:], in store: Store)
        -> ServiceSpec
    {
        var spec = service.map { keepingVolumes(of: $0, in: store) } ?? self
        for (index, secret) in task.container.secrets.enumerated()
        where store.secret(secret.id) == nil {
            spec.task.container.secrets[index].id =
                store.secret(named: secret.name)?.id ?? secret.id
        }
        for (index, config) in task.container.configs.enumerated()
        where store.config(config.id) == nil {
            spec.task.container.configs[index].id =
                store.config(named: config.name)?.id ?? config.id
        }
        for (index, id) in task.networks.map(\.target).enumerated() where store.network(id) == nil {
            let successor = networks[id.description].flatMap { store.network(named: $0) }
            spec.task.networks[index].target = successor?.id ?? id
        }
        return spec
    }
}

extension Service {
    /// The command that returns the service to an earlier release, with its rollback config.
    func rollingBack(to earlier: ServiceSpec, allAtOnce: Bool = false, in store: Store)
        -> ClusterCommand
    {
        // Swarm never ends the rollback status of a job, which has no updater.
        if earlier.mode.isJob { return updating(to: earlier) }
        if allAtOnce { return updating(to: earlier.markedAsImmediateRollback) }
        if hasPreviousSpec(earlier, in: store) {
            return .rollbackService(id, version: meta.version)
        }
        return updating(to: earlier.asRollbackUpdate)
    }

    /// Whether Swarm's own rollback restores exactly this spec, with networks that are known to exist.
    private func hasPreviousSpec(_ earlier: ServiceSpec, in store: Store) -> Bool {
        let used = spec.task.networks.map(\.target)
        return previousSpec?.pinned(by: nil) == earlier && previousSpec?.pin == spec.pin
            && earlier.task.networks.allSatisfy {
                used.contains($0.target) || store.network($0.target) != nil
            }
    }
}
