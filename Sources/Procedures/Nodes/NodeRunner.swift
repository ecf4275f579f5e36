import Basics
package import ClusterSession
import Localization
import Operations
import Reports
package import SwarmModel
import SwarmStore

/// Changes nodes and waits for the result.
package struct NodeRunner: Sendable {
    package let session: any ClusterSession
    let progress: any FrontEnd

    package init(session: any ClusterSession, progress: any FrontEnd) {
        self.session = session
        self.progress = progress
    }

    /// Looks up a node in the current snapshot.
    ///
    /// - Throws: an error if the name is unknown or ambiguous.
    package func node(called name: String, for verb: String = "") async throws -> Node {
        try NameResolver(changing: await session.snapshot(), progress).node(name, for: verb)
    }

    /// - Throws: an error if `--accept` names an unknown service or node, which is probably a typo.
    func checkNames(in accepted: [RiskAcceptance]) async throws {
        let store = await session.snapshot().store
        let names = store.services.map(\.name) + store.nodes.map(\.displayName)
        for acceptance in accepted where acceptance.name.map(names.contains) == false {
            throw RunError("--accept \(acceptance): no service or node has that name")
        }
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
    package func wait(until condition: (ClusterSnapshot) throws -> Bool) async throws {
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
