package import Basics
package import ClusterSession
import SwarmModel
import SwarmStore

/// The running task that a word means, for what is done in its container.
package struct TaskChoice: Sendable {
    package let task: TaskID

    /// - Parameters:
    ///   - word: a service, whose first running task is meant; or a task by its id, as `web.3` or
    ///     `agent@node2`, or as docker calls its container.
    ///   - snapshot: the cluster.
    ///   - now: the wall time.
    /// - Throws: that there is no such thing, or that it does not run.
    package init(
        _ word: String,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) throws(CommandRefusal) {
        let cluster = ClusterState(snapshot, receivedAt: now)
        if let service = snapshot.store.service(named: word) {
            let first = snapshot.store.tasks(of: service.id).filter { $0.state == .running }
                .min { cluster.placeName(of: $0).string < cluster.placeName(of: $1).string }
            guard let first else { throw CommandRefusal("service \(word) has no running task") }
            task = first.id
            return
        }
        let found = try NameResolver(cluster: cluster).task(Self.idAlone(word))
        guard found.state == .running else {
            let state = found.state.rawValue
            throw CommandRefusal("task \(word) does not run: it is \(state)")
        }
        task = found.id
    }

    /// The id in `web.3.j2t4v…`, as docker calls containers.
    private static func idAlone(_ word: String) -> String {
        let parts = word.split(separator: ".")
        guard parts.count == 3, let id = parts.last, TaskID(String(id)) != nil else { return word }
        return String(id)
    }
}
