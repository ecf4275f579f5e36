import Basics
import Cells
import Operations
import SwarmModel
import SwarmStore

/// An estimate of the effects of draining a node, based on the current cluster state.
struct DrainEstimate: Sendable {
    /// The tasks of one service on the node.
    struct Share: Sendable {
        let service: Service
        let count: Int
        /// The reason that no other node can take the tasks, if they cannot move.
        var limit = RoomElsewhere.Limit.constraints
    }

    let node: Node
    private(set) var moving: [Share] = []
    private(set) var stuck: [Share] = []
    private(set) var stopping: [Share] = []
    /// Job tasks, which Swarm does not reconcile when a node changes (JOB-2).
    private(set) var staying: [Share] = []
    /// The named local volumes that tasks on this node use.
    private(set) var volumes: [String] = []
    /// The services whose data does not allow two tasks at once, so even a safe drain stops them
    /// before their replacements start.
    private(set) var stopFirst: [(service: Service, data: DataUse)] = []
    let otherNodes: Int
    private let unreplaced: UnreplacedTasks

    init(_ node: Node, in cluster: ClusterState, leaving: Set<NodeID> = []) {
        self.node = node
        let others = cluster.nodeOrder.compactMap { cluster.store.node($0) }
            .filter { $0.id != node.id && !leaving.contains($0.id) && $0.acceptsNewTasks }
        otherNodes = others.count
        var counts: [ServiceID: Int] = [:]
        let tasks = cluster.store.tasks(on: node.id).filter { $0.isLive && $0.isWanted }
        for task in tasks { counts[task.serviceID, default: 0] += 1 }
        unreplaced = UnreplacedTasks(
            tasks.filter { $0.slot > 0 && $0.jobIteration == nil },
            in: cluster.store
        )
        for id in cluster.serviceOrder {
            guard let count = counts[id], let service = cluster.store.service(id) else { continue }
            add(service, count: count, others: others, in: cluster.store)
        }
    }

    private mutating func add(_ service: Service, count: Int, others: [Node], in store: Store) {
        if service.spec.mode.isJob { return staying.append(Share(service: service, count: count)) }
        if service.isGlobal {
            stopping.append(Share(service: service, count: count))
        } else {
            let room = RoomElsewhere(for: service, on: others, in: store, wanted: count)
            if room.count > 0 { moving.append(Share(service: service, count: room.count)) }
            if room.count < count {
                stuck.append(Share(service: service, count: count - room.count, limit: room.limit))
            }
        }
        guard !service.isGlobal else { return }
        let data = DataUse(of: service, on: node.id, in: store)
        volumes += data.localVolumes
        if !data.allowsOverlap { stopFirst.append((service, data)) }
    }

    func describe(_ contents: inout DialogContent) {
        tellTasks(&contents, stopsFirst: true)
        tellManager(&contents)
        contents.say("A drain stops tasks without waiting for their replacements to start.", .dim)
    }

    /// Describes the tasks that move, the tasks that cannot move and the volumes that stay behind.
    ///
    /// - Parameters:
    ///   - contents: The dialog content to add to.
    ///   - stopsFirst: Whether tasks stop before their replacements run, as in a standard drain.
    func tellTasks(_ contents: inout DialogContent, stopsFirst: Bool) {
        if moving.isEmpty, stuck.isEmpty, stopping.isEmpty, staying.isEmpty {
            contents.say("No tasks run on this node.")
        }
        // A safe drain replaces tasks through an update, which ignores the restart policy.
        if stopsFirst { unreplaced.warn(&contents) }
        let moving = moving.filter { !stopsFirst || !unreplaced.never.contains($0.service.name) }
        if !moving.isEmpty {
            let movingCount = moving.reduce(0) { $0 + $1.count }
            let names = moving.map { "\($0.service.name) (\($0.count))" }
            let count = Amount.count(movingCount, "task")
            contents.say(
                movingCount == 1
                    ? "\(count) moves: \(Amount.list(names))"
                    : "\(count) move: \(Amount.list(names))"
            )
        }
        for share in stuck { contents.warn(Self.stuckWords(share, others: otherNodes)) }
        let single = (moving + stuck).filter { $0.service.spec.mode.replicas == 1 }
        if stopsFirst, !single.isEmpty {
            let names = Amount.list(single.map(\.service.name))
            contents.warn("single-replica services will be down until replaced: \(names)")
        }
        for (service, data) in stopFirst where !stopsFirst {
            contents.warn(Self.downtimeWords(service, data))
        }
        if !stopping.isEmpty {
            let names = Amount.list(stopping.map(\.service.name))
            contents.say("Global tasks stop here and are not replaced: \(names)")
        }
        tellJobs(&contents)
        for name in volumes.uniqued() {
            contents.warn("volume \(name) stays behind: moved tasks start with an empty one")
        }
    }

    /// - Source: JOB-2, JOB-9.
    private func tellJobs(_ contents: inout DialogContent) {
        guard !staying.isEmpty else { return }
        let names = Amount.list(staying.map(\.service.name))
        contents.warn("job tasks do not move and stay on the node until they finish: \(names)")
        let global = staying.filter { $0.service.spec.mode == .globalJob }.map(\.service.name)
        guard !global.isEmpty else { return }
        contents.warn(
            "global job tasks here are stopped, even if unfinished, when the job finishes on another node: \(Amount.list(global))"
        )
    }

    private func tellManager(_ contents: inout DialogContent) {
        guard let manager = node.manager else { return }
        let role: LocalizedText = manager.isLeader ? "leader" : "manager"
        contents.say(
            "The node keeps its \(role) role and its vote. The quorum is unaffected.",
            .manager
        )
    }

    static func downtimeWords(_ service: Service, _ data: DataUse) -> LocalizedText {
        let mounts = Amount.list(data.localVolumes + data.sharedMounts)
        let reason: LocalizedText =
            service.spec.labels[DataUse.overlapLabel] == nil
            ? "it writes to \(mounts)"
            : "its label \(DataUse.overlapLabel) forbids overlapping tasks"
        return service.spec.mode.replicas == 1
            ? "\(service.name) will be down until its replacement starts, because \(reason)"
            : "\(service.name): each task stops before its replacement starts, because \(reason)"
    }

    static func stuckWords(_ share: Share, others: Int) -> LocalizedText {
        let count = Amount.count(share.count, "task")
        if others == 0 {
            return
                "\(share.service.name): \(count) will stay pending because no other node is available"
        }
        let rules = share.service.spec.task.placement.constraints.joined(separator: ", ")
        let reason: LocalizedText =
            switch share.limit {
            case .constraints: "no other node satisfies \(rules)"
            case .resources: "the other nodes have insufficient CPU or memory"
            case .replicasPerNode: "the other nodes have reached max replicas per node"
            case .port(let port): "port \(port) is in use on the other nodes"
            }
        return "\(share.service.name): \(count) cannot move because \(reason)"
    }
}

extension Array where Element: Hashable {
    /// Returns the elements without duplicates, in order of first occurrence.
    func uniqued() -> [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}
