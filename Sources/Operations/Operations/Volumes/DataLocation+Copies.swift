import ClusterSession
package import Basics
package import SwarmModel
package import SwarmStore

// The same answer for one volume, which several nodes can have and several services can use.
extension DataLocation {
    /// What one node's volume is to the services that mount it.
    package enum Copy: Sendable {
        case inUse
        /// Swarm has moved the service away, and this copy has the data from before.
        case leftBehind
        /// skep has moved the volume away from the node, or the user has chosen another copy.
        case outdated
        case partial, unknown
    }

    /// Classifies a node's volume, or returns `nil` if it is not a local volume of any service.
    package static func copy(of volume: String, on node: NodeID, in store: Store, now: Moment)
        -> Copy?
    {
        let record = VolumeRecord(of: volume, in: store)
        if record?.isPartial(on: node) == true { return .partial }
        let locations = all(of: volume, inventories: [:], in: store, now: now)
        let copies = locations.map { $0.copy(of: volume, on: node, record) }
        return [.inUse, .leftBehind, .unknown, .outdated].first(where: copies.contains)
    }

    /// Returns the nodes whose copy of a volume may be the one with the data.
    package static func nodes(of volume: String, inventories: NodeInventories, in store: Store)
        -> [Node]
    {
        let users = all(of: volume, inventories: inventories, in: store, now: store.now)
        // Each node of a service that only reads the volume has a copy, which is empty without a writer.
        let writers = users.filter { !$0.service.spec.onlyReadsVolumes }
        var ids = (writers.isEmpty ? users : writers).flatMap {
            location in
            let used = location.nodes(of: volume)
            return (used.isEmpty ? location.allowedNodes ?? [] : used)
                + location.leftNodes(of: volume)
        }
        if let home = VolumeRecord(of: volume, in: store)?.home { ids.append(home.id) }
        let nodes = store.nodes.map(\.id)
        if ids.isEmpty, nodes.allSatisfy({ inventories[$0] != nil }) {
            ids = nodes.count == 1 ? nodes : inventories.nodes(having: volume)
        }
        return ids.uniqued().compactMap { store.node($0) }
    }

    private static func all(
        of volume: String,
        inventories: NodeInventories,
        in store: Store,
        now: Moment
    ) -> [Self] {
        store.services.users(ofVolume: volume)
            .map { Self(of: $0, inventories: inventories, in: store, now: now) }
            .filter { $0.includes(volume) }
    }

    func nodes(of volume: String) -> [NodeID] {
        (search().homes ?? []).filter { includes(volume, slot: $0.slot) }.map(\.node)
    }

    private func leftNodes(of volume: String) -> [NodeID] {
        departures.filter { includes(volume, slot: $0.slot) }.map(\.from)
    }

    private func copy(of volume: String, on node: NodeID, _ record: VolumeRecord?) -> Copy {
        let used = nodes(of: volume)
        let isMounted = store.tasks(on: node).contains {
            $0.isLive && $0.serviceID == service.id && includes(volume, slot: UInt64($0.slot))
        }
        if isMounted || used.contains(node) { return .inUse }
        if service.spec.hasDisposableData { return .outdated }
        if record?.home?.id == node || leftNodes(of: volume).contains(node) {
            return left?.hasReturned == true ? .unknown : .leftBehind
        }
        // A global service returns to every node.
        guard service.isReplicated, !used.isEmpty else { return .unknown }
        func isDeclared(_ id: NodeID) -> Bool {
            store.node(id).map(service.spec.declaresData) == true
        }
        let isReplaced = record?.stale.contains { $0.id == node } == true
        return isReplaced || (used.allSatisfy(isDeclared) && !isDeclared(node))
            ? .outdated : .unknown
    }
}

extension NodeInventories {
    package func nodes(having volume: String) -> [NodeID] {
        filter { $0.value.volumes.contains { $0.name == volume } }.keys.sorted()
    }
}
