import Basics
import Glibc
import ReplicaFiles
import SwarmModel

extension Resident {
    /// Finds out how far it has come, and goes on listening if its shim lives.
    mutating func adopt(_ task: TaskID, _ signs: AsyncStream<LifeSign>.Continuation) {
        if let end = folder.end {
            stage = .ended(end)
            return
        }
        guard folder.isClaimed else { return }
        stage = folder.start.map { .running($0) } ?? .starting
        // If there is no shim any more this end is the last, and that is told like a shim's end.
        let isHeard = (try? listen(signs, as: task)).map { close($0) } != nil
        // What was told before somebody listened is read from the records.
        signs.yield(LifeSign(task: task, isLast: !isHeard))
    }

    /// That it runs, in the words of a report.
    func started(_ start: ReplicaFolder.Start, _ task: TaskID) -> ReplicaReport.Event {
        var generator = SeededGenerator(seed: task.seed)
        let id = ContainerID(using: &generator)
        return .started(id: "\(id)", pid: start.pid, endpoints: home.endpoints)
    }
}
