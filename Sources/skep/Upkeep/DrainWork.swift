import Basics
import ClusterSession
import Console
import ConsoleLoop
import Operations
import SwarmModel
import SwarmStore

/// Empties nodes, as docker does or as the console does safely.
struct DrainWork: Sendable {
    let nodes: NodeWork
    /// Tasks of a service that are moved at once.
    var parallelism: UInt64 = 1
    /// What may suffer.
    var accepted: [RiskAcceptance] = []

    // MARK: - Beforehand

    /// What would suffer, also by a look ahead.
    func risks(of node: Node) async throws -> (risks: [DrainRisk], forecast: Forecast?) {
        let snapshot = await nodes.session.snapshot()
        let known = DrainRisk.all(of: node, in: snapshot, at: .current)
        guard let script = DryRun.safeDrain(node.id, parallelism: parallelism).script else {
            return (known, nil)
        }
        nodes.progress.show("looking ahead: \(node.displayName)")
        let forecast = try await nodes.session.rehearse(script)
        return (known + DrainRisk.found(by: forecast, beside: known), forecast)
    }

    func refused(_ risks: [DrainRisk], on node: Node) -> [DrainRisk] {
        risks.filter { !accepted.accepts($0.kind, service: $0.service, node: node.displayName) }
    }

    // MARK: - Safely

    /// Runs a safe drain to its end.
    ///
    /// It is canceled if a service cannot move.
    func drainSafely(_ node: Node) async throws -> SafeDrain {
        let store = await nodes.session.snapshot().store
        var drain = SafeDrain(node, parallelism: parallelism, in: store)
        try await nodes.follow(&drain, named: drain.name) { drain in
            drain.resolveObstacles(accepting: accepted)
            return drain.summary
        }
        return drain
    }

    // MARK: - As docker does

    /// Tells the cluster to drain a node: its tasks stop before their replacements run.
    func drainPlainly(_ node: Node, waits: Bool) async throws {
        try await nodes.update(node.id) { $0.availability = .drain }
        if waits { try await waitUntilEmpty(node) }
    }

    /// Waits until nothing runs any more on a node that was told to drain.
    func waitUntilEmpty(_ node: Node) async throws {
        var isDraining = false
        try await nodes.wait { snapshot in
            guard snapshot.lostContact == nil else { return false }
            guard let now = snapshot.store.node(node.id) else {
                throw Failure("\(node.displayName) is gone")
            }
            guard now.spec.availability == .drain else {
                // Before that, an engine's lists are late.
                if isDraining {
                    throw Failure("somebody lets \(node.displayName) take tasks again")
                }
                return false
            }
            isDraining = true
            let left = snapshot.runningTasks(on: node.id)
            let jobs = snapshot.store.tasks(on: node.id).count {
                $0.jobIteration != nil && $0.isWanted
            }
            nodes.progress.show(
                "\(node.displayName): \(left) \(left == 1 ? "task" : "tasks") left to stop"
                    + (jobs > 0 ? ", \(jobs) of jobs, which run to their end" : "")
            )
            // Nobody can stop what a lost node runs.
            return left == 0 || now.status.state == .down
        }
    }
}
