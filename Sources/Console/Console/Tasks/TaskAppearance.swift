import Operations
import Basics
import Cells
import Reports
import SwarmModel
import SwarmStore

/// The symbol, text and style of a task's state.
struct TaskAppearance: Sendable {
    let symbol: SafeText
    let word: String
    let role: StyleRole

    /// With `isAsReported`, a task on a node that is down keeps its last state, as in JSON output.
    init(_ task: SwarmTask, in cluster: ClusterState, isAsReported: Bool = false) {
        if !isAsReported, cluster.isLost(task) {
            word = "lost"
            symbol = "?"
            role = .unknown
            return
        }
        word = Self.word(of: task)
        // A task that waits for the task it replaces is in progress, and not a problem.
        let isQueued = task.state == .pending && task.isDesired && cluster.waitsForOldTask(task)
        (symbol, role) = isQueued ? ("○", .progress) : Self.look(of: task)
    }

    var cell: CellText { CellText(symbol + " " + word.safe, role) }

    private static func word(of task: SwarmTask) -> String {
        if task.isLive, !task.isDesired { return "stopping" }
        if task.state == .ready, task.desiredState == .ready { return "held" }
        return task.state.word
    }

    private static func look(of task: SwarmTask) -> (SafeText, StyleRole) {
        if task.isLive, !task.isDesired { return ("◌", .off) }
        return switch task.state {
        case .new, .pending: task.status.error.isEmpty ? ("○", .progress) : ("·", .warn)
        case .assigned, .accepted, .preparing, .ready: ("○", .progress)
        case .starting: ("◐", .progress)
        case .running: ("●", .ok)
        // A server that stops cleanly after a failed health check is also complete.
        case .complete: task.hasFailed ? ("✗", .warn) : ("✓", .off)
        case .shutdown, .remove: ("-", .off)
        case .failed, .rejected: ("✗", .bad)
        case .orphaned: ("?", .unknown)
        }
    }

    /// Whether the task needs attention.
    static func isFaulty(_ task: SwarmTask) -> Bool {
        switch task.state {
        case .failed, .rejected, .orphaned: true
        case .new, .pending: !task.status.error.isEmpty
        default: false
        }
    }
}
