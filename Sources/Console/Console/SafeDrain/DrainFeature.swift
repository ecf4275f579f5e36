import Basics
import ClusterSession
import Localization
import Operations
import Procedures
import Reports
import SwarmModel
import SwarmStore

/// The drains that this console has started.
struct DrainFeature: ConsoleFeature {
    fileprivate var runs: [NodeID: ShownOperation<SafeDrain>] = [:]

    subscript(node: NodeID) -> ShownOperation<SafeDrain>? { runs[node] }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started(let cluster): model.reportInterruptedDrains(in: cluster)
        case .received(.run(let id, let event)):
            guard let node = model.drains.runs.first(where: { $0.value.id == id })?.key else {
                break
            }
            if case .drain(let step) = event {
                model.drains.runs[node]?.runner = step.runner
                model.log(step, of: id) { title(of: $0, draining: step.runner.name) }
            }
            if case .ended(let outcome) = event { model.drains.runs[node]?.end = outcome }
        default: break
        }
        return []
    }

    private static func title(of command: ClusterCommand, draining node: String) -> LocalizedText {
        let step: LocalizedText =
            switch command {
            case .updateNode(_, _, let spec): LocalizedText(named: spec.availability.rawValue)
            case .updateService(_, _, let spec) where spec.marker?.kind == .drain:
                "move \(spec.name)"
            case .updateService(_, _, let spec): "restore \(spec.name)"
            default: ""
            }
        return "Drain of \(node): \(step)"
    }
}

extension ConsoleModel {
    /// Starts a drain, or resumes one that another skep left unfinished.
    mutating func beginDrain(
        _ id: NodeID,
        _ options: SafeDrain.Options,
        _ confirmation: Confirmation
    ) -> [ConsoleEffect] {
        guard let store = cluster?.store, let node = store.node(id) else { return [] }
        var effects: [ConsoleEffect] = []
        // Of several nodes that are drained together, the first has the page.
        let keepsPage = shownDrain?.isRunning == true
        if drains[id]?.isRunning != true {
            let operation = record(confirmation, hasSteps: true)
            drains.runs[id] = ShownOperation(SafeDrain(node, options, in: store), as: operation)
            let drain = DrainNode(store.argument(for: id), confirmed: options)
            effects = [.run(AnyProcedure(drain, accepting: options.accepted), operation)]
        }
        return (keepsPage ? [] : openText(.safeDrain(id))) + effects
    }

    /// Reports the drains that an earlier console started but did not finish.
    fileprivate mutating func reportInterruptedDrains(in cluster: ClusterState) {
        guard replay == nil else { return }
        let left = cluster.nodeOrder.compactMap { cluster.store.node($0) }
            .filter {
                Claim(of: $0, in: cluster.store, now: cluster.snapshot.now)?.isInterruptedDrain
                    == true
            }
        guard let first = left.first else { return }
        let names = Amount.list(left.map(\.displayName))
        let options = first.marker?.run?.stopsRest == true ? [] : ["--safe"]
        let arguments = CommandArguments.line(of: options + [cluster.store.argument(for: first.id)])
        toast(
            "a safe drain of \(names) was interrupted: run :drain \(arguments) to resume",
            .warning
        )
    }

    /// Passes a choice to the drain on the visible page.
    mutating func steerDrain(_ choice: OperationChoice) -> [ConsoleEffect] {
        guard let drain = shownDrain else { return [] }
        // The page responds before the drain's next step.
        drains.runs[drain.runner.node]?.runner.apply(choice)
        refreshText()
        return [.input(.choice(choice), to: drain.id)]
    }

    /// The drain on the visible page.
    var shownDrain: ShownOperation<SafeDrain>? {
        guard case .text(let page) = pages.top.body, case .safeDrain(let id) = page.content else {
            return nil
        }
        return drains[id]
    }
}

extension Claim {
    fileprivate var isInterruptedDrain: Bool { kind == .drain && state == .interrupted }
}
