import Sending
import Basics
import ClusterSession
import Stacks
import SwarmModel
import SwarmStore

/// Pulls an image on a node whose engine is unreachable by scheduling a no-op task there.
struct TaskPull {
    let session: any ClusterSession

    /// - Throws: an error if the node cannot pull the image.
    func pull(_ image: String, on node: NodeID) async throws(EngineError) {
        try await start(pinned(image), on: node)
    }

    /// - Throws: an error if the node has no copy of the image, and cannot pull it.
    func start(_ image: String, on node: NodeID) async throws(EngineError) {
        let spec = PullAhead.service(
            named: "skep-pull-\(node.short)",
            image: image,
            placement: Placement(constraints: ["node.id == \(node)"])
        )
        // Remove a service that was left behind by a killed skep process.
        if let old = await session.snapshot().store.service(named: spec.name) {
            _ = try? await session.submit(.removeService(old.id))
        }
        let outcome = try await session.submit(
            .createService(spec),
            options: RequestOptions(sendsRegistryAuth: true)
        )
        guard let service = outcome.createdID.flatMap({ ServiceID($0) }) else {
            throw EngineError(
                status: 502,
                message: "the swarm did not return the ID of the new service"
            )
        }
        let failure = await wait(for: service, on: node)
        // Remove the service in a separate task, so that cancellation does not leave it behind.
        let session = session
        await Task { _ = try? await session.submit(.removeService(service)) }.value
        if let failure { throw EngineError(status: 500, message: failure) }
    }

    /// Adds the registry's digest, so that an old image with the same tag cannot satisfy the task.
    ///
    /// - Source: A node only logs a failed pull, and then uses any local image with that name (moby:
    ///   daemon/cluster/executor/container/controller.go, `Prepare`).
    private func pinned(_ image: String) async throws(EngineError) -> String {
        guard !image.contains("@") else { return image }
        do throws(EngineError) {
            return try await session.resolveImage(image)?.reference ?? image
        } catch {
            let message = """
                cannot verify the pull, because the manager cannot resolve \(image) to a digest \
                (\(error.message)). Specify the image by its digest.
                """
            throw EngineError(status: error.status, message: message)
        }
    }

    /// Waits for the pull and returns an error message if it fails.
    private func wait(for service: ServiceID, on node: NodeID) async -> String? {
        var wasSeen = false
        for await snapshot in await session.snapshots() {
            let exists = snapshot.store.service(service) != nil
            if wasSeen, !exists { return "another client has ended the pull" }
            wasSeen = exists
            let pull = PullProgress(of: service, in: snapshot.store)
            if pull.total > 0, pull.isOver { return pull.failures.first }
            guard let present = snapshot.store.node(node), present.status.state == .ready else {
                return "the node is down"
            }
            // The node was drained before the task was created, so it will never get one.
            if pull.total == 0, !present.acceptsNewTasks {
                return "the node does not accept new tasks"
            }
        }
        return "the pull was canceled"
    }
}
