import Basics
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The last rebalance that this console started.
struct RebalanceFeature: ConsoleFeature {
    fileprivate(set) var last: ShownOperation<Rebalance>?

    var isRunning: Bool { last?.isRunning == true }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started(let cluster): model.reportInterruptedRebalance(in: cluster)
        case .received(.run(let id, .rebalance(let step))) where id == model.rebalances.last?.id:
            model.rebalances.last?.runner = step.runner
            model.log(step, of: id, title: title)
        case .received(.run(let id, .ended(let outcome))) where id == model.rebalances.last?.id:
            model.rebalances.last?.end = outcome
        default: break
        }
        return []
    }

    private static func title(of command: ClusterCommand) -> LocalizedText {
        switch command {
        case .updateService(_, _, let spec) where spec.marker?.kind == .rebalance:
            "Rebalance: move a task of \(spec.name)"
        case .updateService(_, _, let spec): "Rebalance: restore \(spec.name)"
        default: "Rebalance"
        }
    }
}

extension ConsoleModel {
    mutating func beginRebalance(_ plan: RebalancePlan, _ confirmation: Confirmation)
        -> [ConsoleEffect]
    {
        guard !rebalances.isRunning else { return openText(.rebalance) }
        let id = record(confirmation, hasSteps: true)
        rebalances.last = ShownOperation(Rebalance(plan), as: id)
        let rebalance = RebalanceTasks(of: plan.only?.description)
        return openText(.rebalance) + [.run(AnyProcedure(rebalance), id)]
    }

    mutating func cancelRebalance() -> [ConsoleEffect] {
        guard let id = rebalances.last?.id else { return [] }
        rebalances.last?.runner.stop(.canceled)
        refreshText()
        return [.input(.choice(.cancel), to: id)]
    }

    /// Reports a rebalance that an earlier console started but did not finish.
    fileprivate mutating func reportInterruptedRebalance(in cluster: ClusterState) {
        let left = cluster.serviceOrder.compactMap { cluster.store.service($0) }
            .filter { $0.spec.marker?.kind == .rebalance }
        guard replay == nil, !left.isEmpty else { return }
        let names = Amount.list(left.map(\.name))
        toast("a rebalance of \(names) was interrupted: run rebalance to clean up", .warning)
    }
}
