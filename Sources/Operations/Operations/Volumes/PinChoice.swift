import Basics
import Localization
import Scheduling
import SwarmModel
import SwarmStore

/// Chooses the ``DataPin`` of a write, and finds the cases in which no pin can keep the data.
struct PinChoice {
    /// The pin that keeps the service with its data.
    private(set) var pin: DataPin?
    private(set) var hazard: Hazard?
    /// The pin for a user who accepts the ``hazard``.
    private(set) var acceptedPin: DataPin?
    /// Whether the service has no data yet, so that any node will do.
    private(set) var isFree = false
    private(set) var isLocationUnknown = false

    private let effect: WriteEffect
    private let location: DataLocation
    /// The spec as the user wrote it.
    private let spec: ServiceSpec
    private let fit: TaskFit

    private var service: Service { effect.service }
    private var store: Store { effect.store }
    private var name: String { service.name }
    private var data: String { Amount.list(location.localData + location.uncertainData) }
    private var replicas: Int { Int(clamping: spec.mode.replicas ?? 0) }

    /// `removed` has the services that end before the write.
    init(for effect: WriteEffect, _ location: DataLocation, removed: [ServiceID] = []) {
        self.effect = effect
        self.location = location
        spec = effect.spec.withoutMarker
        // A drain's constraint takes the service off a node, as one by the user does.
        let placed = effect.spec.marker?.kind.isMove == true ? effect.spec.pinned(by: nil) : spec
        fit = TaskFit(Service(id: effect.service.id, spec: placed), in: effect.store)
        pin = service.spec.pin?.refreshed(in: store)

        if let lost = pin?.removedNodes(in: store), !lost.isEmpty {
            waitOrLeave(Amount.list(lost), keeping: pin?.nodes(in: store) ?? [])
            return
        }
        var found = location.nodes
        if found == [], effect.spec.marker?.kind == .maintenance { found = location.usedNodes }
        if location.usedNodes.isEmpty || found == [], let shared = sharedHome(besides: removed) {
            found = [shared]
        }
        if hazard != nil { return }
        guard let found else {
            if pin == nil { rejectUnknownLocation() }
            return
        }
        guard !found.isEmpty else {
            if pin?.nodes(in: store).allSatisfy(allows) == false { pin = nil }
            isFree = pin == nil
            return
        }
        let homes = found.compactMap { store.node($0) }.map {
            RecordedNode($0).node(in: store) ?? $0
        }
        guard homes.count == found.count else {
            waitOrLeave(store.names(of: found.filter { store.node($0) == nil }), keeping: homes)
            return
        }
        keep(on: homes)
    }

    private func allows(_ node: Node) -> Bool { fit.mismatch(with: node) == nil }

    private var startsTasks: Bool {
        replicas > 0 && (effect.replacesTasks || effect.addedSlots > 0 || effect.changesPlacement)
    }

    private mutating func keep(on homes: [Node]) {
        let before = service.stoppedCount ?? service.userSpec.mode.replicas ?? 0
        let added = replicas - (before == 0 ? homes.count : Int(clamping: before))
        let others = store.nodes { node in allows(node) && !homes.contains { $0.id == node.id } }
        let isCovered = pin.map {
            Set($0.nodes(in: store).map(\.id)).isSuperset(of: homes.map(\.id))
        }
        let hasOwnLimit = spec.task.placement.maxReplicas > 0 || Set(homes.map(\.id)).count == 1
        if others.isEmpty, hasOwnLimit, homes.allSatisfy(allows) {
            // The user's own constraints have taken over from the pin.
            if effect.changesPlacement { pin = nil }
            if added > 0 { add(added, to: homes) }
            return
        }
        if isCovered != true { pin = makePin(on: homes) }
        if others.isEmpty, !homes.allSatisfy(allows) { return }

        let excluded = homes.filter { !allows($0) }
        let unavailable = homes.filter { !$0.acceptsNewTasks }
        if !excluded.isEmpty, startsTasks {
            let names = store.names(of: excluded.map(\.id))
            refuse(
                "\(name) has its data in \(data) on \(names), and a task would start on another node without it.",
                remedy: "Let the service run on \(names), or move the volume first.",
                keeping: homes.filter(allows)
            )
        } else if added > 0 {
            add(added, to: homes)
        } else if effect.addedSlots < 0 {
            narrow(from: homes)
        }
        if hazard == nil, !unavailable.isEmpty, !others.isEmpty {
            waitOrLeave(
                store.names(of: unavailable.map(\.id)),
                keeping: homes.filter(\.acceptsNewTasks)
            )
        }
        if hazard == nil { checkStartFirst(on: homes) }
    }

    /// A release can wait for the node, but a start or a restart asks for a running task.
    private mutating func waitOrLeave(_ names: String, keeping homes: [Node]) {
        let stopsTask = effect.replaced.contains { task in
            task.isServing && !homes.contains { $0.id == task.nodeID }
        }
        let isUnprotected = pin == nil && startsTasks
        guard replicas > 0, effect.startsService || effect.isRestart || stopsTask || isUnprotected
        else { return }
        refuse(
            "\(name) has its data in \(data) on \(names), which is not available. On another node, it starts without that data.",
            remedy: "Make \(names) ready and active first.",
            keeping: homes
        )
    }

    private mutating func rejectUnknownLocation() {
        isLocationUnknown = true
        guard startsTasks, store.nodes(where: allows).count > replicas else { return }
        var reason: LocalizedText =
            "Swarm no longer lists the task that shows where \(name) has volume \(data)."
        let copies = location.listedCopies.map(\.node)
        if !copies.isEmpty {
            reason = "\(reason) These nodes have a copy: \(store.names(of: copies))."
        }
        refuse(reason, remedy: "Add a constraint for the node with the data.", keeping: [])
    }

    /// Returns the node on which another service has this one's volume.
    private mutating func sharedHome(besides removed: [ServiceID]) -> NodeID? {
        let hasOwnData = service.previousSpec != nil || !store.tasks(of: service.id).isEmpty
        if hasOwnData, location.nodes != [] { return nil }
        for other in location.sharers {
            var nodes = other.service.spec.pin?.nodes(in: store) ?? []
            if nodes.isEmpty { nodes = (other.nodes ?? []).uniqued().compactMap { store.node($0) } }
            guard let home = nodes.first(where: allows) else { continue }
            let keepsRunning =
                other.service.spec.mode.replicas != 0 && !removed.contains(other.service.id)
            if location.isDatabase, other.isDatabase, keepsRunning, startsTasks,
                !spec.allowsSecondWriter
            {
                refuse(
                    "\(other.service.name) already runs a database on \(data), and \(name) would be a second writer.",
                    cause: .secondWriter,
                    remedy: "Remove \(other.service.name) first, or deploy with --prune.",
                    keeping: [],
                    avoiding: nodes
                )
                return nil
            }
            if nodes.count == 1 { return home.id }
        }
        return nil
    }

    /// Finds nodes for the replicas that a scale adds.
    private mutating func add(_ count: Int, to homes: [Node]) {
        let isOneCopy = Set(homes.map(\.id)).count == 1 && !spec.hasVolumePerSlot
        let sharesCopy =
            location.isDatabase
            ? spec.allowsSecondWriter
            : spec.onlyReadsVolumes || spec.labels[DataUse.overlapLabel] == "allow"
        if isOneCopy, sharesCopy {
            if !hasRoom(for: count, on: homes) { pin = nil }
            return
        }
        // If every node gets a replica, one of them has the data.
        if !location.isDatabase, !spec.hasVolumePerSlot,
            spareNodes(count + 1, besides: homes).count <= count
        {
            pin = nil
            return
        }
        let spare = spareNodes(count, besides: homes)
        if location.isDatabase, !spec.hasVolumePerSlot, isOneCopy || spare.count < count {
            // Swarm leaves a replica pending that the user's own limit has no room for.
            if spare.isEmpty, spec.task.placement.maxReplicas == 1 { return }
            return refuse(
                "\(name) keeps a database in \(data). Another replica would be a second writer there, or would start with an empty database.",
                cause: .secondWriter,
                remedy: "Keep the replica count, or give each replica its own volume.",
                keeping: homes
            )
        }
        // Slots with their own volumes can share the nodes.
        pin = makePin(on: homes + spare, replicas: replicas)
    }

    /// Swarm removes the highest slots, if each slot runs on a node of its own.
    private mutating func narrow(from homes: [Node]) {
        let tasks = store.tasks(of: service.id).filter { $0.isLive && $0.isDesired }
        guard replicas > 0, effect.spec.stoppedCount == nil, tasks.allSatisfy(\.isServing),
            Set(tasks.map(\.nodeID)).count == tasks.count
        else { return }
        let kept = tasks.sorted { $0.slot < $1.slot }.prefix(replicas).map(\.nodeID)
        pin = makePin(on: homes.filter { kept.contains($0.id) }) ?? pin
    }

    private mutating func checkStartFirst(on homes: [Node]) {
        guard effect.spec.update?.order == .startFirst, !effect.replaced.isEmpty, pin != nil else {
            return
        }
        let assigned = store.tasks(of: service.id).count {
            $0.isLive && $0.isDesired && $0.nodeID != nil
        }
        // An unfinished update has already placed an additional task, which makes room when it ends.
        let fits = assigned > replicas || hasRoom(for: 1, on: homes)
        // Swarm can choose any of the nodes, but only one has the volume of a slot.
        if fits, pin?.isOnOneNode == true || !spec.hasVolumePerSlot { return }
        hazard = Hazard(
            .data,
            "\(name) uses start-first, but a second task cannot start next to its volume \(data) on \(store.names(of: homes.map(\.id))).",
            unless: "Use stop-first, which keeps the data but stops each old task first."
        )
        needsStopFirst = true
    }

    /// Whether stop-first would remove the ``hazard``.
    private(set) var needsStopFirst = false

    private mutating func refuse(
        _ text: LocalizedText,
        cause: Risk.Cause = .data,
        remedy: LocalizedText,
        keeping homes: [Node],
        avoiding avoided: [Node] = []
    ) {
        hazard = Hazard(cause, text, unless: remedy)
        acceptedPin = pin(keeping: homes, avoiding: avoided)
    }

    /// Returns a pin on some nodes, with other nodes for the remaining replicas.
    func pin(keeping homes: [Node], avoiding avoided: [Node]) -> DataPin? {
        let nodes = homes + spareNodes(replicas - homes.count, besides: homes + avoided)
        let canMove = store.nodes(where: allows).count > 1
        return canMove ? makePin(on: nodes, replicas: replicas) : nil
    }

    private func makePin(on homes: [Node], replicas: Int = 0) -> DataPin? {
        let counts = Dictionary(grouping: homes, by: \.id).values.map(\.count)
        // A limit would leave no room for a task that starts first.
        guard counts.count > 1, spec.update?.order != .startFirst else {
            return DataPin(on: homes, in: store)
        }
        let even = (replicas + counts.count - 1) / counts.count
        return DataPin(on: homes, limit: UInt64(max(even, counts.max() ?? 1)), in: store)
    }

    private func spareNodes(_ count: Int, besides homes: [Node]) -> [Node] {
        let spare = fit.eligibleNodes.filter { node in
            !homes.contains { $0.id == node.id } && fit.rejection(on: node) == nil
        }
        let emptiest = spare.sorted { store.tally(on: $0.id).live < store.tally(on: $1.id).live }
        return Array(emptiest.prefix(max(0, count)))
    }

    private func hasRoom(for count: Int, on homes: [Node]) -> Bool {
        let others = Set(store.nodes.map(\.id)).subtracting(homes.map(\.id))
        return fit.room(for: count, excluding: others).limit == nil
    }
}
