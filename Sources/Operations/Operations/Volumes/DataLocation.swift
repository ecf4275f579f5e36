package import Basics
package import SwarmModel
package import SwarmStore

/// The names of the volumes on each node that skep could ask.
package typealias VolumeLists = [NodeID: Set<String>]

/// The answer to "where is this service's data?", for pins, warnings, checks, backups and undos.
package struct DataLocation: Sendable {
    /// What one node's volume is to the services that mount it.
    package enum Copy: Sendable {
        case inUse
        /// Swarm has moved the service away, and this copy has the data from before.
        case leftBehind
        case outdated, partial, unknown

        package var isRemovable: Bool { self == .outdated || self == .leftBehind }
    }

    /// The local volumes that outlast a task.
    package let volumes: [String]
    /// The node of each replica's data, or `nil` if that is unknown.
    ///
    /// It is empty if the service has no data yet.
    package private(set) var nodes: [NodeID]? = []
    /// Whether the service's own tasks or operation show the nodes.
    package private(set) var isObserved = false

    private let service: Service
    private let store: Store

    /// `spec` selects the volumes, if the service is about to get another spec.
    package init(
        of service: Service,
        mounting spec: ServiceSpec? = nil,
        lists: VolumeLists = [:],
        in store: Store,
        now: Moment
    ) {
        self.service = service
        self.store = store
        let spec = spec ?? service.userSpec
        let anyNode =
            spec.hasVolumes
            ? store.tasks(of: service.id).lazy.compactMap(\.nodeID).first ?? store.nodes.first?.id
            : nil
        volumes = anyNode.map { DataUse.lastingLocalVolumes(of: spec, on: $0, in: store) } ?? []
        if volumes.isEmpty { return }

        let history = ReleaseHistory(of: service, in: store, now: now)
        let writers = lastWriters(history)
        let observed = pinnedNodes(besides: writers) ?? writers
        if let observed, !observed.isEmpty {
            nodes = observed
            isObserved = true
            return
        }
        let listed = store.nodes.map(\.id).filter { lists[$0]?.isDisjoint(with: volumes) == false }
        let wasStopped =
            service.previousSpec != nil && service.spec.mode.replicas == 0
            && mounts(service.spec.task)
        if let recorded = recordedNodes(history, wereTasksLost: writers == nil, listed: listed) {
            nodes = recorded
        } else if writers == nil || wasStopped {
            let isListComplete = store.nodes.allSatisfy { lists[$0.id] != nil }
            nodes = allowedNodes ?? (isListComplete && listed.count <= 1 ? listed : nil)
        }
    }

    package var nodeNames: [String] {
        (nodes ?? []).uniqued().map { store.node($0)?.displayName ?? $0.short }.sorted()
    }

    /// Classifies a node's volume, or returns `nil` if it is not a local volume of any service.
    package static func copy(of volume: String, on node: NodeID, in store: Store, now: Moment)
        -> Copy?
    {
        let users = store.services.filter { $0.spec.namedVolumes.contains(volume) }
        let record = VolumeRecord(of: volume, in: store)
        if record?.isPartial(on: node) == true { return .partial }
        let locations = users.map { Self(of: $0, in: store, now: now) }.filter {
            $0.volumes.contains(volume)
        }
        if locations.isEmpty { return nil }

        let isMounted = store.tasks(on: node).contains { task in
            task.isLive && users.contains { $0.id == task.serviceID }
        }
        if isMounted || locations.contains(where: { $0.nodes?.contains(node) == true }) {
            return .inUse
        }
        let left = users.flatMap { LeftData(of: $0, in: store, now: now)?.homes ?? [] }
        if record?.home?.id == node || left.contains(where: { $0.id == node }) {
            return .leftBehind
        }
        // A global service returns to every node.
        let isKnown = locations.allSatisfy { $0.nodes?.isEmpty == false && $0.service.isReplicated }
        return isKnown ? .outdated : .unknown
    }

    // MARK: - The evidence, from the strongest to the weakest

    private func pinnedNodes(besides writers: [NodeID]?) -> [NodeID]? {
        guard let marker = service.spec.marker else { return nil }
        if marker.kind == .volume { return marker.node.map { [$0] } }
        let isWaitingForNode = marker.kind.isPin && writers?.isEmpty != false
        let isUpdating = VolumePin.isPart(of: service.spec) && !store.hasUnneededPin(service)
        guard isWaitingForNode || isUpdating else { return nil }
        return store.nodes.filter(service.spec.allows).map(\.id)
    }

    /// The node on which each slot has last worked, or `nil` if Swarm has forgotten one.
    private func lastWriters(_ history: ReleaseHistory) -> [NodeID]? {
        // A failing release wanders between nodes, and leaves empty volumes behind.
        let working = history.releases.filter { $0.outcome != .failed && mounts($0.spec.task) }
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
                return nil
            }
        }
        return homes
    }

    /// A record says what was true once, so it counts only if nothing suggests a later run elsewhere.
    private func recordedNodes(_ history: ReleaseHistory, wereTasksLost: Bool, listed: [NodeID])
        -> [NodeID]?
    {
        let moved = volumes.compactMap { VolumeRecord(of: $0, in: store) }.first(where: \.isMoved)
        if let home = moved?.home, service.spec.allows(home) { return [home.id] }
        guard let record = DataRecord(of: service.name, in: store),
            record.volumes.contains(where: volumes.contains)
        else { return nil }
        if wereTasksLost { return history.current.author == nil ? nil : record.nodes }
        guard record.isOlder(than: service) else { return record.nodes }
        return allowedNodes ?? (listed.allSatisfy(record.nodes.contains) ? record.nodes : nil)
    }

    /// The nodes that the service's own constraints allow, if they leave Swarm no choice.
    var allowedNodes: [NodeID]? {
        let spec = service.userSpec
        let allowed = store.nodes.filter(spec.allows)
        return allowed.count <= max(1, spec.mode.replicas ?? 0) ? allowed.map(\.id) : nil
    }

    private func mounts(_ task: TaskSpec) -> Bool {
        task.container.mounts.contains { volumes.contains($0.source) }
    }
}
