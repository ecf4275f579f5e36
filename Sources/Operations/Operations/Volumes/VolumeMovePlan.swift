package import Basics
import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

/// Which service and volumes a ``VolumeMove`` changes, according to the managers' state.
package struct VolumeMovePlan: Sendable {
    package struct Rejection: Error, CustomStringConvertible {
        package let description: String

        init(_ description: String) { self.description = description }
    }

    package let service: Service
    /// All of the service's local volumes, because it would lose any that stayed behind.
    package let volumes: [String]
    package let source: Node
    package let target: Node
    /// The constraint that keeps the service on the target afterward.
    package let constraint: String

    /// The volumes of which the target has an older copy, which the move replaces.
    package let replaced: [String]
    /// Names the nodes on which earlier tasks have left a copy, which may be the one with the data.
    package let otherCopiesWarning: String?

    /// Whether an interrupted move has already switched the service to the target.
    package var isSwitched: Bool { transfer == nil && source.id == target.id }

    /// Set for a backup or a restore.
    package internal(set) var transfer: VolumeTransfer?

    /// Whether a backup or a restore leaves the service on its node.
    package var isInPlace: Bool { transfer != nil && source.id == target.id }

    /// Returns the only service that mounts a volume.
    package static func service(of volume: String, in store: Store) throws(Rejection) -> Service {
        let users = store.services.users(ofVolume: volume)

        guard let service = users.first else {
            throw Rejection(
                "no service mounts volume \(volume). A stack's volume has the name STACK_VOLUME."
            )
        }
        guard users.count == 1 else {
            let names = users.map(\.name).sorted().joined(separator: ", ")
            throw Rejection(
                "several services mount volume \(volume): \(names). Remove the mount from all but one of them first."
            )
        }
        return service
    }

    /// Whether a volume of a service can move from its node to any other node.
    package static func isPossible(
        for volume: String,
        of service: Service,
        on source: NodeID,
        in store: Store
    ) -> Bool {
        suggestedTarget(for: volume, of: service, on: source, in: store) != nil
    }

    /// Returns the node with the fewest tasks that can take the service and its volumes.
    package static func suggestedTarget(
        for volume: String,
        of service: Service,
        on source: NodeID,
        in store: Store
    ) -> Node? {
        var candidate = service
        candidate.spec = unpinned(service.userSpec)
        let fit = TaskFit(candidate, in: store)
        // The remaining checks do not depend on the target, so one candidate is enough.
        let target = fit.eligibleNodes.filter { $0.id != source && fit.rejection(on: $0) == nil }
            .min { store.tally(on: $0.id).live < store.tally(on: $1.id).live }
        return target.flatMap { try? Self(volume: volume, to: $0, in: store) }?.target
    }

    /// - Parameters:
    ///   - volume: The name of a volume.
    ///   - target: The node to move it to.
    ///   - from: The node that has the data, which is required only if no task runs.
    ///   - ignoresBinds: Whether the service may leave the data of bind mounts behind.
    ///   - store: The cluster.
    /// - Throws: The reason why the move is not safe, and what to do about it.
    package init(
        volume: String,
        to target: Node,
        from: Node? = nil,
        ignoresBinds: Bool = false,
        in store: Store
    )
        throws(Rejection)
    {
        let service = try Self.service(of: volume, in: store)
        let name = service.name
        let marker = service.spec.marker
        guard service.isReplicated else {
            throw Rejection("\(name) is not a replicated service, so it cannot move to one node")
        }
        let workload = Workload(of: service, in: store, now: store.now)
        guard !workload.exits || service.spec.mode.replicas == 0 || marker != nil else {
            throw Rejection(
                "\(name) is meant to exit, and a move would run it again. Scale it to 0 first, or add the label \(Workload.label)=server."
            )
        }
        try Self.requireIdle(
            service,
            unless: marker?.kind == .volume && marker?.transfer == nil,
            in: store
        )
        let location = DataLocation(of: service, in: store, now: store.now)
        let source = try Self.source(location, from: from)
        let others = location.departures.map(\.from).filter { $0 != source.id }
        otherCopiesWarning =
            others.isEmpty
            ? nil
            : "Earlier tasks of \(name) used volume \(volume) on \(store.names(of: others)). The copy on \(source.displayName) does not have their data."
        guard source.id != target.id || marker != nil else {
            let warning = otherCopiesWarning.map { ". \($0)" } ?? ""
            throw Rejection("\(name) already runs on \(target.displayName)\(warning)")
        }
        guard source.status.state == .ready else {
            throw Rejection(
                "\(source.displayName) is down. Start it, so that skep can read the volume."
            )
        }
        guard target.acceptsNewTasks else {
            throw Rejection(
                "\(target.displayName) does not accept tasks. Choose a node that is ready and active."
            )
        }
        let mounts = service.spec.dataMounts(on: source.id, in: store)
        let volumes = mounts.names(of: .named)
        guard volumes.contains(volume), !volumes.contains(where: { $0.contains("{{") }) else {
            throw Rejection(
                "skep can move only local volumes that have a fixed name, and \(name) mounts another kind"
            )
        }
        for other in volumes { _ = try Self.service(of: other, in: store) }
        // An interrupted move has passed this check with its own options.
        if !ignoresBinds, marker?.destination != target.id,
            let bind = mounts.protected.names(of: .bind).first
        {
            throw Rejection(
                "\(name) also writes to the host path \(bind), which skep does not copy. "
                    + "If \(target.displayName) has the same data there, add --ignore-binds."
            )
        }
        self.service = service
        self.volumes = volumes
        self.source = source
        self.target = target
        constraint = Self.constraint(selecting: target, in: store)
        replaced = volumes.filter { volume in
            let record = VolumeRecord(of: volume, in: store)
            return record?.home?.id == source.id
                && record?.stale.contains { $0.id == target.id } == true
        }
        if !isSwitched { try checkScheduling(in: store) }
    }

    /// Throws if the service has an unfinished update, or an operation that the plan does not continue.
    static func requireIdle(
        _ service: Service,
        unless isResumed: Bool,
        remedy: String? = nil,
        in store: Store
    )
        throws(Rejection)
    {
        let isBusy =
            service.spec.marker != nil || service.updateStatus?.state.isActive == true
        guard UpdatePause.isPaused(service) || (isBusy && !isResumed) else { return }
        throw Rejection(
            "\(service.name) has an unfinished update or operation. "
                + (remedy ?? "Run skep status for details.")
        )
    }

    /// Applies all of the scheduler's filters, because the current constraints hide the others.
    func checkScheduling(in store: Store) throws(Rejection) {
        var moved = service
        moved.spec = self.moved(service.userSpec)
        let name = service.name
        let node = target.displayName
        if let unmet = moved.parsedConstraints.first(where: { !$0.matches(target) }) {
            throw Rejection(
                "\(node) does not meet the constraint \(unmet) of \(name). Change the node's labels or the constraint first."
            )
        }
        let replicas = Int(clamping: max(1, moved.spec.mode.replicas ?? 1))
        let others = Set(store.nodes.map(\.id)).subtracting([target.id])
        let room = TaskFit(moved, in: store).room(for: replicas, excluding: others)
        guard let limit = room.limit else { return }
        let port = room.port.map { " (port \($0))" } ?? ""
        throw Rejection(
            "\(name) cannot run on \(node): \(limit.explanation(nodes: 1))\(port). Choose another node."
        )
    }

    /// Returns the constraint that only this node meets.
    package static func constraint(selecting node: Node, in store: Store) -> String {
        DataPin(on: [node], in: store)?.constraint ?? ""
    }

    package static func selectsOneNode(_ text: String) -> Bool {
        guard let constraint = try? Constraint(parsing: text) else { return false }
        return constraint.comparison == .equal
            && ["node.id", "node.hostname"].contains(constraint.key.lowercased())
    }

    private static func source(_ location: DataLocation, from: Node?) throws(Rejection) -> Node {
        let service = location.service
        let store = location.store
        var ids = service.spec.marker?.node.map { [$0] } ?? location.usedNodes
        if ids.isEmpty {
            let isMoved = VolumeRecord.all(of: service.spec, in: store).contains(where: \.isMoved)
            let known = location.nodes ?? []
            ids = from == nil || isMoved ? known.uniqued() : []
        }
        guard ids.count <= 1 else {
            throw Rejection(
                "\(service.name) runs on several nodes, and each node has its own copy of the volume"
            )
        }
        guard let node = ids.first.map({ store.node($0) }) ?? from else {
            throw Rejection(
                "\(service.name) has no task on a node. Name the node that has the data with --from."
            )
        }
        guard (from?.id ?? node.id) == node.id else {
            throw Rejection(
                "\(service.name) uses the volume on \(node.displayName). Remove --from."
            )
        }
        return node
    }

    /// Replaces the user's constraints that select one node with the constraint for the target.
    package func moved(_ spec: ServiceSpec) -> ServiceSpec {
        var moved = Self.unpinned(spec)
        if moved != spec { moved.task.placement.constraints.append(constraint) }
        return moved
    }

    private static func unpinned(_ spec: ServiceSpec) -> ServiceSpec {
        var spec = spec
        spec.task.placement.constraints.removeAll(where: selectsOneNode)
        return spec
    }
}
