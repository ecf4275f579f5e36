import Basics
package import Localization
package import SwarmModel

/// Data that stayed on a node when the service's task started on another one.
package struct LeftData: Hashable, Sendable {
    package enum Evidence: Hashable, Sendable {
        /// A maintenance has stopped the service in place, and another client has removed its pin.
        case maintenance
        /// The volume has a ``VolumeRecord``.
        case move(volume: String)
        /// Swarm's task history or the ``DataRecord`` shows an earlier node.
        case history
    }

    package let service: String
    package let evidence: Evidence
    package let volumes: [String]
    /// The nodes on which tasks run without that data.
    package let nodes: [Node]
    /// The nodes that have the data.
    package let homes: [Node]
    /// All nodes that the service's tasks are assigned to.
    package let usedNodes: [Node]
    /// Whether the tasks are back on their first nodes, so that each copy has writes of its own.
    package var hasReturned = false

    /// Whether each task has left only one node, so that it is clear where to return.
    package var isClear: Bool { homes.count == nodes.count && !hasReturned }

    package var message: LocalizedText {
        let running = Amount.list(nodes.map(\.displayName))
        let left = Amount.list(homes.map(\.displayName))
        if evidence == .maintenance {
            return "runs on \(running) without its data, which is on \(left)"
        }
        if hasReturned {
            return
                "is back on \(running), and volume \(Amount.list(volumes)) on \(left) has the writes from in between"
        }
        return
            "runs on \(running) without its data, which is in volume \(Amount.list(volumes)) on \(left)"
    }
}
