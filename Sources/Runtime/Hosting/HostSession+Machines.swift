import Agents
package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore
import SwarmWorld

extension HostSession: MachineSession {
    package func machine(of node: NodeID) async -> MachineInfo? {
        let world = await host.worldNow()
        guard world.store.node(node) != nil else { return nil }
        var containers: [TaskID: ContainerInfo] = [:]
        for facts in world.agents.containers(on: node, now: world.now) {
            containers[facts.task] = ContainerInfo(
                createdAt: facts.createdAt,
                startedAt: facts.startedAt,
                health: facts.health == .none ? nil : facts.health.rawValue,
                failingStreak: facts.failingStreak,
                requestsServed: facts.requestsServed,
                imageBytes: facts.imageBytes
            )
        }
        var machine = MachineInfo(
            isPoweredOn: world.agents.isPoweredOn(node),
            containers: containers,
            images: world.agents.preloadsImages && !host.hasRealReplicas
                ? Self.plainImages(world.agents.catalog) : []
        )
        for task in world.store.tasks(on: node) {
            machine.healthRecords[task.id] = world.agents.healthRecord(of: task.id, now: world.now)
        }
        return machine
    }

    package func status(of node: NodeID) async -> MachineStatus {
        await host.status(of: node)
    }

    package func readingRejection(by node: NodeID?) async -> EngineError? {
        await host.readingRejection(by: node)
    }

    package func readWithMachines<Value: Sendable>(
        _ read: @Sendable (ClusterSnapshot, MachineStates) -> Value
    ) async -> Value {
        await host.readWithMachines(read)
    }

    package func restart() async throws(EngineError) { try await host.restart() }

    package func image(named reference: String) async -> ImageInfo? {
        if host.hasRealReplicas { return nil }
        let catalog = await host.worldNow().agents.catalog
        return catalog.profile(of: reference).map { Self.reading(of: reference, $0) }
    }

    package func plainData(of secret: SecretID) async -> [UInt8]? {
        await host.plainData(of: secret)
    }

    /// Returns the images that the catalog lists with an exact tag.
    ///
    /// Wildcard tags are skipped, because they do not name a specific image.
    private static func plainImages(_ catalog: ImageCatalog) -> [ImageInfo] {
        catalog.entries.flatMap { entry in
            entry.tags.filter { !$0.pattern.contains("*") }.map { tagged in
                reading(of: "\(entry.repository):\(tagged.pattern)", tagged.profile)
            }
        }
    }

    private static func reading(of reference: String, _ profile: ImageProfile) -> ImageInfo {
        ImageInfo(
            reference: ImageReference(reference)?.tagged ?? reference,
            sizeBytes: profile.sizeBytes,
            environment: profile.environment,
            exposedPorts: profile.exposedPorts,
            volumes: profile.volumes,
            healthTest: profile.healthCheck?.test ?? [],
            responses: profile.answers.map {
                ImageInfo.Response(path: $0.path, status: $0.status, body: $0.body.source)
            }
        )
    }
}
