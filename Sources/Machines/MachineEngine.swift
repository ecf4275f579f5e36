package import Basics
import ContainerShell
package import SwarmModel

/// What one machine's engine has by itself: containers that no swarm started, images, networks of
/// the machine, volumes.
///
/// A value without clock and processes: whoever runs it says what time it is and what became of a
/// process. It outlives the machine's part in a swarm.
package struct MachineEngine: Codable, Sendable {
    package let machine: String
    package internal(set) var containers: [ContainerID: SingleContainer] = [:]
    package internal(set) var images = ImageStock()
    package internal(set) var networks: [MachineNetwork] = []
    package internal(set) var volumes: [String: MachineVolume] = [:]
    package internal(set) var plugins: [String: MachinePlugin] = [:]
    /// The machine's own disk as far as containers get to see it: volumes and bound folders.
    var disk = FileTree.empty
    var random: SeededGenerator
    /// What happened and was not told yet.
    private var events: [MachineEvent] = []

    /// Containers are kept each by itself, and events not at all.
    private enum CodingKeys: CodingKey {
        case machine, images, networks, volumes, plugins, disk, random
    }

    /// - Parameters:
    ///   - machine: its host name.
    ///   - seed: where ids and names come from.
    ///   - now: when the engine comes up for the first time.
    package init(machine: String, seed: UInt64, now: WallTime) {
        self.machine = machine
        random = SeededGenerator(seed: seed)
        networks = MachineNetwork.predefined(on: machine, at: now)
    }

    /// The same without its containers.
    package var stock: MachineEngine {
        var stock = self
        stock.containers = [:]
        return stock
    }

    /// Whether all but the containers is the same.
    package func hasSameStock(as other: MachineEngine) -> Bool {
        images.edition == other.images.edition && networks == other.networks
            && volumes == other.volumes && plugins == other.plugins && disk == other.disk
    }

    /// What happened since the last time somebody asked.
    package mutating func takeEvents() -> [MachineEvent] {
        defer { events = [] }
        return events
    }

    mutating func tell(_ event: MachineEvent) { events.append(event) }

    mutating func tell(
        _ action: String,
        of container: SingleContainer,
        _ more: [String: String] = [:],
        at now: WallTime
    ) {
        tell(
            MachineEvent(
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

    /// Tells something of a container that only who runs it knows, such as a command in it.
    package mutating func note(
        _ action: String,
        of id: ContainerID,
        _ more: [String: String] = [:],
        at now: WallTime
    ) {
        guard let container = containers[id] else { return }
        tell(action, of: container, more, at: now)
    }

    // MARK: - Looking

    /// All containers, newest first.
    package var listed: [SingleContainer] {
        containers.values.sorted {
            ($0.createdAt, $0.id.description) > ($1.createdAt, $1.id.description)
        }
    }

    /// The container of that id, name, or beginning of an id; `nil` if there is none.
    ///
    /// - Throws: 400 for a beginning that several ids have.
    package func find(_ reference: String) throws(EngineError) -> SingleContainer? {
        let name = reference.hasPrefix("/") ? String(reference.dropFirst()) : reference
        if let id = ContainerID(name), let container = containers[id] { return container }
        if let named = containers.values.first(where: { $0.name == name }) { return named }
        let found = containers.values.filter { !name.isEmpty && $0.id.description.hasPrefix(name) }
        if found.count > 1 {
            throw EngineError(
                status: 400,
                message: "multiple IDs found with provided prefix: \(reference)"
            )
        }
        return found.first
    }

    /// - Throws: 404 in the engine's words if there is none.
    package func container(_ reference: String) throws(EngineError) -> SingleContainer {
        if let container = try find(reference) { return container }
        throw .noContainer(reference)
    }

    /// Goes on with other ids than those that were given after the engine was last kept.
    package mutating func reseed(_ seed: UInt64) { random = SeededGenerator(seed: seed) }

    /// Takes a container over that was kept.
    package mutating func restore(_ container: SingleContainer) {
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
