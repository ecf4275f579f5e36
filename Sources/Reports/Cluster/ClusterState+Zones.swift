import Basics
package import SwarmModel
import SwarmStore

extension ClusterState {
    /// The node labels that commonly identify a location.
    private static let zoneLabels = ["zone", "az", "datacenter", "dc", "region", "rack"]

    /// The ways to group the nodes into at least two zones: the simulated topology, and then each label.
    ///
    /// A node that lacks the label is in no zone.
    package var zonings: [[String: [Node]]] {
        let nodes = nodeOrder.compactMap { store.node($0) }
        let topology = Dictionary(grouping: nodes) { zone(of: $0.id) }
        let labeled = Self.zoneLabels.map { label in
            Dictionary(grouping: nodes) { $0.spec.labels[label] ?? "" }
        }
        return ([topology] + labeled).map { $0.filter { !$0.key.isEmpty } }.filter { $0.count > 1 }
    }
}
