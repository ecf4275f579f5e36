package import Basics
package import SwarmModel

/// What runs replicas for real: processes of this machine, or containers of an engine.
///
/// It is told what is to be, not what to do: whoever asks may be killed at any moment, and asks for the
/// same again afterwards. Replicas outlive the program that asked for them.
package protocol ReplicaRuntime: Sendable {
    /// Everything that happens to replicas, in the order in which it happened to each.
    ///
    /// Begins with where those stand that an earlier run has left, their ends included, so that nothing
    /// is missed between two runs. One reader at a time.
    func reports() async -> AsyncStream<ReplicaReport>

    /// Sees to it that a replica becomes what is wanted; returns without waiting for that.
    func bring(_ replica: Replica, to goal: ReplicaGoal) async

    /// Removes what is left of a replica: its process if there still is one, its files, its log.
    func remove(_ task: TaskID) async

    /// Sends a replica's first process a signal, once.
    func send(_ signal: UInt8, to task: TaskID) async

    /// Removes the data of a node's named volume, which no replica that runs has mounted.
    func removeVolume(_ name: String, on node: String) async

    /// The replicas that there are, running or not; what nobody knows any more is an orphan.
    func known() async -> [TaskID]

    /// What a replica has written.
    ///
    /// - Parameters:
    ///   - task: whose lines.
    ///   - follow: whether to go on with new lines until the replica is removed.
    ///   - tail: at most so many old lines; `nil` = all that are kept.
    /// - Returns: the lines, oldest first, in batches.
    func lines(of task: TaskID, follow: Bool, tail: Int?) async -> AsyncStream<[ReplicaLine]>

    /// Ends this program's part; replicas run on.
    func leave() async

    /// Ends all replicas hard and removes all that the runtime ever made, volumes included.
    ///
    /// - Throws: why something is left.
    func removeEverything() async throws
}

/// One line of a replica's output, raw: whoever shows it makes it safe first.
package struct ReplicaLine: Hashable, Sendable {
    package var time: WallTime
    package var isError: Bool
    /// UTF-8 as the replica wrote it, without the line's end; may be anything.
    package var text: String

    package init(time: WallTime, isError: Bool, text: String) {
        self.time = time
        self.isError = isError
        self.text = text
    }
}
