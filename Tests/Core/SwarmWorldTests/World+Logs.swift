@testable import SwarmWorld
import Agents
import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension World {
    /// Returns the log lines that a task's container wrote in a time range.
    ///
    /// Logs are not stored. They are computed from the task, its image and its history.
    ///
    /// - Parameters:
    ///   - id: The task. A task that no longer exists has no lines.
    ///   - start: The start of the range, exclusive.
    ///   - end: The end of the range, inclusive.
    ///   - limit: The maximum number of lines, counted from the newest, or `nil` for all lines.
    /// - Returns: The lines, oldest first.
    func logLines(
        of id: TaskID,
        from start: Moment,
        to end: Moment,
        limit: Int?
    ) -> [LogLine] {
        guard let task = store.task(id) else { return [] }
        let node = task.nodeID.flatMap { store.node($0) }
        return agents.logLines(of: task, node: node, from: start, to: end, limit: limit)
    }

    /// Returns the time of a task's next log line after a moment, or `nil` if there is none.
    func nextLogMoment(of id: TaskID, after moment: Moment) -> Moment? {
        store.task(id).flatMap { agents.nextLogMoment(of: $0, after: moment) }
    }
}
