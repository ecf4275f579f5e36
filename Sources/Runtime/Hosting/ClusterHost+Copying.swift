import Agents
package import Basics
package import ClusterSession
import Forecasting
package import SwarmModel
import SwarmStore

extension ClusterHost {
    /// Runs a copy of another cluster in memory.
    ///
    /// It is built from values, so it cannot reach the original.
    ///
    /// - Throws: an error if the original's state is unknown.
    package static func open(
        copying snapshot: ClusterSnapshot,
        named name: String,
        inventories: [NodeID: NodeInventory] = [:],
        zones: [NodeID: String] = [:]
    ) async throws(EngineError) -> ClusterHost {
        guard snapshot.store.nodeCount > 0, snapshot.managers.hasQuorum else {
            throw EngineError(
                status: 503,
                message: "cannot copy a swarm whose managers have no quorum"
            )
        }
        var configuration = HostConfiguration(
            storage: .memory,
            name: "copy of \(name)",
            seed: 1,
            catalog: ImageCatalog()
        )
        configuration.copy = (
            MirroredWorld.copy(
                of: snapshot,
                volumes: inventories.values.flatMap(\.volumes),
                zones: zones
            ),
            CopyOrigin(
                name: name,
                takenAt: snapshot.readAt ?? snapshot.now,
                inventories: inventories
            ),
            snapshot.epoch
        )
        do {
            return try await open(configuration)
        } catch {
            throw EngineError(status: 500, message: "\(error)")
        }
    }
}
