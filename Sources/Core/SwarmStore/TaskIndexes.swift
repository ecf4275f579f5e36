import Basics
import HashTreeCollections
package import SwarmModel

/// The table positions of tasks, indexed by service and by node.
struct TaskIndexes: Sendable {
    private(set) var services = Table<ServiceTasks>()
    private(set) var nodes = Table<NodeTasks>()
    private(set) var tally = TaskTally()
    /// Caches the last service lookup, because consecutive changes usually affect the same service.
    private var latest: (service: ServiceID, index: Int)?

    mutating func add(_ task: SwarmTask, at position: Int) {
        addToService(task, at: position)
        if let node = task.nodeID { add(task, at: position, to: node) }
        tally += TaskTally(of: task)
    }

    mutating func remove(_ task: SwarmTask, at position: Int) {
        removeFromService(task, at: position)
        if let node = task.nodeID { remove(task, at: position, from: node) }
        tally -= TaskTally(of: task)
    }

    mutating func move(from old: SwarmTask, to new: SwarmTask, at position: Int) {
        var change = TaskTally(of: new)
        change -= TaskTally(of: old)
        tally += change
        if old.slotKey != new.slotKey {
            removeFromService(old, at: position)
            addToService(new, at: position)
        } else if let index = index(of: new.serviceID) {
            services[position: index]?.apply(change, at: position)
        }
        if old.nodeID != new.nodeID {
            if let node = old.nodeID { remove(old, at: position, from: node) }
            if let node = new.nodeID { add(new, at: position, to: node) }
        } else if change != TaskTally(), let index = new.nodeID.flatMap({ nodes.position(of: $0) })
        {
            nodes[position: index]?.tally += change
        }
    }

    private mutating func addToService(_ task: SwarmTask, at position: Int) {
        let index =
            index(of: task.serviceID)
            ?? services.insert(ServiceTasks(id: task.serviceID))
        services[position: index]?.add(task, at: position)
    }

    private mutating func removeFromService(_ task: SwarmTask, at position: Int) {
        guard let index = index(of: task.serviceID) else { return }
        services[position: index]?.remove(task, at: position)
        guard services[position: index]?.isEmpty == true else { return }
        _ = services.remove(task.serviceID)
        latest = nil
    }

    private mutating func index(of service: ServiceID) -> Int? {
        if let latest, latest.service == service { return latest.index }
        guard let index = services.position(of: service) else { return nil }
        latest = (service, index)
        return index
    }

    private mutating func add(_ task: SwarmTask, at position: Int, to node: NodeID) {
        let index = nodes.position(of: node) ?? nodes.insert(NodeTasks(id: node))
        nodes[position: index]?.add(task, at: position)
    }

    private mutating func remove(_ task: SwarmTask, at position: Int, from node: NodeID) {
        guard let index = nodes.position(of: node) else { return }
        nodes[position: index]?.remove(task, at: position)
        if nodes[position: index]?.positions.isEmpty == true { _ = nodes.remove(node) }
    }
}

/// The tasks of one service by slot: an array for numbered slots and a dictionary for nodes.
struct ServiceTasks: TableObject {
    private static let slotChunk = 64

    let id: ServiceID
    /// The tasks' positions in the task table by slot number, in copy-on-write chunks.
    private var slots: [[SlotPositions]] = []
    private(set) var slotKeys: TreeDictionary<NodeID, [Int32]> = [:]
    private(set) var tally = TaskTally()
    /// The positions of the tasks that the tally counts as waiting.
    private(set) var waiting: TreeSet<Int32> = []

    init(id: ServiceID) { self.id = id }

    var isEmpty: Bool { tally.total == 0 }

    /// An exclusive upper bound on all slot numbers ever used.
    var slotEnd: Int { slots.count * Self.slotChunk }

    func positions(inSlot slot: Int) -> [Int32] {
        let chunk = slot / Self.slotChunk
        guard slot >= 0, chunk < slots.count else { return [] }
        return slots[chunk][slot % Self.slotChunk].all
    }

    /// Returns the number of tasks in a slot without allocating a list.
    func count(inSlot slot: Int) -> Int {
        let chunk = slot / Self.slotChunk
        guard slot >= 0, chunk < slots.count else { return 0 }
        return slots[chunk][slot % Self.slotChunk].count
    }

    /// Returns the position of a slot's task, or `nil` unless the slot has exactly one task.
    func onlyPosition(inSlot slot: Int) -> Int32? {
        let chunk = slot / Self.slotChunk
        guard slot >= 0, chunk < slots.count else { return nil }
        return slots[chunk][slot % Self.slotChunk].only
    }

    mutating func apply(_ change: TaskTally, at position: Int) {
        tally += change
        if change.waiting > 0 { waiting.insert(Int32(position)) }
        if change.waiting < 0 { waiting.remove(Int32(position)) }
    }

    mutating func add(_ task: SwarmTask, at position: Int) {
        apply(TaskTally(of: task), at: position)
        switch task.slotKey {
        case .node(let node): slotKeys[node, default: []].append(Int32(position))
        case .slot(let slot):
            while slotEnd <= slot {
                slots.append(Array(repeating: SlotPositions(), count: Self.slotChunk))
            }
            slots[slot / Self.slotChunk][slot % Self.slotChunk].append(Int32(position))
        }
    }

    mutating func remove(_ task: SwarmTask, at position: Int) {
        var change = TaskTally()
        change -= TaskTally(of: task)
        apply(change, at: position)
        switch task.slotKey {
        case .node(let node):
            slotKeys[node, default: []].removeAll { $0 == Int32(position) }
            if slotKeys[node]?.isEmpty == true { slotKeys[node] = nil }
        case .slot(let slot):
            guard slot < slotEnd else { return }
            slots[slot / Self.slotChunk][slot % Self.slotChunk].remove(Int32(position))
        }
    }
}

/// The positions of the tasks in one slot, in insertion order.
///
/// The usual single task needs no array.
struct SlotPositions: Sendable {
    private var first: Int32 = -1
    private var rest: [Int32] = []

    var count: Int { first < 0 ? 0 : 1 + rest.count }
    var only: Int32? { first >= 0 && rest.isEmpty ? first : nil }
    var all: [Int32] { first < 0 ? [] : [first] + rest }

    mutating func append(_ position: Int32) {
        if first < 0 { first = position } else { rest.append(position) }
    }

    mutating func remove(_ position: Int32) {
        if first == position {
            first = rest.isEmpty ? -1 : rest.removeFirst()
        } else {
            rest.removeAll { $0 == position }
        }
    }
}

/// The positions in the task table of one node's tasks, and their counts by state.
struct NodeTasks: TableObject {
    let id: NodeID
    private(set) var positions: [Int32] = []
    var tally = TaskTally()

    init(id: NodeID) { self.id = id }

    mutating func add(_ task: SwarmTask, at position: Int) {
        positions.append(Int32(position))
        tally += TaskTally(of: task)
    }

    mutating func remove(_ task: SwarmTask, at position: Int) {
        tally -= TaskTally(of: task)
        guard let index = positions.firstIndex(of: Int32(position)) else { return }
        positions.swapAt(index, positions.count - 1)
        positions.removeLast()
    }
}

/// The task counts that lists display, maintained incrementally.
package struct TaskTally: Hashable, Sendable {
    /// All tasks, including finished tasks in the history.
    package internal(set) var total = 0
    /// Tasks that are running, regardless of their desired state.
    package internal(set) var running = 0
    /// Running tasks that are no longer meant to run.
    package internal(set) var leaving = 0
    /// Tasks whose observed state is `running` or earlier.
    package internal(set) var live = 0
    /// Tasks whose desired state is `running` or earlier, plus the unfinished tasks of jobs.
    package internal(set) var desired = 0
    /// Tasks that are meant to run but are still new or pending.
    package internal(set) var waiting = 0
    /// Tasks that have a node, and report an error although they have not started.
    package internal(set) var withStartError = 0

    package init() {}

    /// Creates the tally of a single task.
    init(of task: SwarmTask) {
        let state = task.state
        let isDesired = task.isDesired
        total = 1
        running = state == .running ? 1 : 0
        leaving = state == .running && !isDesired ? 1 : 0
        live = state <= .running ? 1 : 0
        desired = isDesired ? 1 : 0
        waiting = isDesired && state <= .pending ? 1 : 0
        withStartError = task.hasStartError ? 1 : 0
    }

    static func += (tally: inout Self, more: Self) {
        tally.total += more.total
        tally.running += more.running
        tally.leaving += more.leaving
        tally.live += more.live
        tally.desired += more.desired
        tally.waiting += more.waiting
        tally.withStartError += more.withStartError
    }

    static func -= (tally: inout Self, less: Self) {
        tally.total -= less.total
        tally.running -= less.running
        tally.leaving -= less.leaving
        tally.live -= less.live
        tally.desired -= less.desired
        tally.waiting -= less.waiting
        tally.withStartError -= less.withStartError
    }
}

extension SwarmTask {
    package var hasStartError: Bool {
        state >= .assigned && state < .running && isDesired && !status.error.isEmpty
    }
}
