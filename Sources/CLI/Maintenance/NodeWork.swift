import Basics
import ClusterSession
import Operations
import POSIX
import Reports
import SwarmModel
import SwarmStore

/// Changes nodes and waits for the result, for non-interactive commands.
struct NodeWork: Sendable {
    let session: any ClusterSession
    let progress: ProgressLine

    /// The maximum number of attempts when an update conflicts with another client's change.
    private static let attempts = 5

    /// Looks up a node in the current snapshot.
    ///
    /// - Throws: an error if the name is unknown or ambiguous.
    func node(called name: String) async throws -> Node {
        try await session.snapshot().node(called: name, at: .now)
    }

    /// - Throws: the refusal if another operation is in the way of a change.
    func admit(
        _ node: Node,
        accepting accepted: [RiskAcceptance],
        in snapshot: ClusterSnapshot,
        _ change: (inout NodeSpec) -> Void
    ) throws(Refusal) {
        _ = try Admission(snapshot, accepting: accepted).admit(node.updating(change))
    }

    /// Applies a change to the node's current spec.
    ///
    /// - Throws: a refusal, or the engine's error.
    func update(
        _ id: NodeID,
        accepting accepted: [RiskAcceptance],
        _ change: (inout NodeSpec) -> Void
    )
        async throws
    {
        for attempt in 1...Self.attempts {
            let snapshot = await session.snapshot()
            guard let node = snapshot.store.node(id) else {
                throw Failure("the node no longer exists")
            }
            try admit(node, accepting: accepted, in: snapshot, change)
            var spec = node.spec
            change(&spec)
            guard spec != node.spec else { return }
            do throws(EngineError) {
                _ = try await session.perform(
                    .updateNode(id, version: node.meta.version, spec: spec)
                )
                return
            } catch {
                let isLate = error.message.contains("out of sequence")
                guard isLate, attempt < Self.attempts else { throw error }
            }
            try await pause()
        }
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
        try await Task.sleep(for: await session.snapshot().pollingInterval)
    }
}
