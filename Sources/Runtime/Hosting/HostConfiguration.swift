import SwarmWorld
import Basics
package import Agents
package import ClusterSession
package import SwarmModel

/// Selects the cluster that a host opens, and the settings for a new cluster.
package struct HostConfiguration: Sendable {
    package enum Storage: Sendable {
        case directory(StateDirectory)
        /// The cluster is kept in memory and is lost when the process exits.
        case memory
    }

    package var storage: Storage
    /// The initial state of the cluster's clock.
    package var clock = ClockState()

    // The name, seed, catalog, image preloading and links apply only to a new cluster. An existing
    // cluster keeps its settings.
    package var name: String
    package var seed: UInt64
    package var catalog: ImageCatalog
    package var preloadsImages = false
    package var links = LinkDefaults()
    /// Whether replicas are simulated or real.
    ///
    /// A directory that holds a cluster of the other kind is rejected.
    package var replicas = ReplicaSource.simulation

    /// The first state of a cluster that is a copy of another.
    var copy: (world: World, origin: CopyOrigin, epoch: WallTime)?

    package init(storage: Storage, name: String, seed: UInt64, catalog: ImageCatalog) {
        self.storage = storage
        self.name = name
        self.seed = seed
        self.catalog = catalog
    }

    /// The storage for the machines' engines, or `nil` if they are not saved.
    var engineFiles: EngineFiles? {
        guard case .directory(let directory) = storage else { return nil }
        return EngineFiles(directory: directory.enginesPath)
    }
}
