package import Basics
import Localization
import Scheduling
package import SwarmModel
import SwarmStore

/// Keeps the new tasks of an update on the nodes that have the service's local volumes.
///
/// The constraints are part of the update's ``ServiceMarker``, and end with it.
struct VolumePin {
    let text: LocalizedText
    /// The update that removes the pin overwrites Swarm's previous spec.
    let rollbackNote: LocalizedText
    /// For a command that cannot stay to remove the pin.
    let warning: LocalizedText
    private let constraints: [String]
    /// The most replicas on one node, if the data is on several nodes.
    private let limit: UInt64?
    private let order: UpdateConfig.Order

    /// Returns `nil` if no task can start away from its data, and throws if a pin cannot prevent that.
    init?(
        for sent: ServiceSpec,
        replacing service: Service,
        inventories: NodeInventories,
        in store: Store,
        now: Moment
    )
        throws(Refusal)
    {
        let spec = sent.withoutMarker
        guard let replicas = spec.mode.replicas, replicas > 0,
            !Workload(of: service, in: store, now: now).exits
        else { return nil }
        let location = DataLocation(
            of: service,
            mounting: spec,
            inventories: inventories,
            in: store,
            now: now
        )
        let current = service.userSpec.mode.replicas ?? 0
        let eligible = spec.eligibleNodes(as: service, in: store)
        let found = location.nodes
        var volumes = location.volumes
        if volumes.isEmpty {
            // A host path may be on shared storage, so it never causes a refusal.
            volumes = location.mounts.protected.names(of: .bind)
            let keepsDatabase = !location.localData.isEmpty && spec.update?.order != .startFirst
            guard !volumes.isEmpty, current == 0 || keepsDatabase && replicas <= current, let found,
                eligible.isSuperset(of: found),
                replicas <= found.count
            else { return nil }
        }
        guard var homes = found else {
            if eligible.count <= replicas { return nil }
            var reason: LocalizedText =
                "Swarm no longer lists the task that shows where \(service.name) has volume \(Amount.list(volumes))."
            let copies = location.listedCopies.map(\.node)
            if !copies.isEmpty {
                reason = "\(reason) These nodes have a copy: \(store.names(of: copies))."
            }
            throw Refusal(
                .data,
                reason,
                service: service.name,
                remedy: "Add a constraint for the node with the data."
            )
        }
        if homes.isEmpty || eligible.isSubset(of: homes) { return nil }
        let names = store.names(of: homes)
        let added = Int(clamping: replicas) - (current == 0 ? homes.count : Int(clamping: current))
        // Several replicas can read one volume.
        let shares =
            added > 0 && spec.onlyReadsVolumes
            && Self.hasRoom(for: added, of: spec, as: service, on: homes, in: store)
        var addsReplicas = added > 0 && !shares
        if addsReplicas, current == 0,
            let spare = Self.spareNodes(added, for: spec, as: service, besides: homes, in: store)
        {
            homes += spare
            addsReplicas = false
        }
        guard eligible.isSuperset(of: homes), !addsReplicas else {
            throw Refusal(
                .data,
                "\(service.name) has volume \(Amount.list(volumes)) on \(names), and a task would start on another node with an empty volume.",
                service: service.name,
                remedy: addsReplicas
                    ? "Change the replica count after the update."
                    : "Let the service run on \(names), or move the volume first."
            )
        }
        let volumeNames = Amount.list(volumes)
        warning =
            "\(service.name): volume \(volumeNames) stays on \(names), and the task can start on another node with an empty volume"
        let stays: LocalizedText =
            "\(service.name) stays on \(names) with volume \(volumeNames) until the update ends."
        let ownOrder = current == 0 ? .stopFirst : (sent.update ?? .standard).order
        if ownOrder == .startFirst, !Self.canStartFirst(spec, as: service, on: homes, in: store) {
            // A rollback is urgent, and its release is known to start.
            guard sent.marker?.kind == .rollback else {
                throw Refusal(
                    .data,
                    "\(service.name) uses start-first, but a second task cannot start next to its volume \(volumeNames) on \(names).",
                    service: service.name,
                    remedy: "Use stop-first, which keeps the data but stops each old task first."
                )
            }
            order = .stopFirst
            text = "\(stays) It uses stop-first, so each task is down while it is replaced."
        } else {
            order = ownOrder
            text = stays
        }
        constraints = PinnedService.constraints(allowing: Set(homes), in: store)
        // A limit would leave no room for a task that starts first.
        limit = order == .stopFirst && !shares ? Self.limit(of: service, on: homes) : nil
        let home = Set(homes).count == 1 ? homes.first.flatMap { store.node($0) } : nil
        let permanent =
            home.map { VolumeMovePlan.constraint(selecting: $0, in: store) }
            ?? "node.labels.KEY == VALUE"
        rollbackNote =
            "Afterward, docker service rollback keeps the new release. Use skep rollback \(service.name), or add the constraint '\(permanent)', which makes this pin unnecessary."
    }

    /// Returns a node for each added replica, so that the other replicas get the nodes with the data.
    private static func spareNodes(
        _ count: Int,
        for spec: ServiceSpec,
        as service: Service,
        besides homes: [NodeID],
        in store: Store
    ) -> [NodeID]? {
        let fit = TaskFit(Service(id: service.id, spec: spec), in: store)
        let spare = fit.eligibleNodes.filter {
            !homes.contains($0.id) && fit.rejection(on: $0) == nil
        }
        .map(\.id).sorted { store.tally(on: $0).live < store.tally(on: $1).live }
        // If every node gets a replica, no constraint is left to add.
        return spare.count > count ? Array(spare.prefix(count)) : nil
    }

    private static func limit(of service: Service, on homes: [NodeID]) -> UInt64? {
        let counts = Dictionary(grouping: homes) { $0 }.values.map { UInt64($0.count) }
        guard counts.count > 1 else { return nil }
        guard isPart(of: service.spec) else { return counts.max() }
        let pinned = service.spec.task.placement.maxReplicas
        let nodes = UInt64(counts.count)
        let even = ((service.spec.mode.replicas ?? 0) + nodes - 1) / nodes
        return pinned > 0 ? pinned : even
    }

    /// Whether each new task can start on a node that has its data, while the old task still runs.
    private static func canStartFirst(
        _ spec: ServiceSpec,
        as service: Service,
        on homes: [NodeID],
        in store: Store
    ) -> Bool {
        let nodes = Set(homes)
        // Swarm can choose any of the nodes, but only one has the volume of that slot.
        if nodes.count > 1, spec.hasVolumePerSlot { return false }
        let assigned = store.tasks(of: service.id).count {
            $0.isLive && $0.isDesired && $0.nodeID != nil
        }
        // An unfinished update has already placed an additional task, which makes room when it ends.
        if assigned > (service.spec.mode.replicas ?? 0) { return true }
        return hasRoom(for: 1, of: spec, as: service, on: homes, in: store)
    }

    private static func hasRoom(
        for count: Int,
        of spec: ServiceSpec,
        as service: Service,
        on homes: [NodeID],
        in store: Store
    ) -> Bool {
        let others = Set(store.nodes.map(\.id)).subtracting(homes)
        let fit = TaskFit(Service(id: service.id, spec: spec), in: store)
        return fit.room(for: count, excluding: others).limit == nil
    }

    static func isPart(of spec: ServiceSpec) -> Bool {
        spec.marker.map { $0.kind.isUpdate && !$0.constraints.isEmpty } ?? false
    }

    func applied(to spec: ServiceSpec) -> ServiceSpec {
        var update = spec.update ?? .standard
        update.order = order
        // Two slots that are replaced together could swap their nodes.
        if limit != nil { update.parallelism = 1 }
        return Self.mark(spec, constraints, limit: limit, update)
    }

    static func removed(from spec: ServiceSpec) -> ServiceSpec {
        isPart(of: spec) ? mark(spec, [], limit: nil, spec.update ?? .standard) : spec
    }

    static func mark(
        _ spec: ServiceSpec,
        _ constraints: [String],
        limit: UInt64?,
        _ update: UpdateConfig
    ) -> ServiceSpec {
        var marker = spec.marker ?? ServiceMarker(.supervise)
        marker.constraints = constraints
        marker.addedPlacement = nil
        marker.savedMaxReplicas = nil
        return marker.applied(to: spec.withoutDeferredChanges, maxReplicas: limit) { $0 = update }
    }
}

extension Store {
    /// The names of some nodes, for a message.
    package func names(of nodes: [NodeID]) -> String {
        Amount.list(nodes.uniqued().map { node($0)?.displayName ?? $0.short }.sorted())
    }

    /// Whether a service runs, and still has the pin of an update that has ended.
    func hasUnneededPin(_ service: Service) -> Bool {
        service.spec.isPinnedForUpdate && hasLeftoverMarker(service)
            && Readiness(of: service, in: self) >= .running
    }

    /// The marker of the operation that holds a service, which an unneeded pin is not.
    func activeMarker(of service: Service) -> ServiceMarker? {
        hasUnneededPin(service) ? nil : service.spec.marker
    }
}

extension ServiceSpec {
    /// Whether skep must stay until the update ends, to remove a ``VolumePin``.
    package var isPinnedForUpdate: Bool {
        VolumePin.isPart(of: self) && canary == nil && !isPausedByOperator
    }

    var onlyReadsVolumes: Bool {
        task.container.mounts.filter(\.isNamedVolume).allSatisfy(\.readOnly)
    }

    func eligibleNodes(as service: Service, in store: Store) -> Set<NodeID> {
        Set(TaskFit(Service(id: service.id, spec: self), in: store).eligibleNodes.map(\.id))
    }
}
