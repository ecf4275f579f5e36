import Basics
import SwarmModel
import SwarmStore

/// Starts a stopped service one slot at a time, so that each slot gets the node with its own volume.
///
/// Swarm fills the lowest free slot. Each step leaves room on only the node of that slot.
struct SlotStart {
    private let service: Service
    private let store: Store
    /// The node of each slot, starting with slot 1.
    private let homes: [NodeID]

    /// Returns `nil` if the slots cannot be mixed up, or if constraints cannot prevent that.
    init?(of location: DataLocation) {
        service = location.service
        store = location.store
        guard service.spec.hasVolumePerSlot, !location.volumes.isEmpty,
            let found = location.search().homes,
            let count = service.stoppedCount ?? service.spec.mode.replicas,
            count == 0 || found.count == count
        else { return nil }
        let bySlot = found.sorted { ($0.slot ?? 0) < ($1.slot ?? 0) }
        homes = bySlot.map(\.node)
        let eligible = service.userSpec.eligibleNodes(as: service, in: store)
        guard Set(homes).count > 1, eligible.isSuperset(of: homes),
            bySlot.indices.allSatisfy({
                bySlot[$0].slot == UInt64($0 + 1) && limit(forSlots: $0 + 1) != nil
            })
        else { return nil }
    }

    var count: Int { homes.count }

    /// The limit of replicas per node that leaves room only for the last of these slots.
    private func limit(forSlots count: Int) -> UInt64? {
        let tasks = Dictionary(grouping: homes.prefix(count)) { $0 }.mapValues(\.count)
        let own = tasks[homes[count - 1]] ?? 0
        return tasks.values.allSatisfy { $0 >= own } ? UInt64(own) : nil
    }

    /// The spec with one more slot, or `nil` until the last slot has its node.
    var nextSpec: ServiceSpec? {
        let own = service.stoppedCount == nil ? nil : service.spec.labels[Service.stoppedLabel]
        guard own != nil || service.spec.mode.replicas == 0 else { return nil }
        let label = own ?? "\(homes.count)@\(service.meta.version)"
        // Another client may have scaled the service during an interrupted start.
        let step = label.split(separator: "+").dropFirst().first.flatMap { Int($0) }
        let started = service.spec.mode.replicas == 0 ? 0 : max(0, step ?? 0)
        let assigned = store.tasks(of: service.id).count {
            $0.isLive && $0.isDesired && $0.nodeID != nil
        }
        guard started < homes.count, assigned >= started else { return nil }
        let count = started + 1
        var spec = service.userSpec
        spec.mode = .replicated(replicas: UInt64(count))
        spec.labels[Service.stoppedLabel] =
            count == homes.count ? nil : label.prefix { $0 != "+" } + "+\(count)"
        let excluded = store.nodes.map(\.id).filter { !homes.prefix(count).contains($0) }
        let marker = ServiceMarker(
            .supervise,
            constraints: excluded.map(ServiceMarker.constraint(avoiding:))
        )
        return marker.applied(to: spec, maxReplicas: limit(forSlots: count)) { _ in }
    }
}
