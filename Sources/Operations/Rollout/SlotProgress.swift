package import Basics
package import SwarmModel

/// What is remembered of a task in a rollout, also after the swarm has forgotten the task.
package struct TaskSummary: Hashable, Sendable {
    package let id: TaskID
    package let createdAt: Moment
    package let image: String
    package var node: NodeID?
    package var state: TaskState
    package var desired: TaskState
    package var error: String
    /// When the state was entered.
    package var since: Moment
    package var milestones: TaskMilestones
    /// Whether its node is down: nobody will tell what becomes of it.
    package var isCutOff = false

    package init(_ task: SwarmTask) {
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

    package var isDead: Bool { state > .running }
    /// Whether it was given up, and will not end all the same: no agent has it, or none that is heard.
    package var isStranded: Bool {
        !isDead && desired > .running && (isCutOff || state < .assigned)
    }
    /// Whether the scheduler has found no room: on any node, or on a global service's own.
    package var isRefused: Bool { state == .pending && !error.isEmpty }
}

/// One place of a service in a rollout: the task that was there, and the one that takes over.
package struct SlotProgress: Hashable, Sendable {
    package let place: TaskSlot
    package var old: TaskSummary?
    package var new: TaskSummary?
    /// Tasks of the new spec that were made here, failed ones included.
    package var attempts = 0

    package init(place: TaskSlot, old: TaskSummary? = nil, new: TaskSummary? = nil) {
        self.place = place
        self.old = old
        self.new = new
    }

    /// How far a place is, without regard to time.
    package enum Stage: Int, Hashable, Sendable, CaseIterable {
        /// `blocked`: no node takes the new task, and nothing here makes room for it.
        case untouched, working, blocked, up, failed
    }

    package var stage: Stage {
        guard let new else { return .untouched }
        if new.isDead { return .failed }
        if new.state == .running { return .up }
        if new.isStranded { return .failed }
        let makesRoom = old.map { !$0.isDead && $0.desired > .running && !$0.isStranded } ?? false
        return new.isRefused && !makesRoom ? .blocked : .working
    }
}
