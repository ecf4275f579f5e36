package import Basics
package import SwarmModel

/// A standalone container, which was started by `docker run` on one node rather than by the swarm.
package struct StandaloneContainerInfo: Hashable, Sendable {
    package var id: ContainerID
    package var node: NodeID
    package var name: String
    package var image: String
    package var command: [String]
    /// The engine's state name, such as `running` or `exited`.
    package var state: String
    package var exitCode: Int32
    /// `starting`, `healthy` or `unhealthy`.
    ///
    /// Empty without a health check.
    package var health: String
    package var createdAt: Moment
    /// When the container entered its state, or `nil` if unknown.
    package var since: Moment?
    /// The container's addresses, each formatted as `NETWORK ADDRESS`.
    package var addresses: [String]
    /// The published ports, such as `8080→80/tcp`.
    package var ports: [String]

    package init(
        id: ContainerID,
        node: NodeID,
        name: String,
        image: String,
        command: [String] = [],
        state: String,
        exitCode: Int32 = 0,
        health: String = "",
        createdAt: Moment,
        since: Moment? = nil,
        addresses: [String] = [],
        ports: [String] = []
    ) {
        self.id = id
        self.node = node
        self.name = name
        self.image = image
        self.command = command
        self.state = state
        self.exitCode = exitCode
        self.health = health
        self.createdAt = createdAt
        self.since = since
        self.addresses = addresses
        self.ports = ports
    }
}
