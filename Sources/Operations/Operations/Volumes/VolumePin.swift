import Basics
import Localization
import Scheduling
import SwarmModel
import SwarmStore

/// Keeps the new tasks of an update on the nodes that have the service's local volumes.
///
/// The constraints are part of the update's ``ServiceMarker``, and end with it.
struct VolumePin {
    let text: LocalizedText
    private let constraints: [String]
    /// The most replicas on one node, if the data is on several nodes.
    private let limit: UInt64?
    private let order: UpdateConfig.Order

    /// Returns `nil` if no task can start away from its data, and throws if a pin cannot prevent that.
    init?(for sent: ServiceSpec, replacing service: Service, in store: Store, now: Moment)
        throws(Refusal)
    {
        let spec = sent.withoutMarker
        guard let replicas = spec.mode.replicas, replicas > 0,
            !Workload(of: service, in: store, now: now).exits,
            let node = store.tasks(of: service.id).lazy.compactMap(\.nodeID).first
        else { return nil }
        let volumes = DataUse.lastingLocalVolumes(of: spec, on: node, in: store)
        if volumes.isEmpty { return nil }
        let override = RiskAcceptance(.data, name: service.name)
        let eligible = spec.eligibleNodes(as: service, in: store)
        guard let homes = Self.homes(of: volumes, service, in: store, now: now) else {
            if eligible.count <= replicas { return nil }
            throw Refusal(
                "Swarm no longer lists the task that shows where \(service.name) has volume \(Amount.list(volumes)).",
                remedy: "Add a constraint for the node with the data.",
                override: override
            )
        }
        if homes.isEmpty || eligible.isSubset(of: homes) { return nil }
        let names = Amount.list(
            homes.uniqued().map { store.node($0)?.displayName ?? $0.short }.sorted()
        )
        let addsReplicas = replicas > service.userSpec.mode.replicas ?? 0
        guard eligible.isSuperset(of: homes), !addsReplicas else {
            throw Refusal(
                "\(service.name) has volume \(Amount.list(volumes)) on \(names), and a task would start on another node with an empty volume.",
                remedy: addsReplicas
                    ? "Change the replica count after the update."
                    : "Let the service run on \(names), or move the volume first.",
                override: override
            )
        }
        let volumeNames = Amount.list(volumes)
        let stays: LocalizedText =
            "\(service.name) stays on \(names) with volume \(volumeNames) until the update ends."
        let ownOrder = (sent.update ?? .standard).order
        if ownOrder == .startFirst, !Self.canStartFirst(spec, as: service, on: homes, in: store) {
            // A rollback is urgent, and its release is known to start.
            guard sent.marker?.kind == .rollback else {
                throw Refusal(
                    "\(service.name) uses start-first, but a second task cannot start next to its volume \(volumeNames) on \(names).",
                    remedy: "Use stop-first, which keeps the data but stops each old task first.",
                    override: override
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
        limit = order == .stopFirst ? Self.limit(of: service, on: homes) : nil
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
        if assigned > service.spec.mode.replicas ?? 0 { return true }
        let others = Set(store.nodes.map(\.id)).subtracting(nodes)
        let fit = TaskFit(Service(id: service.id, spec: spec), in: store)
        return fit.room(for: 1, excluding: others).limit == nil
    }

    /// The node with the data of each slot, or `nil` if that is no longer known.
    private static func homes(
        of volumes: [String],
        _ service: Service,
        in store: Store,
        now: Moment
    ) -> [NodeID]? {
        if isPart(of: service.spec) { return store.nodes.filter(service.spec.allows).map(\.id) }
        func mounts(_ task: TaskSpec) -> Bool {
            task.container.mounts.contains { volumes.contains($0.source) }
        }
        // A failing release wanders between nodes, and leaves empty volumes behind.
        let releases = ReleaseHistory(of: service, in: store, now: now).releases
        let working = releases.filter { $0.outcome != .failed && mounts($0.spec.task) }
        var homes: [NodeID] = []
        for slot in store.shownSlots(of: service.id) where !store.isGivenUp(slot, by: service) {
            let tasks = store.tasks(of: service.id, shownIn: slot).filter {
                $0.desiredState != .remove && $0.nodeID != nil
            }
            let writers = tasks.filter { task in
                task.state >= .running && task.state != .rejected
                    && working.contains { $0.spec.task.runsSameContainers(as: task.spec.value) }
            }
            if let home = writers.max(by: { $0.meta.createdAt < $1.meta.createdAt })?.nodeID {
                homes.append(home)
            } else if tasks.contains(where: \.hasFailed), !working.isEmpty {
                let allowed = store.nodes.filter(service.spec.allows)
                return allowed.count <= service.spec.mode.replicas ?? 0 ? allowed.map(\.id) : nil
            }
        }
        return homes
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

    private static func mark(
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

extension ServiceSpec {
    func eligibleNodes(as service: Service, in store: Store) -> Set<NodeID> {
        Set(TaskFit(Service(id: service.id, spec: self), in: store).eligibleNodes.map(\.id))
    }
}
