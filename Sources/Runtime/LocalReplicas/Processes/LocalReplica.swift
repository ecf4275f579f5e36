import Basics
import Glibc
import Replicas
import SwarmModel

/// A replica that exists on this host, and its lifecycle state.
struct LocalReplica {
    enum Stage: Equatable {
        case ready
        /// The supervisor process (shim) was started but has not reported the replica's process
        /// yet.
        case starting
        case running(ReplicaDirectory.Start)
        case ended(ReplicaDirectory.End)
    }

    let directory: ReplicaDirectory
    let home: ReplicaAssignment
    var stage = Stage.ready
    /// The PID of the replica's supervisor process (shim), or `nil` if a previous run of skep
    /// started it.
    ///
    /// skep can wait only for its own children.
    var shim: pid_t?
    var watch: PipeWatch?
    /// A stop request to send as soon as the replica is running.
    var stop: PendingStop?
    /// The replica's definition, or `nil` until this run of skep requests the replica.
    ///
    /// A previous run's environment is not recorded.
    var desired: Replica?
    var health: Task<Void, Never>?
    /// The callers waiting for the replica to be removed.
    var leaving: [CheckedContinuation<Void, Never>] = []

    struct PendingStop {
        var signal: UInt8
        var grace: Duration
    }

    /// Whether the replica is neither running nor starting.
    var isAtRest: Bool {
        switch stage {
        case .ready, .ended: true
        case .starting, .running: false
        }
    }

    /// Watches the pipe that the replica's supervisor process (shim) holds open while it is alive.
    ///
    /// Yields a notification for each change, and another when the last shim exits.
    ///
    /// Returns the pipe's write end for a shim that is about to start. The caller must close it.
    mutating func listen(_ events: AsyncStream<ProcessEvent>.Continuation, as task: TaskID)
        throws(ReplicaError) -> Int32
    {
        let pipe = directory.path + "/life"
        let reading = open(pipe, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        let writing = reading < 0 ? -1 : open(pipe, O_WRONLY | O_NONBLOCK | O_CLOEXEC)
        guard writing >= 0 else {
            let rejection = ReplicaError.last(pipe)
            if reading >= 0 { close(reading) }
            throw rejection
        }
        watch = PipeWatch(reading) { events.yield(ProcessEvent(task: task, isLast: $0.isEmpty)) }
        return writing
    }
}

/// A notification that a replica's supervisor process (shim) has recorded a change or exited.
struct ProcessEvent: Sendable {
    var task: TaskID
    var isLast: Bool
}
