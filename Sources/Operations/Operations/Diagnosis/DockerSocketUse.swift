package import Localization
package import SwarmModel
package import SwarmStore

/// What a service does with its node's Docker socket, which serves the swarm only on a manager.
///
/// - Source: moby `daemon/cluster/cluster.go`, `errNoManager`.
package enum DockerSocketUse: Sendable {
    case readsSwarm
    /// The service may only need its own node's containers.
    case unknown

    /// Programs that exist only to manage or show a swarm.
    private static let swarmPrograms: Set<Substring> = [
        "gantry", "shepherd", "swarm-cronjob", "swarmpit", "visualizer",
    ]

    /// Returns `nil` without the socket, and for an agent that is meant to run on workers too.
    package init?(of spec: ServiceSpec, in store: Store) {
        guard spec.task.container.mountsDockerSocket else { return nil }
        if Self.readsSwarm(spec, in: store) {
            self = .readsSwarm
        } else if spec.mode == .global || spec.mode == .globalJob {
            return nil
        } else {
            self = .unknown
        }
    }

    private static func readsSwarm(_ spec: ServiceSpec, in store: Store) -> Bool {
        let container = spec.task.container
        let program = container.programName ?? ""
        if swarmPrograms.contains(program) { return true }
        // Traefik accepts each option as a flag and as an environment variable.
        let options = (container.command + container.args + container.environment).map {
            $0.lowercased().replacing("_", with: ".")
        }
        let enabled = options.filter { !$0.hasSuffix("=false") }
        if enabled.contains(where: { $0.contains("providers.swarm") || $0.contains("swarmmode") }) {
            return true
        }
        if program.contains("socket-proxy") { return options.contains("services=1") }
        guard isTraefik(spec, in: store), !options.contains(where: { $0.contains("providers.") })
        else { return false }
        // Its options are in a file. Only its Swarm provider reads the labels of services.
        return store.services.contains { $0.spec.labels["traefik.enable"] == "true" }
    }

    /// An image with another name counts if it takes the HTTP traffic, and no image has that name.
    private static func isTraefik(_ spec: ServiceSpec, in store: Store) -> Bool {
        if spec.task.container.programName == "traefik" { return true }
        let ports = spec.endpoint?.ports.map(\.publishedPort) ?? []
        return (ports.contains(80) || ports.contains(443))
            && !store.services.contains { $0.spec.task.container.programName == "traefik" }
    }

    /// The warning before a task of the service ends up on a worker.
    package func warning(for service: String, on node: String) -> LocalizedText {
        switch self {
        case .readsSwarm:
            "\(service) reads the swarm through the Docker socket, and stops seeing changes on \(node), which will be a worker. Keep it on a manager."
        case .unknown:
            "\(service) mounts the Docker socket on \(node), which will be a worker. If it reads the swarm, keep it on a manager."
        }
    }

    /// The warnings about the tasks that keep running on a node after its demotion.
    static func warnings(forDemoting node: Node, in store: Store) -> [Risk] {
        var worker = node
        worker.role = .worker
        worker.spec.role = .worker
        let ids = Set(
            store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }.map(\.serviceID)
        )
        return store.services.filter { ids.contains($0.id) && $0.spec.allows(worker) }
            .compactMap { service in
                let text = Self(of: service.spec, in: store)?.warning(
                    for: service.name,
                    on: node.displayName
                )
                return text.map { Risk(.socket, $0, service: service.name) }
            }
    }
}
