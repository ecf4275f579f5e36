import Basics
import ClusterSession
import Localization
import Operations
import POSIX
import Reports
import SwarmModel

/// Changes nodes and waits for the result, for non-interactive commands.
struct NodeRunner: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine

    /// Looks up a node in the current snapshot.
    ///
    /// - Throws: an error if the name is unknown or ambiguous.
    func node(called name: String) async throws -> Node {
        try NameResolver(changing: await session.snapshot(), progress).node(name)
    }

    /// Applies a change to the node's current spec.
    ///
    /// - Throws: a refusal, or the engine's error.
    func update(_ id: NodeID, _ change: NodeRequest.Kind, accepting accepted: [RiskAcceptance] = [])
        async throws
    {
        let request = NodeRequest(change, of: id)
        let plan = request.plan(in: await session.snapshot(), accepting: accepted)
        for pin in plan.pins where plan.refusals.isEmpty { progress.warnOnce(pin.english) }
        try await session.send(plan, of: request, accepting: accepted, progress)
    }

    /// Polls the cluster until the condition holds.
    ///
    /// - Throws: the condition's error, or `CancellationError`.
    func wait(until condition: (ClusterSnapshot) throws -> Bool) async throws {
        while try !condition(await session.snapshot()) { try await pause() }
    }

    /// Cancels any drain or rebalance of a node.
    func cancelMoves(from node: Node) async throws {
        let cleanup = MarkerCleanup(of: node, in: await session.snapshot().store)
        guard !cleanup.isEmpty else { return }
        try await OperationLoop(session: session, progress: progress).run(cleanup)
    }

    func pause() async throws {
        await StepPause.wait(session.snapshot().pollingInterval, false)
        try Task.checkCancellation()
    }
}
