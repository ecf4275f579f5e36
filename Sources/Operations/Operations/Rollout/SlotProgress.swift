package import Basics
package import SwarmModel
import SwarmStore

/// The details of a task in a rollout, kept even after Swarm deletes the task.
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
    /// Whether the task's node is down, so that no status updates will arrive.
    package var isCutOff = false
    /// Whether the task has ended in a way that counts as a failure of a server.
    package let hasFailed: Bool

    package init(_ task: SwarmTask) {
        hasFailed = task.hasFailed || task.hasError || task.mayHaveFailedHealthCheck
        id = task.id
        createdAt = task.meta.createdAt
        image = task.image
        node = task.nodeID
        state = task.state
        desired = task.desiredState
        error = task.shownError
        since = task.status.timestamp
        milestones = task.milestones
    }

    package var isDead: Bool { state > .running }
    /// Whether the task should stop but cannot, because it is unassigned or its node is down.
    package var isStranded: Bool {
        !isDead && desired > .running && (isCutOff || state < .assigned)
    }
    /// Whether the scheduler found no suitable node (for a global service, rejected its own node).
    package var isRefused: Bool { state == .pending && !error.isEmpty }
}

/// One slot of a rollout: the old task and its replacement.
package struct SlotProgress: Hashable, Sendable {
    package let slot: TaskSlot
    package var old: TaskSummary?
    package var new: TaskSummary?
    /// The number of tasks created from the new spec in this slot, including failed tasks.
    package var attempts = 0
    /// The number of tasks that this rollout has created in this slot, and that have failed.
    package private(set) var failures = 0
    private var newestFailure: Moment?

    init(slot: TaskSlot, new: TaskSummary? = nil) {
        self.slot = slot
        self.new = new
    }

    /// Counts a task once, although it changes again after its failure.
    mutating func countFailure(of task: TaskSummary) {
        if let newestFailure, task.createdAt <= newestFailure { return }
        newestFailure = task.createdAt
        failures += 1
    }

    /// Whether the old task is running on a node that is up.
    package var runsOld: Bool {
        old.map { $0.state == .running && !$0.isCutOff && $0.id != new?.id } ?? false
    }

    /// The progress of a slot, independent of timing.
    package enum Stage: Int, Hashable, Sendable, CaseIterable {
        /// `blocked` means that no node accepts the new task and the old task is not freeing
        /// capacity.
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
