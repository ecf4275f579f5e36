import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// How far each node's clock is from the leader's, judging by the node's newest task.
///
/// The leader dates a task's creation and its last change, and the node dates the status in between.
/// A status outside that period proves a skew, so a slow start is never taken for one.
///
/// - Source: swarmkit `agent/exec/controller.go` (`Do`), and `manager/dispatcher/dispatcher.go`
///   (`processUpdates`).
struct NodeClocks: Sendable {
    private struct Reading {
        let taskCreatedAt: Moment
        /// The least that the node's clock was ahead.
        ///
        /// It is negative for a clock that was behind.
        let lead: Duration
    }

    private static let tolerance = Duration.seconds(10)
    /// After this time, the clock may have been corrected without a new task to show it.
    private static let freshness = Duration.seconds(3_600)

    private var readings: [NodeID: Reading] = [:]

    mutating func record(_ task: SwarmTask) {
        // A manager writes the status of an orphaned or evicted task.
        guard let node = task.nodeID, (.accepted ... .rejected).contains(task.state),
            task.state != .shutdown, !task.isEvicted, task.meta.updatedAt > task.meta.createdAt
        else { return }
        let created = task.meta.createdAt
        if let known = readings[node], known.taskCreatedAt > created { return }
        let reported = task.status.timestamp
        let plausible = min(max(reported, created), task.meta.updatedAt)
        readings[node] = Reading(taskCreatedAt: created, lead: reported - plausible)
    }

    func finding(for node: Node, now: Moment) -> Finding? {
        guard node.status.state == .ready, let reading = readings[node.id] else { return nil }
        let skew = max(reading.lead, .zero - reading.lead)
        guard skew > Self.tolerance else { return nil }
        let age = now - reading.taskCreatedAt
        let fix = Fix(
            "synchronize the clocks of \(node.displayName) and the leader, which the node's next task confirms",
            .shell("timedatectl set-ntp true")
        )
        return Finding(
            .clock,
            age < Self.freshness ? .warning : .note,
            .of(node),
            reading.lead > .zero
                ? "clock is about \(Age.text(skew)) ahead of the leader's"
                : "clock is about \(Age.text(skew)) behind the leader's",
            cause:
                "measured at the node's newest task; clock skew breaks certificate checks and the order of logs",
            fixes: [fix]
        )
    }
}
