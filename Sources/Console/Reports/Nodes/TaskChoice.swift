package import Basics
package import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Resolves a name to a running task, for commands that operate on its container.
package struct TaskChoice: Sendable {
    package let task: TaskID

    /// - Parameters:
    ///   - word: A service (its first running task), a task ID, a slot such as `web.3` or
    ///     `agent@node2`, or a container name.
    ///   - snapshot: The cluster state.
    ///   - now: The current real time.
    /// - Throws: An error if the task does not exist or is not running.
    package init(
        _ word: String,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(CommandRejection) {
        let cluster = ClusterState(snapshot, receivedAt: now)
        if let service = snapshot.store.service(named: word) {
            let first = snapshot.store.tasks(of: service.id).filter { $0.state == .running }
                .min { cluster.slotName(of: $0).string < cluster.slotName(of: $1).string }
            guard let first else { throw CommandRejection("service \(word) has no running task") }
            task = first.id
            return
        }
        let found = try NameResolver(cluster: cluster, isExact: true).task(Self.idAlone(word))
        guard found.state == .running else {
            let state = found.state.rawValue
            throw CommandRejection("task \(word) is not running (state: \(state))")
        }
        task = found.id
    }

    /// Extracts the task ID from a container name such as `web.3.j2t4v…`.
    private static func idAlone(_ word: String) -> String {
        let parts = word.split(separator: ".")
        guard parts.count == 3, let id = parts.last, TaskID(String(id)) != nil else { return word }
        return String(id)
    }
}
