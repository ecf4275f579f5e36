import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Makes a restored service start on the nodes that have its volumes, or keeps it stopped.
struct RestoredPlacement {
    /// The spec to create, which may have a pin.
    private(set) var spec: ServiceSpec
    private(set) var note: String?
    private(set) var refusal: Refusal?
    /// Why the service must not start yet, and what to do before it starts.
    private(set) var obstacle: (reason: String, remedy: String)?
    /// The record from which a start takes the node of each slot.
    private(set) var slotRecord: ClusterCommand?

    init(of saved: ServiceSpec, _ plan: RestorePlan) {
        spec = saved
        let store = plan.store
        let location = DataLocation(
            of: Service(planned: saved),
            mounting: saved,
            in: store,
            now: store.now
        )
        let isAccepted = plan.options.accepted.accepts(.data, service: saved.name, node: "")
        // The record of a move is newer than the nodes in the backup.
        let moved = VolumeRecord.all(of: saved, in: store).first(where: \.isMoved)?.home
        let slots = plan.backup.slotNodes?[saved.name]
        let ids = slots ?? plan.backup.volumeNodes?[saved.name] ?? []
        let sources = ids.compactMap { id in plan.backup.nodes.first { $0.id == id } }
        let homes = moved.map { [$0] } ?? sources.compactMap(plan.counterpart)
        guard location.staysWithData || !sources.isEmpty && !saved.isReverseProxy else { return }

        let allowed = Set(Self.labeledNodes(plan).filter(saved.allows).map(\.id))
        let names = moved?.displayName ?? Amount.list(sources.map(\.hostname).uniqued())
        let canReturn =
            (moved != nil || homes.count == sources.count)
            && homes.allSatisfy { allowed.contains($0.id) }
        let starts = saved.mode.replicas != 0
        if starts, !isAccepted,
            let volume = Self.missingVolume(of: location, on: canReturn ? homes : [], plan)
        {
            obstacle = (
                "volume \(volume) does not exist",
                "run skep volume restore \(QuotedCommand.quoted(volume)) FILE"
            )
        } else if !canReturn, starts, !allowed.isSubset(of: homes.map(\.id)) {
            let copies = Self.nodesWithCopies(of: location, plan).filter { allowed.contains($0.id) }
            if !copies.isEmpty {
                pin(to: copies, among: allowed, in: store)
                return
            }
            note = "starts without the volumes on \(names)"
            if isAccepted { return }
            refusal = Refusal(
                .data,
                "\(saved.name) had its volumes on \(names), where it cannot run in this swarm.",
                service: saved.name,
                remedy: "Join that node, or copy the volumes to the nodes that can run the service."
            )
        }
        let canStart = homes.allSatisfy(\.acceptsNewTasks)
        guard canReturn, !homes.isEmpty, canStart || !isAccepted else { return }
        pin(to: homes, among: allowed, in: store)
        if spec.pin != nil, starts {
            note = "\(canStart ? "starts on" : "waits for") \(names), where its volumes are"
        }
        // A node with a new ID can be a rebuilt machine that only has the old hostname.
        let unchecked = homes.first { node in
            plan.options.inventories[node.id] == nil
                && !plan.backup.nodes.contains { $0.id == node.id.description }
        }
        if starts, !isAccepted, obstacle == nil, location.staysWithData, let unchecked,
            let volume = location.volumes.first
        {
            obstacle = (
                "skep cannot list the volumes of \(unchecked.displayName)",
                "check that it has volume \(volume)"
            )
        }
        guard saved.hasVolumePerSlot, Set(homes.map(\.id)).count > 1 else { return }
        slotRecord = slots == nil ? nil : DataRecord.write(slots: homes, of: saved, in: store)
        if starts, !isAccepted, obstacle == nil {
            obstacle = ("each slot has its own volume", "check that their nodes are active")
        }
    }

    private mutating func pin(to homes: [Node], among allowed: Set<NodeID>, in store: Store) {
        let counts = Dictionary(grouping: homes, by: \.id).mapValues(\.count)
        guard !allowed.isSubset(of: counts.keys), allowed.isSuperset(of: counts.keys) else {
            return
        }
        let limit =
            counts.count > 1 && spec.update?.order != .startFirst ? counts.values.max() : nil
        spec = spec.pinned(by: DataPin(on: homes, limit: limit.map(UInt64.init), in: store))
    }

    /// Returns a volume that is known to be absent from the service's nodes, or from all nodes if it has none.
    private static func missingVolume(
        of location: DataLocation,
        on homes: [Node],
        _ plan: RestorePlan
    ) -> String? {
        let nodes = homes.isEmpty ? plan.store.nodes { $0.status.state == .ready } : homes
        let lists = nodes.compactMap { plan.options.inventories[$0.id]?.volumes.map(\.name) }
        guard lists.count == nodes.count, plan.backup.volumeNodes?[location.service.name] != nil
        else { return nil }
        return location.volumes.first { volume in
            let present = lists.map { names in
                names.contains {
                    location.spec.mounts(ofVolume: $0).contains { $0.source == volume }
                }
            }
            return homes.isEmpty ? !present.contains(true) : present.contains(false)
        }
    }

    /// The only node to which the user has copied the volumes.
    private static func nodesWithCopies(of location: DataLocation, _ plan: RestorePlan) -> [Node] {
        let ids = location.volumes.flatMap(plan.options.inventories.nodes(having:)).uniqued()
        let isListComplete = plan.store.nodes.allSatisfy { plan.options.inventories[$0.id] != nil }
        return isListComplete && ids.count == 1 ? ids.compactMap { plan.store.node($0) } : []
    }

    /// The nodes with the labels that the restore adds before it creates any service.
    private static func labeledNodes(_ plan: RestorePlan) -> [Node] {
        var labels: [NodeID: [String: String]] = [:]
        for saved in plan.backup.nodes where !saved.labels.isEmpty {
            if let node = plan.counterpart(of: saved) { labels[node.id] = saved.labels }
        }
        return plan.store.nodes.map { node in
            var node = node
            node.spec.labels.merge(labels[node.id] ?? [:]) { old, _ in old }
            return node
        }
    }
}
