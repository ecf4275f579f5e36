package import Basics
import ContainerShell
package import SwarmModel

/// The local state of one machine's engine: standalone containers, images, local networks and
/// volumes.
///
/// This value has no clock and runs no processes. The caller supplies the time and reports process
/// exits. The state is kept when the machine leaves the swarm.
package struct MachineEngine: Codable, Sendable {
    package let machine: String
    package internal(set) var containers: [ContainerID: StandaloneContainer] = [:]
    package internal(set) var images = ImageStore()
    package internal(set) var networks: [MachineNetwork] = []
    package internal(set) var volumes: [String: MachineVolume] = [:]
    package internal(set) var plugins: [String: MachinePlugin] = [:]
    /// The part of the machine's disk that containers can see: volumes and bind-mounted
    /// directories.
    var disk = FileTree.empty
    var random: SeededGenerator
    /// The events that have not been published yet.
    private var events: [EngineEvent] = []

    /// Containers are saved separately, and events are not saved.
    private enum CodingKeys: CodingKey {
        case machine, images, networks, volumes, plugins, disk, random
    }

    /// - Parameters:
    ///   - machine: the machine's hostname.
    ///   - seed: the seed for IDs and names.
    ///   - now: the time at which the engine first starts.
    package init(machine: String, seed: UInt64, now: WallTime) {
        self.machine = machine
        random = SeededGenerator(seed: seed)
        networks = MachineNetwork.predefined(on: machine, at: now)
    }

    /// A copy without the containers, which are saved separately.
    package var stock: MachineEngine {
        var stock = self
        stock.containers = [:]
        return stock
    }

    /// Whether everything except the containers is equal.
    package func hasSameStock(as other: MachineEngine) -> Bool {
        images.edition == other.images.edition && networks == other.networks
            && volumes == other.volumes && plugins == other.plugins && disk == other.disk
    }

    /// Returns and clears the pending events.
    package mutating func takeEvents() -> [EngineEvent] {
        defer { events = [] }
        return events
    }

    mutating func report(_ event: EngineEvent) { events.append(event) }

    mutating func report(
        _ action: String,
        of container: StandaloneContainer,
        _ more: [String: String] = [:],
        at now: WallTime
    ) {
        report(
            EngineEvent(
                type: "container",
                action: action,
                id: container.id.description,
                attributes: container.labels
                    .merging(["image": container.image, "name": container.name]) { $1 }
                    .merging(more) { $1 },
                time: now
            )
        )
    }

    /// Emits a container event that does not follow from a state change here, such as `exec_start`.
    package mutating func note(
        _ action: String,
        of id: ContainerID,
        _ more: [String: String] = [:],
        at now: WallTime
    ) {
        guard let container = containers[id] else { return }
        report(action, of: container, more, at: now)
    }

    // MARK: - Lookup

    /// All containers, newest first.
    package var listed: [StandaloneContainer] {
        containers.values.sorted {
            ($0.createdAt, $0.id.description) > ($1.createdAt, $1.id.description)
        }
    }

    /// Finds a container by ID, name or ID prefix.
    ///
    /// Returns `nil` if there is no match.
    ///
    /// - Throws: 400 for an ambiguous prefix.
    package func find(_ reference: String) throws(EngineError) -> StandaloneContainer? {
        try ContainerID.find(reference, in: containers.values) { ($0.id, $0.name) }
    }

    /// - Throws: 404 with Docker's message if the container does not exist.
    package func container(_ reference: String) throws(EngineError) -> StandaloneContainer {
        if let container = try find(reference) { return container }
        throw .noContainer(reference)
    }

    /// Reseeds the generator so that IDs issued since the last save are not reused.
    package mutating func reseed(_ seed: UInt64) { random = SeededGenerator(seed: seed) }

    /// Restores a saved container.
    package mutating func restore(_ container: StandaloneContainer) {
        containers[container.id] = container
    }
}

extension EngineError {
    package static func noContainer(_ reference: String) -> EngineError {
        EngineError(status: 404, message: "No such container: \(reference)")
    }

    static func wrong(_ message: String) -> EngineError {
        EngineError(status: 400, message: message)
    }

    static func conflict(_ message: String) -> EngineError {
        EngineError(status: 409, message: message)
    }

    static func notRunning(_ id: ContainerID) -> EngineError {
        conflict("Container \(id) is not running")
    }
}
