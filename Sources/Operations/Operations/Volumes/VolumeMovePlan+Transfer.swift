import Basics
import Localization
package import SwarmModel
package import SwarmStore

// Plans a backup or a restore, which is a move whose other end is a file.
extension VolumeMovePlan {
    /// Returns the node that has a volume's data, and throws if that is unclear.
    package static func node(of volume: String, lists: VolumeLists, in store: Store)
        throws(Rejection) -> Node
    {
        let users = store.services.filter { $0.spec.namedVolumes.contains(volume) }
        var ids = users.flatMap { service -> [NodeID] in
            let location = DataLocation(of: service, lists: lists, in: store, now: store.now)
            // After Swarm has moved a task, its own volume is probably empty.
            let left = LeftData(of: service, in: store, now: store.now)?.homes ?? []
            let known = location.nodes?.isEmpty == false ? location.nodes : location.allowedNodes
            return (known ?? []) + left.map(\.id)
        }
        if let home = VolumeRecord(of: volume, in: store)?.home { ids.append(home.id) }
        let nodes = store.nodes.map(\.id)
        if ids.isEmpty, nodes.allSatisfy({ lists[$0] != nil }) {
            ids = nodes.filter { lists[$0]?.contains(volume) == true || nodes.count == 1 }
        }
        let found = ids.uniqued().compactMap { store.node($0) }
        if found.count == 1, let node = found.first { return node }
        throw Rejection(
            found.isEmpty
                ? "skep knows no node that has volume \(volume). A stack's volume has the name STACK_VOLUME. Name the node with --node."
                : "\(Amount.list(found.map(\.displayName))) each have their own volume \(volume). Name one with --node."
        )
    }

    /// Returns `nil` if no service has to stop.
    package init?(
        _ transfer: VolumeTransfer,
        on node: Node,
        accepting accepted: [RiskAcceptance] = [],
        in store: Store
    ) throws(Rejection) {
        let isBackup = transfer.stage == .backup
        let remedy =
            isBackup
            ? "To copy the files while they are in use, add --live."
            : "Scale to 0 or remove the services that mount it first."
        let users = Self.services(stoppedBy: transfer, on: node, in: store)
        guard let service = users.first else { return nil }
        guard users.count == 1 else {
            throw Rejection(
                "several services use volume \(transfer.volume): \(Amount.list(users.map(\.name))). \(remedy)"
            )
        }
        let name = service.name
        let isStopped = service.userSpec.mode.replicas == 0
        let homes = (DataLocation(of: service, in: store, now: store.now).nodes ?? []).uniqued()
        guard service.isReplicated, homes.count <= 1 else {
            if isStopped { return nil }
            throw Rejection("skep cannot stop \(name) on only one of its nodes. \(remedy)")
        }
        let marker = store.activeMarker(of: service)
        guard isStopped || marker != nil || !Workload(of: service, in: store, now: store.now).exits
        else {
            throw Rejection(
                "\(name) is meant to exit, and starting it would run it again. \(remedy)"
            )
        }
        try Self.requireIdle(
            service,
            unless: marker?.transfer?.volume == transfer.volume,
            in: store
        )
        if marker?.transfer?.stage == .overwriting, marker?.node != node.id,
            homes.compactMap({ store.node($0) }).contains(where: \.acceptsNewTasks)
        {
            throw Rejection(
                "the interrupted restore of \(transfer.volume) is on another node. Run it again without --node."
            )
        }
        guard isStopped || node.acceptsNewTasks else {
            throw Rejection(
                "\(node.displayName) does not accept tasks, so \(name) could not start again. Activate the node first."
            )
        }

        self.service = service
        self.transfer = transfer
        volumes = [transfer.volume]
        source = isBackup ? node : homes.first.flatMap { store.node($0) } ?? node
        target = node
        constraint = Self.constraint(selecting: node, in: store)
        replaced = []
        otherCopiesWarning = nil
        try checkRestart(accepting: accepted, in: store)
    }

    private static func services(stoppedBy transfer: VolumeTransfer, on node: Node, in store: Store)
        -> [Service]
    {
        let isBackup = transfer.stage == .backup
        let users = store.services.filter { service in
            service.spec.task.container.mounts.contains { mount in
                mount.isNamedVolume && mount.source == transfer.volume
                    && !(isBackup && mount.readOnly)
            }
        }
        let active = users.filter { service in
            if service.spec.marker?.kind == .volume { return true }
            return store.tasks(of: service.id).contains { $0.isLive && $0.nodeID == node.id }
        }
        guard active.isEmpty, !isBackup else { return active }
        // A service that is down or runs elsewhere must end up on the restored data.
        return users.filter {
            $0.isReplicated && !Workload(of: $0, in: store, now: store.now).exits
        }
    }

    private func checkRestart(accepting accepted: [RiskAcceptance], in store: Store)
        throws(Rejection)
    {
        let name = service.name
        if isInPlace {
            guard service.userSpec.allows(target) else {
                throw Rejection(
                    "\(target.displayName) does not meet the constraints of \(name). Change them, or choose another node."
                )
            }
            return
        }
        try checkScheduling(in: store)
        let others = DataUse.namedLocalVolumes(of: service.spec, on: source.id, in: store).filter {
            !volumes.contains($0)
        }
        guard others.isEmpty || accepted.accepts(.data, service: name, node: target.displayName)
        else {
            throw Rejection(
                "\(name) would run on \(target.displayName) without volume \(Amount.list(others)). "
                    + "Scale it to 0, and restore each of its volumes with --accept data."
            )
        }
    }
}
