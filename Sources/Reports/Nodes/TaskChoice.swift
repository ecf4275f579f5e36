package import Basics
package import ClusterSession
import Localization
import SwarmModel
import SwarmStore

/// Resolves a name to a running task, for commands that operate on its container.
package struct TaskChoice: Sendable {
    package let id: TaskID
    /// The display name, such as `web.2`.
    package let name: String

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
    ) throws(PromptError) {
        try self.init(
            word,
            NameResolver(cluster: ClusterState(snapshot, receivedAt: now), isExact: true)
        )
    }

    package init(_ word: String, _ resolver: NameResolver) throws(PromptError) {
        let cluster = resolver.cluster
        if let service = try? resolver.service(word) {
            let first = cluster.store.tasks(of: service.id).filter { $0.state == .running }
                .min { cluster.slotName(of: $0).string < cluster.slotName(of: $1).string }
            guard let first else { throw PromptError("service \(word) has no running task") }
            id = first.id
            name = cluster.slotName(of: first).string
            return
        }
        let found = try resolver.task(Self.idAlone(word))
        guard found.state == .running else {
            let state = found.state.word
            throw PromptError("task \(word) is not running (state: \(state))")
        }
        id = found.id
        name = cluster.slotName(of: found).string
    }

    /// Extracts the task ID from a container name such as `web.3.j2t4v…`.
    private static func idAlone(_ word: String) -> String {
        let parts = word.split(separator: ".")
        guard parts.count == 3, let id = parts.last, TaskID(String(id)) != nil else { return word }
        return String(id)
    }
}
