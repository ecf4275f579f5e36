import Basics
import Glibc
import SwarmModel

extension LocalReplica {
    /// Determines the state of a replica from a previous run, and resumes monitoring if its
    /// supervisor process (shim) is alive.
    mutating func adopt(_ task: TaskID, _ events: AsyncStream<ProcessEvent>.Continuation) {
        if let end = directory.end {
            stage = .ended(end)
            return
        }
        guard directory.isClaimed else { return }
        stage = directory.start.map { .running($0) } ?? .starting
        // If the shim has exited, this is the last write end, so closing it is reported like a
        // shim's exit.
        let isHeard = (try? listen(events, as: task)).map { close($0) } != nil
        // Changes made before listening started are read from the records.
        events.yield(ProcessEvent(task: task, isLast: !isHeard))
    }

    /// Returns the report event for a replica that has started.
    func started(_ start: ReplicaDirectory.Start, _ task: TaskID) -> ReplicaReport.Event {
        var generator = SeededGenerator(seed: task.seed)
        let id = ContainerID(using: &generator)
        return .started(id: "\(id)", pid: start.pid, endpoints: home.endpoints)
    }
}
