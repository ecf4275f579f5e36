import Basics
import Cells
import Operations
import SwarmModel
import SwarmStore

/// What a drain of a node would do: an estimate from the cluster as it is.
struct DrainEstimate: Sendable {
    /// What becomes of one service's tasks on the node.
    struct Share: Sendable {
        let service: Service
        let count: Int
        /// What keeps them from moving.
        var limit = RoomElsewhere.Limit.constraints
    }

    let node: Node
    private(set) var moving: [Share] = []
    private(set) var stuck: [Share] = []
    private(set) var stopping: [Share] = []
    /// Of jobs, at which Swarm does not look when a node changes (JOB-2).
    private(set) var staying: [Share] = []
    /// Named volumes here that tasks on this node use.
    private(set) var volumes: [String] = []
    /// Services that even a safe drain stops before their replacements start.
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
        contents.say("Old tasks stop first: drain does not wait for their replacements.", .dim)
    }

    /// Which tasks move, which cannot, and what stays behind.
    ///
    /// - Parameters:
    ///   - contents: the box's.
    ///   - stopsFirst: whether tasks stop before their replacements run, as in Swarm's own drain.
    func tellTasks(_ contents: inout DialogContent, stopsFirst: Bool) {
        if moving.isEmpty, stuck.isEmpty, stopping.isEmpty, staying.isEmpty {
            contents.say("No tasks run here; nothing moves.")
        }
        // A safe drain replaces by an update, which does not ask the restart policy.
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
            contents.warn("interrupted, with one replica only: \(names)")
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
        contents.warn("tasks of jobs are not moved, the node is empty when they end: \(names)")
        let global = staying.filter { $0.service.spec.mode == .globalJob }.map(\.service.name)
        guard !global.isEmpty else { return }
        contents.warn(
            "stopped here, done or not, when it ends on another node: \(Amount.list(global))"
        )
    }

    private func tellManager(_ contents: inout DialogContent) {
        guard let manager = node.manager else { return }
        let role: LocalizedText = manager.isLeader ? "leader" : "manager"
        contents.say(
            "It stays a \(role) and keeps its vote: drain does not touch the quorum.",
            .manager
        )
    }

    static func downtimeWords(_ service: Service, _ data: DataUse) -> LocalizedText {
        let mounts = Amount.list(data.localVolumes + data.sharedMounts)
        let reason: LocalizedText =
            service.spec.labels[DataUse.overlapLabel] == nil
            ? "it writes to \(mounts)" : "its label \(DataUse.overlapLabel) forbids an overlap"
        return service.spec.mode.replicas == 1
            ? "\(service.name): will be down until its replacement starts, because \(reason)"
            : "\(service.name): each task stops before its replacement starts, because \(reason)"
    }

    static func stuckWords(_ share: Share, others: Int) -> LocalizedText {
        let count = Amount.count(share.count, "task")
        if others == 0 {
            return "\(share.service.name): no other node takes tasks, \(count) will wait"
        }
        let rules = share.service.spec.task.placement.constraints.joined(separator: ", ")
        let reason: LocalizedText =
            switch share.limit {
            case .constraints: "no other node meets \(rules)"
            case .resources: "the other nodes have too little CPU or memory left"
            case .replicasPerNode: "its limit per node is reached"
            case .port(let port): "port \(port) is taken on the other nodes"
            }
        return "\(share.service.name): \(count) cannot move, \(reason)"
    }
}

extension Array where Element: Hashable {
    /// Each element once, in the order of the first.
    func uniqued() -> [Element] {
        var seen: Set<Element> = []
        return filter { seen.insert($0).inserted }
    }
}
