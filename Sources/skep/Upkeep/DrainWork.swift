import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel
import SwarmStore

/// Empties nodes, as docker does or as the console does safely.
struct DrainWork: Sendable {
    enum Outcome: Equatable {
        case drained
        /// It was put back, since some services could not move; why not.
        case restored([String])
        /// Nothing has moved for too long; it stands as it is.
        case stalled(String)
        case failed(String)
    }

    let nodes: NodeWork
    /// Tasks of a service that are moved at once.
    var parallelism: UInt64 = 1
    /// What may suffer.
    var accepted: Set<DrainRisk.Kind> = []
    /// For how long nothing may move before it is given up; `nil` = for ever.
    var patience: Duration?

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

    func refused(_ risks: [DrainRisk]) -> [DrainRisk] {
        risks.filter { !accepted.contains($0.kind) }
    }

    // MARK: - Safely

    /// Moves a node's tasks away one after the other, each replacement first; puts everything back if
    /// some cannot move.
    func drainSafely(_ node: Node) async throws -> Outcome {
        let store = await nodes.session.snapshot().store
        var drain = NodeDrain(node, parallelism: parallelism, in: store)
        let isOver = try await nodes.follow(&drain, patience: patience) { drain in
            guard drain.standing == .held else { return }
            let stuck = drain.services.compactMap(\.obstacle)
            if stuck.allSatisfy({ isAccepted($0) }) {
                drain.drainAnyway()
            } else {
                drain.cancel()
            }
        }
        guard isOver else { return .stalled(drain.words) }
        switch drain.standing {
        case .drained:
            if drain.isLost { nodes.progress.warn("\(drain.name): \(drain.words)") }
            return .drained
        case .restored:
            return .restored(
                drain.services.compactMap { service in
                    service.obstacle.map { "\(service.name): \($0)" }
                }
            )
        default: return .failed(drain.words)
        }
    }

    private func isAccepted(_ obstacle: String) -> Bool {
        accepted.contains(DrainRisk.kind(of: obstacle))
    }

    /// Takes back what a safe drain has left half done.
    func restore(_ node: Node) async throws {
        let store = await nodes.session.snapshot().store
        var drain = NodeDrain(node, parallelism: parallelism, in: store)
        drain.cancel()
        try await nodes.follow(&drain)
    }

    // MARK: - As docker does

    /// Tells the cluster to drain a node: its tasks stop before their replacements run.
    ///
    /// - Returns: whether it is empty, if that is waited for.
    @discardableResult
    func drainPlainly(_ node: Node, waits: Bool) async throws -> Bool {
        try await nodes.update(node.id) { $0.availability = .drain }
        return waits ? try await waitUntilEmpty(node) : true
    }

    /// Waits until nothing runs any more on a node that was told to drain.
    ///
    /// - Returns: whether it is empty; `false` if no task has stopped for too long.
    @discardableResult
    func waitUntilEmpty(_ node: Node) async throws -> Bool {
        var isDraining = false
        var left = 0
        var isStalled = false
        var standstill = Standstill(patience)
        _ = try await nodes.wait { snapshot in
            if standstill.isTooLong(at: "\(left)") {
                isStalled = true
                return true
            }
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
            left = snapshot.runningTasks(on: node.id)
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
        return !isStalled
    }
}
