package import Basics
package import SwarmModel

/// Runs real replicas, either as local processes or as containers on an engine.
///
/// The interface is declarative, because the caller may be killed at any time and then requests the
/// same state again. Replicas outlive the program that requested them.
package protocol ReplicaRuntime: Sendable {
    /// Streams all replica events, in order for each replica.
    ///
    /// The stream starts with the status of the replicas left by a previous run, including their
    /// exits, so no event is missed between runs. Supports one reader at a time.
    func reports() async -> AsyncStream<ReplicaReport>

    /// Starts moving a replica to its desired state and returns without waiting.
    func bring(_ replica: Replica, to goal: ReplicaGoal) async

    /// Removes a replica's process, files and log.
    func remove(_ task: TaskID) async

    /// Sends a signal to a replica's main process, once.
    func send(_ signal: UInt8, to task: TaskID) async

    /// Removes the data of a node's named volume.
    ///
    /// No running replica may have it mounted.
    func removeVolume(_ name: String, on node: String) async

    /// Returns the names of the volumes that ``removeEverything()`` would delete.
    func volumeNames() async throws -> [String]

    /// Returns all existing replicas, running or not.
    ///
    /// A replica that the cluster no longer knows is an orphan.
    func known() async -> [TaskID]

    /// Streams a replica's output.
    ///
    /// - Parameters:
    ///   - task: the replica's task.
    ///   - follow: whether to keep streaming new lines until the replica is removed.
    ///   - tail: the maximum number of existing lines, or `nil` for all retained lines.
    /// - Returns: the lines, oldest first, in batches.
    func lines(of task: TaskID, follow: Bool, tail: Int?) async -> AsyncStream<[ReplicaLine]>

    /// Detaches from the replicas and leaves them running.
    func leave() async

    /// Kills all replicas and removes everything that the runtime created, including volumes.
    ///
    /// - Throws: an error if something could not be removed.
    func removeEverything() async throws
}

/// One raw line of a replica's output.
///
/// Sanitize the text before displaying it.
package struct ReplicaLine: Hashable, Sendable {
    package var time: WallTime
    package var isError: Bool
    /// The UTF-8 text that the replica wrote, without the line ending.
    ///
    /// It can contain any character.
    package var text: String

    package init(time: WallTime, isError: Bool, text: String) {
        self.time = time
        self.isError = isError
        self.text = text
    }
}
