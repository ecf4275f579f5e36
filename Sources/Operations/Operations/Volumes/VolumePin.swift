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

    /// Returns `nil` if no task can start away from its data, and throws if a pin cannot prevent that.
    init?(for spec: ServiceSpec, replacing service: Service, in store: Store, now: Moment)
        throws(Refusal)
    {
        guard let replicas = spec.mode.replicas, replicas > 0,
            !Workload(of: service, in: store, now: now).exits,
            let node = store.tasks(of: service.id).lazy.compactMap(\.nodeID).first
        else { return nil }
        // A task's ID in the name gives each task a new volume.
        let volumes = DataUse.namedLocalVolumes(of: spec, on: node, in: store).filter {
            !$0.contains(".Task.ID") && !$0.contains(".Task.Name")
        }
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
        text =
            "\(service.name) stays on \(names) with volume \(Amount.list(volumes)) until the update ends."
        let counts = Dictionary(grouping: homes) { $0 }.mapValues(\.count)
        constraints = PinnedService.constraints(allowing: Set(homes), in: store)
        let most =
            Self.isPart(of: service.spec)
            ? service.spec.task.placement.maxReplicas : UInt64(counts.values.max() ?? 1)
        limit = counts.count > 1 ? most : nil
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
                    && working.contains { $0.spec.task.runsSame(as: task.spec.value) }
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
        // The new task needs the old task's place, and must not share its files.
        if limit != nil || !DataUse.exclusiveVolumes(of: spec).isEmpty { update.order = .stopFirst }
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
