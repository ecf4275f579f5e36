package import Basics
package import SwarmModel

/// A container of a node that no swarm started: `docker run` did, on that machine alone.
package struct SingleContainerInfo: Hashable, Sendable {
    package var id: ContainerID
    package var node: NodeID
    package var name: String
    package var image: String
    package var command: [String]
    /// In the engine's words: `running`, `exited` and so on.
    package var state: String
    package var exitCode: Int32
    /// `starting`, `healthy` or `unhealthy`; empty where nobody asks.
    package var health: String
    package var createdAt: Moment
    /// Since when it is in that state; `nil` where nobody tells.
    package var since: Moment?
    /// `NETWORK ADDRESS`.
    package var addresses: [String]
    /// `8080→80/tcp`.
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
