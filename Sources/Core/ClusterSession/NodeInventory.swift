package import Basics
package import SwarmModel

/// The objects that only a node's own engine lists.
package struct NodeInventory: Hashable, Sendable {
    package let volumes: [Volume]
    package let containers: [StandaloneContainerInfo]
    /// For each service that runs on the node, the mount paths of its anonymous volumes.
    package var anonymousMounts: [ServiceID: [String]] = [:]

    package init(volumes: [Volume], containers: [StandaloneContainerInfo]) {
        self.volumes = volumes
        self.containers = containers
    }
}
