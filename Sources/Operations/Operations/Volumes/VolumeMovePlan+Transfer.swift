import Basics
import ClusterSession
import Localization
package import SwarmModel
package import SwarmStore

// Plans a backup or a restore, which is a move whose other end is a file.
extension VolumeMovePlan {
    /// Returns a plan for each service that has to stop.
    package static func all(
        for transfer: VolumeTransfer,
        on node: Node,
        accepting accepted: [RiskAcceptance] = [],
        in store: Store
    ) throws(Rejection) -> [Self] {
        var plans: [Self] = []
        for service in services(stoppedBy: transfer, on: node, in: store) {
            if let plan = try Self(transfer, of: service, on: node, accepting: accepted, in: store)
            {
                plans.append(plan)
            }
        }
        // A service that only reads the volume stays where it is.
        let writers = plans.filter { !$0.service.spec.onlyReadsVolumes }
        let sources = (writers.isEmpty ? plans : writers).map(\.source.id).uniqued()
        guard sources.count <= 1 else {
            throw Rejection(
                "the services that use volume \(transfer.volume) have their own copies on \(store.names(of: sources)). Name one of those nodes with --node."
            )
        }
        return writers + plans.filter(\.service.spec.onlyReadsVolumes)
    }

    /// Returns `nil` if the service need not stop.
    private init?(
        _ transfer: VolumeTransfer,
        of service: Service,
        on node: Node,
        accepting accepted: [RiskAcceptance],
        in store: Store
    ) throws(Rejection) {
        let isBackup = transfer.stage == .backup
        let remedy =
            if isBackup {
                "To copy the files while they are in use, add --live."
            } else if service.isReplicated {
                "Run skep scale \(service.name)=0 first."
            } else {
                "Run docker service update --constraint-add 'node.id!=\(node.id)' \(service.name) first, and remove that constraint afterward."
            }
        let name = service.name
        let isStopped = service.userSpec.mode.replicas == 0
        let homes = (DataLocation(of: service, in: store, now: store.now).nodes ?? []).uniqued()
        let staysInPlace =
            service.spec.onlyReadsVolumes && (service.spec.mode == .global || homes.count > 1)
        guard staysInPlace || service.isReplicated && homes.count <= 1 else {
            if isStopped { return nil }
            throw Rejection("skep cannot stop \(name) on only one of its nodes. \(remedy)")
        }
        let marker = service.spec.marker
        guard isStopped || marker != nil || !Workload(of: service, in: store, now: store.now).exits
        else {
            throw Rejection(
                "\(name) is meant to exit, and starting it would run it again. \(remedy)"
            )
        }
        try Self.requireIdle(
            service,
            unless: marker?.transfer?.volume == transfer.volume || marker?.kind == .restore,
            remedy: isBackup ? remedy : nil,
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
        source = isBackup || staysInPlace ? node : homes.first.flatMap { store.node($0) } ?? node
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
        let users = store.services.users(ofVolume: transfer.volume).filter { service in
            !isBackup || service.spec.mounts(ofVolume: transfer.volume).contains { !$0.readOnly }
        }
        func isServer(_ service: Service) -> Bool {
            service.isReplicated && !Workload(of: service, in: store, now: store.now).exits
        }
        let present = users.filter { service in
            if service.spec.marker?.kind == .volume { return true }
            if store.tasks(on: node.id).contains(where: { $0.isLive && $0.serviceID == service.id })
            {
                return true
            }
            // A service that is down now can start during the copy.
            guard isServer(service), service.spec.allows(node),
                !isBackup || service.spec.mode.replicas != 0
            else { return false }
            let homes = DataLocation(of: service, in: store, now: store.now).nodes(
                of: transfer.volume
            )
            return homes.contains(node.id) || (homes.isEmpty && !isBackup)
        }
        // A service that runs elsewhere must end up on the restored data.
        guard !isBackup, present.allSatisfy(\.isGlobal) else { return present }
        return users.filter(isServer) + present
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
        let restored = volumes.flatMap { service.spec.mounts(ofVolume: $0) }.filter {
            !$0.hasTemplate
        }.map(\.source)
        let others = service.spec.dataMounts(on: source.id, in: store).protected.names(of: .named)
            .filter { !restored.contains($0) }
        guard others.isEmpty || accepted.accepts(.data, service: name, node: target.displayName)
        else {
            throw Rejection(
                "\(name) would run on \(target.displayName) without volume \(Amount.list(others)). "
                    + "Scale it to 0, and restore each of its volumes with --accept data."
            )
        }
    }
}
