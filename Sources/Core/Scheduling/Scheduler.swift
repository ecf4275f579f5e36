package import Basics
import SwarmModel
package import SwarmStore

/// Assigns a node to every pending task, and confirms preassigned tasks.
///
/// The scheduler updates its caches from store changes: each node's capacity and tasks per service,
/// and the queue of pending tasks. A run is delayed until writes pause. It then drains the queue
/// and writes the decisions to the store.
///
/// After decoding, call ``restore(from:)`` before any other method, because state that is in the
/// store is not encoded again.
///
/// - Source: SCH-1 to SCH-17.
package struct Scheduler: Sendable {
    var nodes = NodeSet()
    var fits = FixedFits()
    var faults = RecentTaskFailures()
    var pending = PendingQueue()
    /// The tasks that were created for a specific node and are not yet confirmed to fit, in arrival
    /// order (SCH-3).
    var preassigned: [TaskID] = []
    private var debounce = Debounce()
    /// Whether a change may have made a pending task schedulable (SCH-4).
    private var tickIsDue = false
    /// The tasks that the last run assigned, in order.
    ///
    /// The caches already count these tasks, so their store changes must not be counted again.
    var placed = OwnWrites()
    /// The nodes in least recently used order, held between decoding and ``restore(from:)``.
    var savedTurns: [NodeID]?

    package init() {}

    /// When ``timePassed(now:)`` next has work to do, or `nil` if no run is scheduled.
    package var nextDeadline: Moment? { debounce.deadline }

    package mutating func timePassed(now: Moment) { debounce.timePassed(now) }

    /// Schedules the pending tasks if a run is due (SCH-5), and costs nothing otherwise.
    ///
    /// Equally ranked nodes get tasks in rotation, so `random` is not used.
    package mutating func run(_ store: inout Store, now: Moment, random: inout SeededGenerator) {
        guard debounce.takeDue() else { return }
        store.now = now
        placed.removeAll()
        faults.expire(at: now)
        if !preassigned.isEmpty { confirmPreassigned(in: &store) }
        guard tickIsDue else { return }
        tickIsDue = false
        if !pending.isEmpty { tick(in: &store) }
    }
}

// MARK: - Store changes

extension Scheduler {
    /// Updates the caches and the queue of pending tasks for a store change.
    package mutating func observe(_ change: StoreChange, now: Moment) {
        precondition(savedTurns == nil, "call restore(from:) before using a decoded Scheduler")
        debounce.commit(at: now)
        switch change {
        case .task(let before, let after): observe(before, after, now: now)
        case .node(let before, let after): observe(before, after)
        case .service, .network, .secret, .config, .volume, .cluster: break
        }
    }

    private mutating func observe(_ before: Node?, _ after: Node?) {
        if let after {
            nodes.put(after)
            tickIsDue = true
        } else if let before {
            nodes.remove(before.id)
            faults.forget(before.id)
        }
    }

    private mutating func observe(_ before: SwarmTask?, _ after: SwarmTask?, now: Moment) {
        if let after, placed.isEcho(after, of: before) { return }
        nodes.follow(before, after)
        noteFailure(before, after, now: now)
        if pending.follow(before, after) { tickIsDue = true }
        if let after, after.waitsForConfirmation, before?.waitsForConfirmation != true {
            preassigned.append(after.id)
        }
        if Self.freesRoom(before, after) { tickIsDue = true }
    }

    /// Whether the change may free capacity for a pending task (SCH-4, ACC-4).
    private static func freesRoom(_ before: SwarmTask?, _ after: SwarmTask?) -> Bool {
        guard let before else { return false }
        guard let after else { return before.holdsRoom }
        return after.isDead && before.isLive && before.state >= .pending
    }

    /// Records a task failure against its node if the scheduler chose that node (RNK-2).
    ///
    /// Tasks of global services are never ranked.
    private mutating func noteFailure(_ before: SwarmTask?, _ after: SwarmTask?, now: Moment) {
        guard let before, let after, let node = after.nodeID,
            before.isLive, before.state >= .pending,
            after.state == .failed || after.state == .rejected,
            nodes.position(of: node) != nil, after.slot != 0 || after.jobIteration != nil
        else { return }
        faults.record(after, on: node, at: now)
    }
}

/// The scheduler's own writes that have not yet come back as store changes, tracked to avoid
/// counting them twice.
struct OwnWrites: Sendable {
    private var tasks: [TaskID] = []
    private var next = 0

    mutating func add(_ task: TaskID) { tasks.append(task) }

    mutating func removeAll() {
        tasks = []
        next = 0
    }

    /// Whether a task change is the next assignment that the scheduler itself wrote.
    mutating func isEcho(_ after: SwarmTask, of before: SwarmTask?) -> Bool {
        guard next < tasks.count, after.id == tasks[next], after.state == .assigned,
            before?.state == .pending
        else { return false }
        next += 1
        return true
    }
}

// MARK: - Initialization

extension Scheduler {
    /// Resets all state and rebuilds it from the store, as a new leader does.
    ///
    /// The first run is due immediately. Unassigned tasks that are meant to stop are skipped
    /// (SCH-2, SCH-5). Earlier failures are unknown (RNK-2).
    package mutating func becomeLeader(_ store: Store) { begin(with: store) { _ in false } }

    /// Rebuilds the state like the running leader of a real cluster, which no longer retries
    /// pending tasks with an outdated spec (NSN-3).
    package mutating func standIn(forLeaderOf store: Store) {
        begin(with: store) { store.service($0.serviceID)?.passesOver($0) == true }
    }

    private mutating func begin(with store: Store, passingOver isPassedOver: (SwarmTask) -> Bool) {
        self = Scheduler()
        readNodes(of: store, turns: [])
        for task in store.allTasks { adopt(task, isPassedOver) }
        tickIsDue = true
        debounce.makeDue()
    }

    private mutating func adopt(_ task: SwarmTask, _ isPassedOver: (SwarmTask) -> Bool) {
        nodes.follow(nil, task)
        if task.waitsForConfirmation, task.desiredState <= .complete { preassigned.append(task.id) }
        guard task.waitsForNode else { return }
        let isTried = task.desiredState <= .complete && !isPassedOver(task)
        if isTried { pending.add(task) } else { pending.drop(task.id) }
    }

    /// Rebuilds the caches from the store as it was when the scheduler was encoded.
    package mutating func restore(from store: Store) {
        nodes = NodeSet()
        readNodes(of: store, turns: savedTurns ?? [])
        savedTurns = nil
        for task in store.allTasks { nodes.follow(nil, task) }
    }

    private mutating func readNodes(of store: Store, turns: [NodeID]) {
        for id in turns {
            if let node = store.node(id) { nodes.put(node) }
        }
        for node in store.nodes where nodes.position(of: node.id) == nil { nodes.put(node) }
    }
}

extension Scheduler: Codable {
    private enum CodingKeys: CodingKey {
        case faults, pending, preassigned, debounce, tickIsDue, turns
    }

    package init(from decoder: any Decoder) throws {
        let container = try decoder.container(keyedBy: CodingKeys.self)
        faults = try container.decode(RecentTaskFailures.self, forKey: .faults)
        pending = try container.decode(PendingQueue.self, forKey: .pending)
        preassigned = try container.decode([TaskID].self, forKey: .preassigned)
        debounce = try container.decode(Debounce.self, forKey: .debounce)
        tickIsDue = try container.decode(Bool.self, forKey: .tickIsDue)
        savedTurns = try container.decode([NodeID].self, forKey: .turns)
    }

    package func encode(to encoder: any Encoder) throws {
        var container = encoder.container(keyedBy: CodingKeys.self)
        try container.encode(faults, forKey: .faults)
        try container.encode(pending, forKey: .pending)
        try container.encode(preassigned, forKey: .preassigned)
        try container.encode(debounce, forKey: .debounce)
        try container.encode(tickIsDue, forKey: .tickIsDue)
        try container.encode(savedTurns ?? nodes.idsByTurn, forKey: .turns)
    }
}
