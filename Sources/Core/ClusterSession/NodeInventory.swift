package import SwarmModel

/// The objects that only a node's own engine lists.
package struct NodeInventory: Hashable, Sendable {
    package let volumes: [Volume]
    package let containers: [SingleContainerInfo]

    package init(volumes: [Volume], containers: [SingleContainerInfo]) {
        self.volumes = volumes
        self.containers = containers
    }
}
