package import Basics
package import ClusterSession
package import Localization
import Scheduling
package import SwarmModel
package import SwarmStore

/// The volumes of each node that skep could ask.
package typealias NodeInventories = [NodeID: NodeInventory]

/// The answer to "where is this service's data?", for every command, forecast, finding and view.
package struct DataLocation: Sendable {
    /// The node with one replica's data.
    struct Home: Hashable, Sendable {
        let node: NodeID
        var slot: UInt64?
    }

    package let mounts: [DataMount]
    package let service: Service
    /// The spec whose mounts count.
    let spec: ServiceSpec
    let store: Store
    let now: Moment
    let inventories: NodeInventories

    /// `spec` selects the mounts, if the service is about to get another spec.
    package init(
        of service: Service,
        mounting spec: ServiceSpec? = nil,
        inventories: NodeInventories = [:],
        in store: Store,
        now: Moment
    ) {
        self.service = service
        self.store = store
        self.now = now
        self.inventories = inventories
        let spec = spec ?? service.spec
        self.spec = spec
        let anyNode =
            spec.hasVolumes
            ? store.tasks(of: service.id).lazy.compactMap(\.nodeID).first ?? store.nodes.first?.id
            : nil
        let anonymous = inventories.values.flatMap { $0.anonymousMounts[service.id] ?? [] }
        mounts = spec.dataMounts(on: anyNode, in: store, anonymous: anonymous.sorted())
    }

    /// The node of each replica's volumes and bind mounts, or `nil` if that is unknown.
    ///
    /// It is empty if the service has no data yet.
    package var nodes: [NodeID]? { search().homes?.map(\.node) }

    /// The mount path of a database that each new task starts without.
    package var anonymousDatabase: String? {
        guard let mount = mounts.protected.first(where: \.isAnonymousDatabase),
            !Workload(of: service, in: store, now: now).exits
        else { return nil }
        return mount.name
    }

    /// The warning for a change that stops or replaces a task, if that discards a database.
    package var discardWarning: LocalizedText? {
        guard store.tally(of: service.id).running > 0, let path = anonymousDatabase else {
            return nil
        }
        return
            "\(service.name) loses its data in \(path), because a new task gets an empty anonymous volume. Dump the database first, and mount a named volume there."
    }

    var discardHazard: Hazard? {
        discardWarning.map {
            Hazard(
                .data,
                $0,
                unless: "If the data is disposable, set the label \(DataMount.label)=any."
            )
        }
    }

    /// The command that moves the service together with its volumes, if it can move.
    package func volumeMove(from node: NodeID) -> QuotedCommand? {
        guard let volume = volumes.first,
            let target = VolumeMovePlan.suggestedTarget(
                for: volume,
                of: service,
                on: node,
                in: store
            )
        else { return nil }
        return "skep volume move \(volume) --to \(store.argument(for: target.id))"
    }

    /// Whether the nodes' own lists could show data that the managers do not know of.
    package var needsVolumeLists: Bool {
        if volumes.isEmpty { return false }
        let (homes, isObserved) = search()
        return !isObserved && (homes != [] || isStopped)
    }

    /// The nodes whose engines could show a database in a volume that only the image declares.
    ///
    /// A database has one replica.
    package var nodesToInspect: [NodeID] {
        guard service.spec.mode.replicas == 1, !service.spec.hasDisposableData,
            anonymousDatabase == nil
        else { return [] }
        return usedNodes.filter { store.node($0)?.status.state == .ready }
    }

    // MARK: - The evidence, from the strongest to the weakest

    /// The volumes and host paths that stay on a node after a task has ended.
    var sources: [String] {
        mounts.filter { $0.kind == .bind || $0.storage != .portable }.map(\.name).uniqued()
    }

    private var isStopped: Bool { service.spec.mode.replicas == 0 }

    var record: DataRecord? {
        if let own = DataRecord(of: service.name, in: store),
            own.volumes.contains(where: sources.contains)
        {
            return own
        }
        // A new service can be an old one under another name.
        let isNew = store.service(service.id) == nil && !spec.hasVolumePerSlot
        return isNew && !volumes.isEmpty ? .newest(of: volumes, in: store) : nil
    }

    /// `isObserved` is true if the service's own tasks or operation show the nodes.
    func search() -> (homes: [Home]?, isObserved: Bool) {
        if sources.isEmpty { return ([], false) }
        if service.isPartlyStarted, let record { return (record.homes, false) }
        let history = ReleaseHistory(of: service, in: store, now: now)
        let writers = lastWriters(history)
        // A scale to 0 deletes the last task of each slot, so the remaining tasks can be outdated.
        let observed = pinnedNodes(besides: writers)?.homes ?? (isStopped ? nil : writers)
        if let observed, !observed.isEmpty { return (observed, true) }
        let mayHaveRun =
            writers == nil || isStopped || store.tasks(of: service.id).contains(where: \.wasStarted)
        if mayHaveRun, mountsData(service.spec.task), let pin = service.spec.pin, pin.isOnOneNode {
            return (pin.nodes(in: store).map(\.id).homes, true)
        }
        if let recorded = recordedHomes(history, wereTasksLost: writers == nil) {
            return (recorded, false)
        }
        let listed = listedCopies.map(\.node).uniqued()
        if let writers, !writers.isEmpty, Set(writers.map(\.node)).isSuperset(of: listed) {
            return (writers, false)
        }
        let hasRun = service.previousSpec != nil && mountsData(service.spec.task)
        guard writers == nil || (isStopped && (hasRun || !listed.isEmpty)) else {
            return ([], false)
        }
        if let allowedNodes { return (allowedNodes.homes, false) }
        let isListComplete = store.nodes.allSatisfy { inventories[$0.id] != nil }
        return (isListComplete && listed.count <= 1 ? listed.homes : nil, false)
    }

    private func pinnedNodes(besides writers: [Home]?) -> [NodeID]? {
        guard let marker = service.spec.marker else { return nil }
        if marker.kind == .volume { return marker.node.map { [$0] } }
        // Releases up to 8988094b kept a service on its nodes with the constraints of a marker.
        guard !marker.kind.isMove, !marker.constraints.isEmpty, writers?.isEmpty != false else {
            return nil
        }
        return store.nodes.filter(service.spec.allows).map(\.id)
    }

    /// The node on which each slot has last worked, or `nil` if Swarm has forgotten one.
    private func lastWriters(_ history: ReleaseHistory) -> [Home]? {
        // A failing release wanders between nodes, and leaves empty volumes behind.
        let working = history.releases.filter { $0.outcome != .failed && mountsData($0.spec.task) }
        var homes: [Home] = []
        for slot in store.shownSlots(of: service.id) where !store.isGivenUp(slot, by: service) {
            let tasks = store.tasks(of: service.id, shownIn: slot).filter {
                $0.desiredState != .remove && $0.nodeID != nil
            }
            let writers = tasks.filter { task in
                task.wasStarted
                    && working.contains { $0.spec.task.runsSameContainers(as: task.spec.value) }
            }
            if let last = writers.max(by: { $0.meta.createdAt < $1.meta.createdAt }),
                let node = last.nodeID
            {
                homes.append(Home(node: node, slot: UInt64(last.slot)))
            } else if tasks.contains(where: \.hasFailed), !working.isEmpty {
                return nil
            }
        }
        return homes
    }

    /// A record says what was true once, so it counts only if nothing suggests a later run elsewhere.
    private func recordedHomes(_ history: ReleaseHistory, wereTasksLost: Bool) -> [Home]? {
        let moved = sources.compactMap { VolumeRecord(of: $0, in: store) }.first(where: \.isMoved)
        if let home = moved?.home, service.spec.allows(home) { return [Home(node: home.id)] }
        guard let record else { return nil }
        // Someone has removed the volumes.
        let wereAsked = record.homes.allSatisfy { inventories[$0.node] != nil }
        if wereAsked, sources == volumes, listedCopies.isEmpty, store.service(service.id) == nil {
            return []
        }
        // The tasks that a stop leaves behind are older than its record.
        if wereTasksLost, !isStopped || record.isOlder(than: service) {
            return history.current.author == nil ? nil : record.homes
        }
        guard record.isOlder(than: service) else { return record.homes }
        let hasNewerCopy = listedCopies.contains { copy in
            copy.createdAt >= record.writtenAt && !record.homes.contains { $0.node == copy.node }
        }
        return hasNewerCopy ? allowedNodes?.homes : record.homes
    }

    /// The nodes that the service's constraints allow, if they leave Swarm no choice.
    var allowedNodes: [NodeID]? {
        let spec = service.spec.lasting
        let allowed = store.nodes.filter(spec.allows)
        return allowed.count <= max(1, spec.mode.replicas ?? 0) ? allowed.map(\.id) : nil
    }

    /// The copies of the service's volumes on the nodes that skep could ask.
    var listedCopies: [Volume] {
        store.nodes.flatMap { inventories[$0.id]?.volumes ?? [] }.filter { includes($0.name) }
    }

    /// Whether a volume is one of the service's local volumes.
    func includes(_ volume: String, slot: UInt64? = nil) -> Bool {
        service.spec.mounts(ofVolume: volume, slot: slot).contains { sources.contains($0.source) }
    }

    private func mountsData(_ task: TaskSpec) -> Bool {
        task.container.mounts.contains { sources.contains($0.source) }
    }
}

extension [NodeID] {
    fileprivate var homes: [DataLocation.Home] { map { DataLocation.Home(node: $0) } }
}
