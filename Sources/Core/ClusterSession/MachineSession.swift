package import Basics
package import SwarmModel

/// Provides the per-machine engine state of an embedded cluster, which is not part of the swarm's
/// state.
///
/// A cluster session may also conform to this protocol.
package protocol MachineSession: Sendable {
    /// Returns whether a node's machine is on, is off or has left the swarm, in O(1).
    func status(of node: NodeID) async -> MachineStatus

    /// Returns the error that a node's engine gives for a read of the swarm's state, or `nil` if
    /// the read succeeds.
    ///
    /// - Parameter node: the node whose engine is queried. `nil` selects an available manager.
    /// - Returns: the engine's error, or the error that a hanging call ends with.
    func readingRejection(by node: NodeID?) async -> EngineError?

    /// Reads the cluster and the status of its machines atomically.
    ///
    /// The cluster is blocked during the call, so `read` must be fast.
    func readWithMachines<Value: Sendable>(
        _ read: @Sendable (ClusterSnapshot, MachineStates) -> Value
    ) async -> Value

    /// Returns the current state of a node's machine, or `nil` if the node no longer exists.
    func machine(of node: NodeID) async -> MachineInfo?

    /// Returns an image from the catalog, or `nil` if there is no such image.
    func image(named reference: String) async -> ImageInfo?

    /// Returns the plaintext of a secret, for the containers that mount it.
    ///
    /// Returns `nil` if the secret no longer exists or cannot be decrypted.
    func plainData(of secret: SecretID) async -> [UInt8]?

    /// Starts a new swarm to replace one that every machine has left.
    ///
    /// - Throws: an error if the new swarm cannot be saved.
    func restart() async throws(EngineError)
}

/// Looks up each machine's power state and read error, as of one point in time.
///
/// See ``MachineSession``.
package struct MachineStates {
    package let status: (NodeID) -> MachineStatus
    package let readingRejection: (NodeID?) -> EngineError?

    /// By default, every machine is on and responds.
    package init(
        status: @escaping (NodeID) -> MachineStatus = { _ in .on },
        readingRejection: @escaping (NodeID?) -> EngineError? = { _ in nil }
    ) {
        self.status = status
        self.readingRejection = readingRejection
    }
}

/// Whether a machine is running and is a member of the swarm.
package enum MachineStatus: Hashable, Sendable {
    case on, off
    /// The machine has left the swarm, which may still list it.
    case left
}

/// A machine's power state, containers and images.
package struct MachineInfo: Sendable {
    package var isPoweredOn: Bool
    /// The containers that exist and have not exited, keyed by task.
    package var containers: [TaskID: ContainerInfo]
    /// The preinstalled images, sorted by reference.
    package var images: [ImageInfo]
    /// The health check results of running containers, and of exited ones that were failing.
    package var healthRecords: [TaskID: HealthRecord] = [:]

    package init(
        isPoweredOn: Bool,
        containers: [TaskID: ContainerInfo] = [:],
        images: [ImageInfo] = []
    ) {
        self.isPoweredOn = isPoweredOn
        self.containers = containers
        self.images = images
    }
}

/// The details that an engine reports about a container.
package struct ContainerInfo: Hashable, Sendable {
    /// When the container was created, or `nil` if it has not been created yet.
    package var createdAt: Moment?
    /// When the container's process started, or `nil` if there is no process.
    package var startedAt: Moment?
    /// `starting`, `healthy` or `unhealthy`, or `nil` without a health check.
    package var health: String?
    package var failingStreak: Int
    /// The number of requests served, including health probes.
    package var requestsServed: Int
    /// The size of the container's image, in bytes.
    package var imageBytes: Int64

    package init(
        createdAt: Moment?,
        startedAt: Moment?,
        health: String?,
        failingStreak: Int = 0,
        requestsServed: Int = 0,
        imageBytes: Int64 = 0
    ) {
        self.createdAt = createdAt
        self.startedAt = startedAt
        self.health = health
        self.failingStreak = failingStreak
        self.requestsServed = requestsServed
        self.imageBytes = imageBytes
    }
}

/// The details that an engine reports about an image.
package struct ImageInfo: Hashable, Sendable {
    /// The image's repository and tag, such as `web:1`.
    package var reference: String
    package var sizeBytes: Int64
    /// The image's environment variables, as `KEY=value`.
    package var environment: [String]
    /// The ports that the image exposes, such as `80/tcp`.
    package var exposedPorts: [String]
    package var volumes: [String]
    /// `CMD` or `CMD-SHELL` followed by its arguments.
    ///
    /// Empty without a health check.
    package var healthTest: [String]
    /// The HTTP status and body that the image serves for each path.
    package var responses: [Response]

    package struct Response: Hashable, Sendable {
        package var path: String
        package var status: Int
        package var body: String

        package init(path: String, status: Int, body: String) {
            self.path = path
            self.status = status
            self.body = body
        }
    }

    package init(
        reference: String,
        sizeBytes: Int64 = 0,
        environment: [String] = [],
        exposedPorts: [String] = [],
        volumes: [String] = [],
        healthTest: [String] = [],
        responses: [Response] = []
    ) {
        self.reference = reference
        self.sizeBytes = sizeBytes
        self.environment = environment
        self.exposedPorts = exposedPorts
        self.volumes = volumes
        self.healthTest = healthTest
        self.responses = responses
    }
}
