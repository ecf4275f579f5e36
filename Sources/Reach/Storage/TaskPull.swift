import Basics
import ClusterSession
import StackDeployment
import SwarmModel
import SwarmStore

/// Has a node pull an image whose engine nobody can reach: a task does it that runs nothing.
struct TaskPull {
    let session: any ClusterSession

    /// - Throws: why the node cannot have the image.
    func pull(_ image: String, on node: NodeID) async throws(EngineError) {
        let spec = PullAhead.service(
            named: "skep-pull-\(node.short)",
            image: image,
            placement: Placement(constraints: ["node.id == \(node)"])
        )
        // One that was killed has left it behind.
        if let old = await session.snapshot().store.service(named: spec.name) {
            _ = try? await session.perform(.removeService(old.id))
        }
        let outcome = try await session.perform(
            .createService(spec),
            options: RequestOptions(sendsRegistryAuth: true)
        )
        guard let service = outcome.createdID.flatMap({ ServiceID($0) }) else {
            throw EngineError(status: 502, message: "the swarm did not name the service it made")
        }
        let failure = await wait(for: service, on: node)
        // Also when nobody waits any more: it must not stay.
        let session = session
        await Task { _ = try? await session.perform(.removeService(service)) }.value
        if let failure { throw EngineError(status: 500, message: failure) }
    }

    /// Waits until the task has its image; says why it has not.
    private func wait(for service: ServiceID, on node: NodeID) async -> String? {
        for await snapshot in await session.snapshots() {
            let pull = PullProgress(of: service, in: snapshot.store)
            if pull.total > 0, pull.isOver { return pull.failures.first }
            guard let present = snapshot.store.node(node), present.status.state == .ready else {
                return "the node is down"
            }
            // It was drained before the task came, which never comes now.
            if pull.total == 0, !present.acceptsNewTasks { return "the node takes no tasks" }
        }
        return "nobody waits for it any more"
    }
}
