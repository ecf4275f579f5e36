import ClusterSession
import NodeAccess
import NodeCalls
import Reports
import Stacks
import SwarmModel
import SwarmStore
import Synchronization

/// Pulls images on nodes and waits for the pulls to finish.
struct PullRunner: Sendable {
    let session: any ClusterSession
    let progress: any FrontEnd

    /// Pulls the images of a deployment that its services do not run yet.
    ///
    /// - Throws: an error if a node fails to pull an image.
    func pull(for request: StackRequest) async throws {
        let store = await session.snapshot().store
        for spec in PullAhead(for: request, in: store).services {
            let image = ImageMessages.short(spec.task.container.image)
            let run = try await pull(
                ImagePullRequest(
                    image: spec.task.container.image,
                    nodes: ImagePullRequest.nodes(for: spec.task.placement, in: store)
                )
            )
            let failures = run.failures.map { failure in
                "\(store.node(failure.node)?.displayName ?? ""): \(failure.reason)"
            }
            guard failures.isEmpty else {
                for failure in failures.dropFirst() { progress.warn("\(image) on \(failure)") }
                throw RunError("deployment canceled: cannot pull \(image) on \(failures[0])")
            }
        }
    }

    /// Pulls one image.
    ///
    /// - Throws: an error if the task is canceled or the cluster is read-only.
    func pull(_ imagePull: ImagePullRequest) async throws -> PullRun {
        // Report one error instead of one for each node.
        try await session.writeGate.check()
        let engines = NodeEngines.ofUser(session)
        let run = Mutex(PullRun(imagePull))
        let image = ImageMessages.short(imagePull.image)
        await engines.ask(.pull(imagePull), progress) { [progress] reply in
            guard case .pull(let node, let step) = reply else { return }
            let (done, total) = run.withLock { run in
                run.note(step, of: node)
                return (run.done, run.total)
            }
            progress.show("pulling \(image): \(done) of \(total) nodes done")
        }
        await engines.close()
        try Task.checkCancellation()
        return run.withLock { run in
            run.end()
            return run
        }
    }
}
