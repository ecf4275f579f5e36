import Basics
import SwarmModel

/// What is remembered of a task in a rollout, also after the swarm has forgotten the task.
struct TaskSummary: Hashable, Sendable {
    let id: TaskID
    let createdAt: Moment
    let image: String
    var node: NodeID?
    var state: TaskState
    var desired: TaskState
    var error: String
    /// When the state was entered.
    var since: Moment
    var milestones: TaskMilestones
    /// Whether its node is down: nobody will tell what becomes of it.
    var isCutOff = false

    init(_ task: SwarmTask) {
        id = task.id
        createdAt = task.meta.createdAt
        image = task.image
        node = task.nodeID
        state = task.state
        desired = task.desiredState
        error = task.status.error
        since = task.status.timestamp
        milestones = task.milestones
    }

    var isDead: Bool { state > .running }
    /// Whether it was given up, and will not end all the same: no agent has it, or none that is heard.
    var isStranded: Bool { !isDead && desired > .running && (isCutOff || state < .assigned) }
    /// Whether the scheduler has found no room: on any node, or on a global service's own.
    var isRefused: Bool { state == .pending && !error.isEmpty }
}

/// One place of a service in a rollout: the task that was there, and the one that takes over.
struct SlotProgress: Hashable, Sendable {
    let place: TaskSlot
    var old: TaskSummary?
    var new: TaskSummary?
    /// Tasks of the new spec that were made here, failed ones included.
    var attempts = 0

    /// How far a place is, without regard to time.
    enum Stage: Int, Hashable, Sendable, CaseIterable {
        /// `blocked`: no node takes the new task, and nothing here makes room for it.
        case untouched, working, blocked, up, failed
    }

    var stage: Stage {
        guard let new else { return .untouched }
        if new.isDead { return .failed }
        if new.state == .running { return .up }
        if new.isStranded { return .failed }
        let makesRoom = old.map { !$0.isDead && $0.desired > .running && !$0.isStranded } ?? false
        return new.isRefused && !makesRoom ? .blocked : .working
    }
}
