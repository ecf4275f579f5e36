package import Basics
import SwarmModel
import SwarmStore

/// What a simulated copy remembers of the cluster that it was taken from.
package struct CopyOrigin: Sendable {
    package let name: String
    /// When the original's state was read.
    package let takenAt: Moment
    /// The reports of the original's nodes.
    ///
    /// A node that did not respond has none.
    package let inventories: [NodeID: NodeInventory]

    package init(name: String, takenAt: Moment, inventories: [NodeID: NodeInventory]) {
        self.name = name
        self.takenAt = takenAt
        self.inventories = inventories
    }
}

extension ClusterSnapshot {
    /// Whether the specs and volumes are those of a real swarm, as they are in a copy.
    package var describesRealData: Bool { !source.isSimulated || origin != nil }

    /// What the original's nodes would report after the changes in a copy, or `nil` for any other cluster.
    package var copiedInventories: [NodeID: NodeInventory]? {
        guard let reported = origin?.inventories else { return nil }
        let volumes = Dictionary(grouping: store.volumes, by: \.node)
        // An image declares the same volumes on every node.
        var mounts: [ServiceID: [String]] = [:]
        for node in reported.keys.sorted() {
            mounts.merge(reported[node]?.anonymousMounts ?? [:]) { first, _ in first }
        }
        var inventories = reported
        for (node, old) in reported {
            inventories[node] = NodeInventory(
                volumes: volumes[node] ?? [],
                containers: old.containers
            )
            inventories[node]?.anonymousMounts = mounts
        }
        return inventories
    }
}
