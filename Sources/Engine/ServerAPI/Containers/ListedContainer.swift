import Basics
import ClusterSession
import Machines
package import SwarmModel

/// A task container or a standalone container.
///
/// The container list includes both kinds.
package enum ListedContainer: Sendable {
    case task(ContainerView)
    case single(StandaloneContainerView)

    package var id: ContainerID {
        switch self {
        case .task(let container): container.id
        case .single(let single): single.container.id
        }
    }

    var name: String {
        switch self {
        case .task(let container): container.task.name
        case .single(let single): single.container.name
        }
    }

    /// The state as the Engine API names it.
    package var state: String {
        switch self {
        case .task(let container): container.state.rawValue
        case .single(let single): single.container.run.phase.rawValue
        }
    }

    package var isRunning: Bool { ["running", "paused", "restarting"].contains(state) }

    var createdAt: WallTime {
        switch self {
        case .task(let container): container.view.snapshot.wallTime(of: container.createdAt)
        case .single(let single): single.container.createdAt
        }
    }

    var labels: [String: String] {
        switch self {
        case .task(let container): container.labels
        case .single(let single): single.container.labels
        }
    }

    var exitCode: Int32 {
        switch self {
        case .task(let container): container.exitCode
        case .single(let single): single.container.run.exitCode
        }
    }

    var health: String {
        switch self {
        case .task(let container): container.info?.health ?? "none"
        case .single(let single): single.container.health?.status ?? "none"
        }
    }

    package var image: String {
        switch self {
        case .task(let container): container.task.image
        case .single(let single): single.container.image
        }
    }

    package var imageID: String {
        switch self {
        case .task(let container): container.imageID
        case .single(let single): single.container.imageID
        }
    }

    /// The names and IDs of the container's networks.
    var networks: [(name: String, id: String)] {
        switch self {
        case .task(let container):
            container.networks.map { ($0.network.name, $0.network.id.description) }
        case .single(let single):
            single.container.endpoints.map { ($0.network, $0.networkID) }
        }
    }

    /// The names, sources and targets of the container's mounts, which the `volume` filter matches.
    package var mounts: [String] {
        switch self {
        case .task(let container): container.spec.mounts.flatMap { [$0.source, $0.target] }
        case .single(let single):
            single.container.mounts.flatMap { [$0.name, $0.source, $0.destination] }
        }
    }

    /// The published host ports and the exposed container ports, in the form `80/tcp`.
    var ports: (published: [String], exposed: [String]) {
        switch self {
        case .task(let container):
            let ports = container.hostPorts
            return (
                ports.map { "\($0.publishedPort)/\($0.transport.rawValue)" },
                ports.map { "\($0.targetPort)/\($0.transport.rawValue)" }
            )
        case .single(let single):
            let ports = single.container.ports
            return (
                ports.map { "\($0.hostPort)/\($0.transport)" },
                (single.container.config["ExposedPorts"]?.members ?? []).map(\.key)
                    + ports.map { "\($0.port)/\($0.transport)" }
            )
        }
    }

    var isTask: Bool { if case .task = self { true } else { false } }
}

extension EngineView {
    /// Returns the machine's task containers and standalone containers, newest first.
    package func listed(_ tasks: [ContainerView]) -> [ListedContainer] {
        let own = (engine?.listed ?? []).map {
            ListedContainer.single(StandaloneContainerView($0, self))
        }
        if own.isEmpty { return tasks.map { .task($0) } }
        return (tasks.map { .task($0) } + own).sorted { $0.createdAt > $1.createdAt }
    }
}
