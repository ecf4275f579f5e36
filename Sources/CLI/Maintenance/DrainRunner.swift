import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Drains nodes, either with Docker's drain or with a safe drain.
struct DrainRunner: Sendable {
    let nodes: NodeRunner
    let options: SafeDrain.Options

    // MARK: - Risk checks

    /// Forecasts a safe drain, assuming that the user accepts all of its risks.
    func risks(of node: Node, for requester: Claim.Kind = .drain) async throws -> (
        risks: [Risk], expected: ExpectedResult
    ) {
        let snapshot = await nodes.session.snapshot()
        nodes.progress.show("computing the forecast for \(node.displayName)")
        var forecast = try await nodes.session.rehearse(
            Risk.dryRun(draining: node, parallelism: options.parallelism, besides: options.accepted)
        )
        let inventories = await inventories(of: node, in: snapshot.store)
        let risks =
            Risk.operations(on: node, in: snapshot, for: requester)
            + Risk.all(draining: node, in: snapshot, forecast: forecast, inventories: inventories)
            .filter { !options.accepted.stopsInPlace($0.service ?? "") }
        forecast.obstacles = []
        return (
            risks,
            ExpectedResult(
                forecast,
                before: snapshot.store,
                inventories: inventories,
                nodes.progress
            )
        )
    }

    /// Forecasts Docker's drain.
    func plainRisks(of node: Node) async throws -> (risks: [Risk], expected: ExpectedResult) {
        let snapshot = await nodes.session.snapshot()
        let plan = await plan(draining: node)
        let forecast = try await nodes.session.forecast(ForecastRequest(plan.simulatedWrites))
        let expected = await ExpectedResult(
            forecast,
            before: snapshot.store,
            inventories: inventories(of: node, in: snapshot.store),
            nodes.progress
        )
        let refused = plan.refusals.map(\.risk)
        let risks =
            refused
            + expected.warnings.filter { warning in
                !refused.contains { $0.cause == warning.cause && $0.service == warning.service }
            }
        return (risks, expected)
    }

    private func inventories(of node: Node, in store: Store) async -> NodeInventories {
        await NodeEngines.inventories(
            for: Risk.replicatedServices(on: node, in: store),
            in: nodes.session
        )
    }

    func plan(draining node: Node) async -> ChangePlan {
        let snapshot = await nodes.session.snapshot()
        return await NodeRequest(.availability(.drain), of: node.id).plan(
            in: snapshot,
            accepting: options.accepted,
            inventories: inventories(of: node, in: snapshot.store)
        )
    }

    func refused(_ risks: [Risk], on node: Node) -> [Risk] {
        risks.filter {
            !options.accepted.accepts($0, on: node.displayName)
        }
    }

    // MARK: - Safe drain

    /// Runs a safe drain to completion.
    ///
    /// It is canceled if a service cannot move.
    func drainSafely(_ node: Node) async throws -> SafeDrain {
        let store = await nodes.session.snapshot().store
        return try await OperationLoop(session: nodes.session, progress: nodes.progress).run(
            SafeDrain(node, options, owner: .current(), in: store),
            accepting: options.accepted
        )
    }

    // MARK: - Docker's drain

    /// Sets the node's availability to drain.
    ///
    /// Its tasks stop before their replacements run.
    func drainPlainly(_ node: Node, waits: Bool) async throws {
        let plan = await plan(draining: node)
        for refusal in plan.refusals.dropFirst() { nodes.progress.warn("skep: \(refusal.message)") }
        try plan.checked()
        for pin in plan.pins { nodes.progress.warn(pin.english) }
        await warnOfHarm(of: plan, to: node)
        try await nodes.update(node.id, .availability(.drain), accepting: options.accepted)
        if waits { try await waitUntilEmpty(node) }
    }

    private func warnOfHarm(of plan: ChangePlan, to node: Node) async {
        let snapshot = await nodes.session.snapshot()
        guard snapshot.runningTasks(on: node.id) > 0 else { return }
        let expected = await ExpectedResult(before: snapshot.store, nodes.progress) {
            () throws(EngineError) in
            try await nodes.session.forecast(ForecastRequest(plan.simulatedWrites))
        }
        // The cluster's own response reports a rejection.
        for risk in expected?.warnings ?? [] where risk.cause != .rejected {
            nodes.progress.warn(risk.message)
        }
    }

    /// Waits until a draining node has no running tasks.
    func waitUntilEmpty(_ node: Node) async throws {
        var isDraining = false
        try await nodes.wait { snapshot in
            guard snapshot.lostContact == nil else { return false }
            guard let now = snapshot.store.node(node.id) else {
                throw CLIError("\(node.displayName) no longer exists")
            }
            guard now.spec.availability == .drain else {
                // Until the drain has been observed, the engine's node list may be stale.
                if isDraining {
                    throw CLIError("another client canceled the drain of \(node.displayName)")
                }
                return false
            }
            isDraining = true
            let left = snapshot.runningTasks(on: node.id)
            let jobs = snapshot.store.tasks(on: node.id).count {
                $0.jobIteration != nil && $0.isDesired
            }
            nodes.progress.show(
                "\(node.displayName): \(left) \(left == 1 ? "task" : "tasks") left to stop"
                    + (jobs > 0 ? " (job tasks that run to completion: \(jobs))" : "")
            )
            // Tasks on a down node cannot be stopped.
            return left == 0 || now.status.state == .down
        }
    }
}
