package import Basics
import ClusterSession
import SwarmModel
package import SwarmStore

// Finds the data that a service has left on other nodes.
extension DataLocation {
    /// A replica's change from a node with its data to another node.
    struct Departure: Hashable, Sendable {
        let from: NodeID
        let to: NodeID
        var slot: UInt64?
        /// Whether the replica had used its new node before its old one.
        var isReturn = false
    }

    /// The data that the service's current tasks run without.
    package var left: LeftData? {
        if mounts.protected.isEmpty { return nil }
        if let plan = MaintenanceRecord(in: store)?.plan, let left = left(during: plan) {
            return left
        }
        if volumes.isEmpty || service.spec.marker?.kind == .volume { return nil }
        let used = usedNodes
        for record in VolumeRecord.all(of: service.spec, in: store) {
            guard let node = used.first(where: record.lacksData) else { continue }
            return left(
                .move(volume: record.volume),
                on: [node],
                homes: record.home.map { [$0.id] } ?? []
            )
        }
        let departures = used.isEmpty ? [] : departures
        if departures.isEmpty { return nil }
        var left = left(.history, on: departures.map(\.to), homes: departures.map(\.from))
        left.hasReturned = departures.allSatisfy(\.isReturn)
        return left
    }

    /// Returns the data that services have left although a maintenance stopped them in place.
    package static func left(during plan: MaintenancePlan, in store: Store) -> [LeftData] {
        (plan.current?.dataNodes ?? [:]).keys.sorted().compactMap { store.service(named: $0) }
            .compactMap { Self(of: $0, in: store, now: store.now).left(during: plan) }
    }

    private func left(during plan: MaintenancePlan) -> LeftData? {
        guard let stop = plan.current, let dataNodes = stop.dataNodes?[service.name],
            let home = NodeID(stop.id), store.node(home) != nil, !usedNodes.contains(home),
            !mounts.protected.isEmpty,
            !plan.acceptances.accepts(.data, service: service.name, node: stop.name)
        else { return nil }
        let movedTo = VolumeRecord.all(of: service.spec, in: store).compactMap(\.home?.id)
        let other = usedNodes.first { !dataNodes.contains($0.description) && !movedTo.contains($0) }
        return other.map { left(.maintenance, on: [$0], homes: [home]) }
    }

    private func left(_ evidence: LeftData.Evidence, on nodes: [NodeID], homes: [NodeID])
        -> LeftData
    {
        let used = Set(usedNodes)
        return LeftData(
            service: service.name,
            evidence: evidence,
            volumes: unmovedVolumes,
            nodes: nodes.uniqued().compactMap { store.node($0) },
            homes: homes.uniqued().compactMap { store.node($0) },
            usedNodes: store.nodes.filter { used.contains($0.id) }
        )
    }

    /// The nodes that the current tasks are assigned to.
    package var usedNodes: [NodeID] {
        store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }.compactMap(\.nodeID)
            .uniqued()
    }

    /// The record of a volume move is better evidence than any history.
    private var unmovedVolumes: [String] {
        volumes.filter { VolumeRecord(of: $0, in: store)?.isMoved != true }
    }

    /// The nodes that the replicas have left, even if the service is stopped now.
    var departures: [Departure] {
        let spec = service.spec.lasting
        let volumes = unmovedVolumes
        guard service.isReplicated, !volumes.isEmpty else { return [] }
        let record = record
        let tasks = store.tasks(of: service.id).filter { $0.desiredState != .remove }
        var current = tasks.filter { $0.isLive && $0.isDesired }.compactMap { task in
            task.nodeID.map { Home(node: $0, slot: UInt64(task.slot)) }
        }
        if current.isEmpty { current = search().homes ?? [] }
        let used = Set(current.map(\.node))
        let isPerSlot = spec.hasVolumePerSlot
        guard
            isPerSlot
                || !used.isSuperset(of: tasks.compactMap(\.nodeID) + (record?.allNodes ?? [])),
            !Workload(of: service, in: store, now: now).exits
        else { return [] }
        let slots = Dictionary(grouping: tasks) { UInt64($0.slot) }
        return current.flatMap { home in
            let recorded = record?.nodes(before: home, isPerSlot: isPerSlot) ?? []
            let written = writtenNodes(of: home.slot.flatMap { slots[$0] } ?? [], volumes)
            // Another replica still uses the data on its node.
            let stays = (recorded + written).uniqued().filter {
                isPerSlot || $0 == home.node || !used.contains($0)
            }
            return departures(to: home, after: stays, spec)
        }
    }

    /// `stays` has the nodes on which the replica has written, in the order of their first use.
    private func departures(to home: Home, after stays: [NodeID], _ spec: ServiceSpec)
        -> [Departure]
    {
        guard store.node(home.node).map(spec.declaresData) == false else { return [] }
        let later = stays.drop { $0 != home.node }
        let left = stays.reversed().compactMap { store.node($0) }.filter { node in
            // Someone has brought the service back to its data with a constraint.
            let isRepaired = later.contains(node.id) && !spec.allows(node)
            return node.id != home.node && !isRepaired
        }
        let declared = left.filter(spec.declaresData)
        return (declared.isEmpty ? left : declared).map {
            Departure(
                from: $0.id,
                to: home.node,
                slot: home.slot,
                isReturn: declared.isEmpty && later.contains($0.id)
            )
        }
    }

    /// A task that crashes at its start leaves only an empty volume behind.
    private func writtenNodes(of slot: [SwarmTask], _ volumes: [String]) -> [NodeID] {
        let writers = slot.filter { task in
            guard task.wasStarted, task.status.container != nil,
                task.spec.value.container.mounts.contains(where: { volumes.contains($0.source) })
            else { return false }
            return !task.hasFailed || store.wasInterrupted(task)
                || store.endTime(of: task) - task.meta.createdAt >= ReleaseHealth.stableUptime
        }
        return writers.sorted { $0.meta.createdAt < $1.meta.createdAt }.compactMap(\.nodeID)
    }
}
