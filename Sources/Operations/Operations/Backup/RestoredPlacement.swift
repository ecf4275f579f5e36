import Basics
import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Makes a restored service start on the nodes that have its volumes.
struct RestoredPlacement {
    /// The spec to create, which may have a pin.
    private(set) var spec: ServiceSpec
    private(set) var note: String?
    private(set) var refusal: Refusal?

    init(of saved: ServiceSpec, _ plan: RestorePlan) {
        let store = plan.store
        func check(_ spec: ServiceSpec) -> Refusal? {
            ChangePlan(
                [.createService(spec)],
                by: Requester(accepting: plan.options.accepted),
                in: store,
                now: .zero
            ).refusals.first
        }
        // This swarm's records are newer than the backup.
        spec = saved.pinnedToMovedVolumes(replacing: nil, in: store)
        refusal = check(spec)
        let isMoved = VolumeRecord.all(of: saved, in: store).contains(where: \.isMoved)
        guard !isMoved, (saved.mode.replicas ?? 0) > 0,
            let ids = plan.backup.volumeNodes?[saved.name]
        else { return }

        let sources = ids.compactMap { id in plan.backup.nodes.first { $0.id == id } }
        let homes = sources.compactMap(plan.counterpart)
        let allowed = Set(Self.labeledNodes(plan).filter(saved.allows).map(\.id))
        guard !allowed.isSubset(of: homes.map(\.id)) else { return }

        let names = Amount.list(sources.map(\.hostname).uniqued())
        let isAccepted = plan.options.accepted.accepts(.data, service: saved.name, node: names)
        guard let home = homes.first, homes.count == sources.count,
            homes.allSatisfy({ allowed.contains($0.id) })
        else {
            note = "starts without the volumes on \(names)"
            guard !isAccepted else { return }
            refusal = Refusal(
                .data,
                "\(saved.name) had its volumes on \(names), where it cannot run in this swarm.",
                service: saved.name,
                remedy:
                    "Join that node, or copy the volumes to the nodes that can run the service."
            )
            return
        }
        let canStart = homes.allSatisfy(\.acceptsNewTasks)
        guard canStart || !isAccepted else { return }
        note = "\(canStart ? "starts on" : "waits for") \(names), where its volumes are"
        let replicas = Dictionary(grouping: homes, by: \.id).mapValues(\.count)
        spec = PinnedService.pinned(
            saved,
            by: .restore,
            for: home.id,
            replicas: replicas,
            in: store
        )
        refusal = check(spec)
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
