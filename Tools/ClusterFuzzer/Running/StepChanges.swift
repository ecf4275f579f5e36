import Basics
import SwarmModel
import SwarmStore
import SwarmWorld

/// The changes that one request or timer caused at one instant, which are the input of the
/// invariant checks.
struct StepChanges {
    let before: Store
    let after: Store
    let differences: StoreDifferences
    let now: Moment
    /// The request that arrived at this instant, or `nil` if only time passed.
    let request: SentRequest?
    /// The responses sent at this instant, with their requests.
    let responses: [Answered]
    let leadership: Leadership
    /// Each manager's applied index after the instant.
    let executed: [AppliedIndex]

    /// Whether the leader or its term changed during the instant.
    var leaderChanged: Bool { leadership.before != leadership.after }
    var canCommit: Bool { leadership.canCommit }

    /// Returns whether the task's node could keep the task both before and after the instant.
    func hadValidNode(_ task: SwarmTask) -> Bool {
        guard let id = task.nodeID else { return true }
        guard let before = before.node(id), let after = after.node(id) else { return false }
        return !before.isInvalidForTasks && !after.isInvalidForTasks
    }
}

/// A command that was sent to the cluster, with the ID that matches it to its response.
struct SentRequest {
    let id: RequestNumber
    let command: ClusterCommand
}

typealias RequestNumber = UInt64

/// A request and its response.
struct Answered {
    let request: SentRequest
    let result: Result<CommandOutcome, EngineError>
}

/// The Raft leader before and after one request or timer was processed.
struct Leadership {
    struct LeaderTerm: Equatable {
        let leader: NodeID?
        let term: UInt64
    }

    let before: LeaderTerm
    let after: LeaderTerm
    /// Whether the leader had a quorum throughout the instant.
    let canCommit: Bool
    /// Whether the leader had a quorum at the start or at the end of the instant.
    let mayHaveCommitted: Bool
}
