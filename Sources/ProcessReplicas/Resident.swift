import Basics
import Glibc
import ReplicaFiles
import Replicas
import SwarmModel

/// A replica that is there, and how far it has come.
struct Resident {
    enum Stage: Equatable {
        case ready
        /// A shim has been started for it, and has not told of a process yet.
        case starting
        case running(ReplicaFolder.Start)
        case ended(ReplicaFolder.End)
    }

    let folder: ReplicaFolder
    let home: ReplicaHome
    var stage = Stage.ready
    /// Its shim, if this program has started it: only then is it ours to wait for.
    var shim: pid_t?
    var watch: PipeWatch?
    /// What it is to be told as soon as it runs.
    var stop: StopOrder?
    /// What this run was asked for: an earlier one's environment is on no record.
    var wanted: Replica?
    var health: Task<Void, Never>?
    /// Who waits until it is removed.
    var leaving: [CheckedContinuation<Void, Never>] = []

    struct StopOrder {
        var signal: UInt8
        var grace: Duration
    }

    init(folder: ReplicaFolder, home: ReplicaHome) {
        self.folder = folder
        self.home = home
    }

    /// Whether nothing of it runs or will.
    var isAtRest: Bool {
        switch stage {
        case .ready, .ended: true
        case .starting, .running: false
        }
    }

    /// Watches the pipe that a shim holds open as long as it lives: there is a sign for each
    /// change, and one when the last shim is gone.
    ///
    /// Gives the pipe's other end for a shim that is about to be started; it is to be closed.
    mutating func listen(_ signs: AsyncStream<LifeSign>.Continuation, as task: TaskID)
        throws(ReplicaRefusal) -> Int32
    {
        let pipe = folder.path + "/life"
        let reading = open(pipe, O_RDONLY | O_NONBLOCK | O_CLOEXEC)
        let writing = reading < 0 ? -1 : open(pipe, O_WRONLY | O_NONBLOCK | O_CLOEXEC)
        guard writing >= 0 else {
            let refusal = ReplicaRefusal.last(pipe)
            if reading >= 0 { close(reading) }
            throw refusal
        }
        watch = PipeWatch(reading) { signs.yield(LifeSign(task: task, isLast: $0.isEmpty)) }
        return writing
    }
}

/// That a shim has something new on record, or is gone.
struct LifeSign: Sendable {
    var task: TaskID
    var isLast: Bool
}
