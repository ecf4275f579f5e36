import Basics
import SwarmModel
import SwarmStore

/// A numeric model of the tasks on each node that predicts where Swarm adds or removes a task.
struct TaskSpread: Sendable {
    /// A node's task count and unreserved resources.
    private struct Room: Sendable {
        let node: Node
        /// The number of tasks, of all services, that should run on the node.
        var tasks: Int
        var nanoCPUs: Int64
        var memoryBytes: Int64
    }

    /// The placement of a service that has exactly one running task in each slot.
    struct Share: Sendable {
        let service: Service
        /// The slot numbers on each node in ascending order, keyed by node index.
        fileprivate(set) var slots: [Int: [Int]]
        /// The indexes of the nodes that can run the service, or `nil` for all nodes that accept
        /// tasks.
        fileprivate let takers: Set<Int>?
        fileprivate let needs: Resources
        /// Whether a task of the service has already been moved.
        fileprivate(set) var hasMoved = false

        func count(on position: Int) -> Int { slots[position]?.count ?? 0 }

        /// The node with the most tasks of the service.
        ///
        /// The highest slot number breaks a tie.
        var fullest: Int? {
            slots.max {
                ($0.value.count, $0.value.last ?? 0) < ($1.value.count, $1.value.last ?? 0)
            }?.key
        }
    }

    private var rooms: [Room]
    private var positions: [NodeID: Int] = [:]
    /// The indexes of the nodes that accept tasks.
    private let open: [Int]
    private let runsOnOnePlatform: Bool

    init(_ store: Store) {
        rooms = store.nodes.map { node in
            Room(
                node: node,
                tasks: store.tally(on: node.id).wanted,
                nanoCPUs: node.description.resources.nanoCPUs,
                memoryBytes: node.description.resources.memoryBytes
            )
        }
        open = rooms.indices.filter { [rooms] in rooms[$0].node.acceptsNewTasks }
        runsOnOnePlatform = Set(rooms.map(\.node.description.platform)).count < 2
        for (position, room) in rooms.enumerated() { positions[room.node.id] = position }
        for service in store.services {
            let needs = service.spec.task.resources.reservations
            guard needs.nanoCPUs > 0 || needs.memoryBytes > 0 else { continue }
            for task in store.tasks(of: service.id) where task.isLive {
                guard let position = task.nodeID.flatMap({ positions[$0] }) else { continue }
                take(task.spec.value.resources.reservations, from: position)
            }
        }
    }

    private mutating func take(_ needs: Resources, from position: Int, times: Int64 = 1) {
        rooms[position].nanoCPUs -= needs.nanoCPUs * times
        rooms[position].memoryBytes -= needs.memoryBytes * times
    }

    /// Returns a service's placement, or `nil` unless each slot has exactly one running task.
    func share(of service: Service, in store: Store) -> Share? {
        guard let replicas = service.spec.mode.replicas else { return nil }
        var slots: [Int: [Int]] = [:]
        var count: UInt64 = 0
        for task in store.tasks(of: service.id) where task.desiredState <= .running {
            guard task.state == .running, task.desiredState == .running,
                let position = task.nodeID.flatMap({ positions[$0] }),
                !rooms[position].node.isInvalidForTasks
            else { return nil }
            slots[position, default: []].append(task.slot)
            count += 1
        }
        guard count == replicas, count > 0,
            Set(slots.values.joined()).count == Int(clamping: count)
        else { return nil }
        for position in slots.keys { slots[position]?.sort() }
        return Share(
            service: service,
            slots: slots,
            takers: takers(of: service, running: slots.keys),
            needs: service.spec.task.resources.reservations
        )
    }

    private func takers(of service: Service, running: some Sequence<Int>) -> Set<Int>? {
        let placement = service.spec.task.placement
        let rules = service.parsedConstraints
        // Infer the image's platforms from the nodes on which it already runs.
        let isBuiltForSome = !placement.platforms.isEmpty && !runsOnOnePlatform
        guard !rules.isEmpty || isBuiltForSome else { return nil }
        let platforms = Set(running.map { rooms[$0].node.description.platform })
        return Set(
            open.filter {
                let node = rooms[$0].node
                return rules.allMatch(node)
                    && (!isBuiltForSome || platforms.contains(node.description.platform))
            }
        )
    }

    // MARK: - Nodes

    func node(at position: Int) -> NodeID { rooms[position].node.id }
    func tasks(at position: Int) -> Int { rooms[position].tasks }
    func isOpen(_ position: Int) -> Bool { rooms[position].node.acceptsNewTasks }

    /// The nodes that accept tasks, sorted by ascending task count.
    var emptiestFirst: [Int] {
        open.sorted { (rooms[$0].tasks, $0) < (rooms[$1].tasks, $1) }
    }

    /// Whether the scheduler would allow one more task of a service on a node.
    func takes(_ share: Share, at position: Int) -> Bool {
        let most = share.service.spec.task.placement.maxReplicas
        let room = rooms[position]
        return (share.takers?.contains(position) ?? true)
            && (most == 0 || UInt64(share.count(on: position)) < most)
            && (share.needs.nanoCPUs == 0 || share.needs.nanoCPUs <= room.nanoCPUs)
            && (share.needs.memoryBytes == 0 || share.needs.memoryBytes <= room.memoryBytes)
    }

    /// Predicts the node for a service's next task: the node with the fewest tasks of that service,
    /// then with the fewest tasks in total.
    func next(of share: Share) -> Int? {
        open.filter { takes(share, at: $0) }.min {
            (share.count(on: $0), rooms[$0].tasks, $0) < (share.count(on: $1), rooms[$1].tasks, $1)
        }
    }

    /// Moves one task of a service in the model.
    mutating func move(_ share: inout Share, from: Int, to: Int) {
        guard let slot = share.slots[from]?.popLast() else { return }
        if share.slots[from]?.isEmpty == true { share.slots[from] = nil }
        share.slots[to, default: []].append(slot)
        share.slots[to]?.sort()
        share.hasMoved = true
        rooms[from].tasks -= 1
        rooms[to].tasks += 1
        take(share.needs, from: to)
        take(share.needs, from: from, times: -1)
    }
}
