package import Basics
package import Localization
import Operations
import SwarmModel
package import SwarmStore

/// The unused data on each node, and the space that removing it frees.
///
/// The plan keeps the images of running services and of rollback targets. It also keeps each slot's
/// last failed container for diagnosis. Volumes are removed only if they are named.
package struct PrunePlan: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable {
        case container, image, volume
        /// The engine's build cache.
        case cache
    }

    package struct Item: Hashable, Sendable {
        package var kind: Kind
        package var id: String
        package var name: String
        package var size: Int64
        /// All tags of an image.
        package var tags: [String] = []
        /// All digests of an image.
        package var digests: [String] = []
        /// Set if the user has selected this node's copy of a volume.
        var selectedNode: NodeID?

        /// Returns the reason that a service now needs the item, or `nil` if none does.
        package func need(_ images: NeededImages, in store: Store) -> LocalizedText? {
            if let selectedNode,
                DataLocation.copy(of: name, on: selectedNode, in: store, now: store.now)
                    == .outdated
            {
                return nil
            }
            return switch kind {
            case .image:
                images.reason(toKeep: NodeDiskUsage.Image(id: id, tags: tags, digests: digests))
            case .volume: PrunePlan.need(ofVolume: name, images, in: store)
            case .container, .cache: nil
            }
        }
    }

    /// An unused item that is kept, with the reason.
    package struct KeptItem: Hashable, Sendable {
        package var name: String
        package var reason: LocalizedText
    }

    package struct Share: Hashable, Sendable {
        package var node: NodeID
        package var items: [Item]
        package var spared: [KeptItem]

        /// Whether an image has layers that its size leaves out, because other images share them.
        package var hasSharedLayers = false

        package var size: Int64 { items.reduce(0) { $0 + $1.size } }
    }

    /// The items to remove and to keep on each node, sorted by node name.
    ///
    /// Nodes with nothing to report are omitted.
    package private(set) var shares: [Share] = []
    /// The volumes that the user named for removal.
    package let volumes: [String]
    /// The named volumes that exist on no node.
    package private(set) var missing: [String] = []
    /// The number of nodes to prune at the same time.
    package var parallelism = ImagePullRequest.standardParallelism

    package var size: Int64 { shares.reduce(0) { $0 + $1.size } }

    package var sizeText: String {
        shares.contains(where: \.hasSharedLayers)
            ? localized("\(Amount.bytes(size)) or more") : Amount.bytes(size)
    }
    package var count: Int { shares.reduce(0) { $0 + $1.items.count } }
    package var isEmpty: Bool { count == 0 }
    /// The nodes that have items to remove.
    package var nodes: [NodeID] { shares.filter { !$0.items.isEmpty }.map(\.node) }

    /// The volumes to remove.
    package var volumeNames: [String] {
        shares.flatMap(\.items).filter { $0.kind == .volume }.map(\.name).uniqued()
    }

    /// - Parameters:
    ///   - diskUsage: The disk usage of the nodes that responded.
    ///   - volumes: The names of the volumes that can be removed.
    ///   - store: The cluster state.
    package init(
        _ diskUsage: [NodeID: NodeDiskUsage],
        volumes: [String] = [],
        in store: Store
    ) {
        self.volumes = volumes.uniqued()
        let needed = NeededImages(store)
        let nodes = diskUsage.keys.sorted {
            let names = [$0, $1].map { store.node($0)?.displayName ?? $0.description }
            return names[0] == names[1] ? $0 < $1 : NaturalOrder.isLess(names[0], names[1])
        }
        for node in nodes {
            guard let held = diskUsage[node] else { continue }
            let share = Self.share(held, of: node, self.volumes, needed, store)
            if !share.items.isEmpty || !share.spared.isEmpty { shares.append(share) }
        }
        missing = self.volumes.filter { name in
            !diskUsage.values.contains { $0.volumes.contains { $0.name == name } }
        }
    }

    /// Removes one node's copy of a volume, and the stopped containers of old tasks that hold it.
    package init(removing volume: String, on node: NodeID, _ usage: NodeDiskUsage?) {
        volumes = [volume]
        let holders = (usage?.containers ?? []).filter {
            $0.isStopped && $0.task != nil && $0.volumes.contains(volume)
        }
        var items = holders.map { Item(kind: .container, id: $0.id, name: $0.name, size: $0.size) }
        let size = usage?.volumes.first { $0.name == volume }?.size
        items.append(
            Item(kind: .volume, id: volume, name: volume, size: size ?? 0, selectedNode: node)
        )
        shares = [Share(node: node, items: items, spared: [])]
    }

    /// The volume of a plan that removes only one copy.
    package var singleVolume: String? { shares.first?.items.first { $0.selectedNode != nil }?.name }

    private static func share(
        _ held: NodeDiskUsage,
        of node: NodeID,
        _ volumes: [String],
        _ needed: NeededImages,
        _ store: Store
    ) -> Share {
        var share = Share(node: node, items: [], spared: [])
        if let refusal = ChangePlan(using: [.disk(node)], in: store, now: store.now).refusals.first
        {
            share.spared = [KeptItem(name: "everything", reason: refusal.reason)]
            return share
        }
        // The log of the last failure can be what fills the disk.
        let failures = held.disk?.isScarce == true ? [] : lastFailures(on: node, store)
        var staying: [NodeDiskUsage.Container] = []
        for container in held.containers {
            let task = container.task.flatMap { store.task($0) }
            guard container.hasEnded(in: store) else {
                staying.append(container)
                continue
            }
            if let task, failures.contains(task.id) {
                staying.append(container)
                share.spared.append(
                    KeptItem(
                        name: container.name,
                        reason: "needed to diagnose the slot's last failure"
                    )
                )
            } else {
                share.items.append(
                    Item(
                        kind: .container,
                        id: container.id,
                        name: container.name,
                        size: container.size
                    )
                )
            }
        }
        let used = Set(staying.map(\.image))
        let mounted = Set(
            staying.flatMap(\.mountedImages).flatMap { [$0, ImageReference($0)?.listedName ?? $0] }
        )
        for image in held.images where !used.contains(image.id) {
            let names = [image.id] + image.tags + image.digests
            guard mounted.isDisjoint(with: names) else { continue }
            if let reason = needed.reason(toKeep: image) {
                share.spared.append(KeptItem(name: image.name, reason: reason))
            } else {
                if image.ownSize < image.size { share.hasSharedLayers = true }
                share.items.append(
                    Item(
                        kind: .image,
                        id: image.id,
                        name: image.name,
                        size: image.ownSize,
                        tags: image.tags,
                        digests: image.digests
                    )
                )
            }
        }
        if held.cacheSize > 0 {
            share.items.append(
                Item(kind: .cache, id: "", name: "build cache", size: held.cacheSize)
            )
        }
        for volume in held.volumes where volumes.contains(volume.name) {
            if let reason = reason(toKeep: volume.name, staying, needed, store) {
                share.spared.append(KeptItem(name: volume.name, reason: reason))
            } else {
                share.items.append(
                    Item(
                        kind: .volume,
                        id: volume.name,
                        name: volume.name,
                        size: volume.size ?? 0
                    )
                )
            }
        }
        return share
    }

    /// Returns the last failed task of each slot on a node.
    private static func lastFailures(on node: NodeID, _ store: Store) -> Set<TaskID> {
        struct SlotKey: Hashable {
            let service: ServiceID
            let slot: Int
        }
        var last: [SlotKey: SwarmTask] = [:]
        for task in store.tasks(on: node) where task.state == .failed {
            let slotKey = SlotKey(service: task.serviceID, slot: Int(task.slot))
            if let known = last[slotKey], known.status.timestamp > task.status.timestamp {
                continue
            }
            last[slotKey] = task
        }
        return Set(last.values.map(\.id))
    }

    private static func reason(
        toKeep volume: String,
        _ staying: [NodeDiskUsage.Container],
        _ needed: NeededImages,
        _ store: Store
    ) -> LocalizedText? {
        if let user = staying.first(where: { $0.volumes.contains(volume) }) {
            return "mounted by \(user.name)"
        }
        return need(ofVolume: volume, needed, in: store)
    }

    /// Returns the reason that a service needs a volume now or after a rollback, or `nil`.
    ///
    /// The node does not matter, because a task can return to any node and use its data. The
    /// storage location does not matter either: removing a volume removes access to the data, and
    /// some drivers delete the data.
    fileprivate static func need(ofVolume name: String, _ needed: NeededImages, in store: Store)
        -> LocalizedText?
    {
        if let volume = VolumeTransfer.volume(stagedAs: name),
            VolumeRecord(of: volume, in: store)?.isRestoring == true
        {
            return "needed to finish the restore of \(volume)"
        }
        if let user = store.services.users(ofVolume: name).first {
            return "mounted by service \(user.name)"
        }
        let former = needed.rollbackSpecs.first { !$0.mounts(ofVolume: name).isEmpty }
        return former.map { "needed to roll back service \($0.name)" }
    }
}

/// The images that services currently use or need for a rollback.
package struct NeededImages: Sendable {
    private var reasons: [String: LocalizedText] = [:]

    /// The service specs that `docker service rollback` or skep's own rollback would restore.
    fileprivate let rollbackSpecs: [ServiceSpec]

    package init(_ store: Store) {
        rollbackSpecs = store.services.flatMap { service in
            let history = ReleaseHistory(of: service, in: store, now: service.meta.updatedAt)
            return [service.previousSpec, history.previousGood?.spec].compactMap(\.self)
        }
        for spec in rollbackSpecs {
            note(spec.task.container.image, "needed to roll back service \(spec.name)")
        }
        for service in store.services {
            note(service.spec.task.container.image, "used by service \(service.name)")
        }
    }

    /// Marks an image as needed.
    ///
    /// To be safe, a pinned image is also kept by its tag.
    private mutating func note(_ image: String, _ reason: LocalizedText) {
        guard let reference = ImageReference(image) else { return }
        reasons[reference.listedName] = reason
        if let tag = reference.tag { reasons["\(reference.familiarRepository):\(tag)"] = reason }
    }

    package func reason(toKeep image: NodeDiskUsage.Image) -> LocalizedText? {
        (image.tags + image.digests).lazy.compactMap { reasons[$0] }.first
    }
}
