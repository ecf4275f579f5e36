import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The last rebalance that this console started.
struct RebalanceFeature: ConsoleFeature {
    fileprivate var tracked: TrackedOperation<Rebalance>?

    var last: OperationRunner<Rebalance>? { tracked?.runner }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started(let cluster): model.reportInterruptedRebalance(in: cluster)
        case .rewound: model.leaveRebalance()
        case .closing: model.rebalances.tracked?.runner.stop(.interrupted)
        case .handled(let message) where message.mayMoveDrains: return model.stepRebalance()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.nextRebalanceStep }
}

extension ConsoleModel {
    mutating func beginRebalance(_ plan: RebalancePlan, origin: SafeText) -> [ConsoleEffect] {
        if rebalances.last?.phase.isOver != false {
            rebalances.tracked = TrackedOperation(Rebalance(plan, owner: owner), origin: origin)
        }
        return openText(.rebalance) + stepRebalance()
    }

    mutating func cancelRebalance() -> [ConsoleEffect] {
        rebalances.tracked?.runner.stop(.canceled)
        defer { refreshText() }
        return stepRebalance()
    }

    /// Runs the next step of the rebalance, if one is ready.
    fileprivate mutating func stepRebalance() -> [ConsoleEffect] {
        guard var tracked = rebalances.tracked, !tracked.runner.isOver,
            let snapshot = changeableSnapshot
        else { return [] }
        let before = tracked.runner.operation
        let effects = step(&tracked, snapshot) { command, _ in Self.title(ofRebalancing: command) }
        rebalances.tracked = tracked
        let next = tracked.runner.operation
        let hasChanged =
            before.phase != next.phase || before.items.map(\.state) != next.items.map(\.state)
        if next.isOver { reportEnd(of: next) }
        if hasChanged || !effects.isEmpty { refreshText() }
        return effects
    }

    private static func title(ofRebalancing command: ClusterCommand) -> LocalizedText {
        switch command {
        case .updateService(_, _, let spec) where spec.marker?.kind == .rebalance:
            "Rebalance: move a task of \(spec.name)"
        case .updateService(_, _, let spec): "Rebalance: restore \(spec.name)"
        default: "Rebalance"
        }
    }

    /// Passes a response to the rebalance, and returns whether the rebalance was waiting for it.
    mutating func noteRebalance(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        let (now, wasOver) = (presentTime, rebalances.last?.isOver)
        guard rebalances.tracked?.receive(result, of: id, now: now) == true else { return false }
        if wasOver == false, let last = rebalances.last, last.isOver {
            reportEnd(of: last.operation)
        }
        return true
    }

    /// Abandons the rebalance after the cluster is rewound to an earlier time.
    fileprivate mutating func leaveRebalance() {
        guard rebalances.last?.phase.isOver == false else { return }
        rebalances.tracked?.runner.operation.leave()
        if let rebalance = rebalances.last { reportEnd(of: rebalance.operation) }
    }

    /// Reports a rebalance that an earlier console started but did not finish.
    fileprivate mutating func reportInterruptedRebalance(in cluster: ClusterState) {
        let left = cluster.serviceOrder.compactMap { cluster.store.service($0) }
            .filter { $0.spec.marker?.kind == .rebalance }
        guard replay == nil, !left.isEmpty else { return }
        let names = Amount.list(left.map(\.name))
        toast("a rebalance of \(names) was interrupted: run rebalance to clean up", .warning)
    }

    private mutating func reportEnd(of rebalance: Rebalance) {
        refreshText()
        switch rebalance.phase {
        case .done where !rebalance.blocked.isEmpty:
            let names = Amount.list(rebalance.blocked.map(\.name).uniqued())
            toast("rebalanced, except for \(names)", .warning)
        case .done:
            toast("rebalanced: \(Amount.count(rebalance.moved, "task")) moved", .success)
        case .canceled: toast("rebalance canceled", .warning)
        case .left: toast(SafeDrain.Failure.otherMoment.text, .failure)
        case .stopped(let reason): toast(LocalizedText(named: reason), .failure)
        case .moving, .canceling: break
        }
    }

    /// The time of the next step.
    ///
    /// A rebalance in progress polls once per second.
    fileprivate var nextRebalanceStep: WallTime? {
        rebalances.last?.phase.isOver == false ? now + .seconds(1) : nil
    }
}
