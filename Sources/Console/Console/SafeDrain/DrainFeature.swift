import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The safe drains that this console has started.
struct DrainFeature: ConsoleFeature {
    fileprivate var tracked: [NodeID: TrackedOperation<SafeDrain>] = [:]

    subscript(node: NodeID) -> OperationRunner<SafeDrain>? { tracked[node]?.runner }

    /// The names of the nodes whose drains are in progress.
    var unfinished: [String] {
        tracked.values.map(\.runner).filter { !$0.isOver }.map(\.name).sorted()
    }

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .started(let cluster): model.reportInterruptedDrains(in: cluster)
        case .rewound: model.leaveDrains()
        case .closing:
            for node in model.drains.tracked.keys {
                model.drains.tracked[node]?.runner.stop(.interrupted)
            }
        case .handled(let message) where message.mayMoveDrains: return model.stepDrains()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.nextDrainStep }
}

extension ConsoleModel {
    // MARK: - User actions

    /// Starts a safe drain, or resumes one that an earlier console left unfinished.
    mutating func beginSafeDrain(_ id: NodeID, _ options: SafeDrain.Options, origin: SafeText)
        -> [ConsoleEffect]
    {
        guard let cluster, let node = cluster.store.node(id) else { return [] }
        if drains[id]?.isOver != false {
            let drain = SafeDrain(node, options, owner: owner, in: cluster.store)
            drains.tracked[id] = TrackedOperation(drain, accepted: options.accepted, origin: origin)
        }
        // Of several nodes that are drained together, the first has the page.
        return (shownDrainPhase?.isOver == false ? [] : openText(.safeDrain(id))) + stepDrains()
    }

    /// Reports safe drains that an earlier console started but did not finish.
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

    /// Modifies the drain on the visible page.
    mutating func changeDrain(_ change: (inout SafeDrain) -> Void) -> [ConsoleEffect] {
        guard case .text(let page) = pages.top.body, case .safeDrain(let id) = page.content,
            var drain = drains.tracked[id]
        else { return [] }
        change(&drain.runner.operation)
        drains.tracked[id] = drain
        defer { refreshText() }
        return stepDrains()
    }

    /// The phase of the drain on the visible page.
    var shownDrainPhase: SafeDrain.Phase? {
        guard case .text(let page) = pages.top.body, case .safeDrain(let id) = page.content else {
            return nil
        }
        return drains[id]?.phase
    }

    // MARK: - Progress

    /// Runs the next step of each drain, if one is ready.
    fileprivate mutating func stepDrains() -> [ConsoleEffect] {
        guard !drains.tracked.isEmpty, let snapshot = changeableSnapshot else { return [] }
        var effects: [ConsoleEffect] = []
        var hasChanged = false
        for id in drains.tracked.keys.sorted() {
            guard var tracked = drains.tracked[id], !tracked.runner.isOver else { continue }
            let before = tracked.runner.operation
            effects += step(&tracked, snapshot, title: Self.title)
            drains.tracked[id] = tracked
            let drain = tracked.runner.operation
            hasChanged = hasChanged || !drain.looks(like: before)
            if drain.isOver { reportEnd(of: drain) }
        }
        if !effects.isEmpty || hasChanged { refreshText() }
        return effects
    }

    private static func title(of command: ClusterCommand, in drain: SafeDrain) -> LocalizedText {
        let step: LocalizedText =
            switch command {
            case .updateNode(_, _, let spec): LocalizedText(named: spec.availability.rawValue)
            case .updateService(_, _, let spec) where spec.marker?.kind == .drain:
                "move \(spec.name)"
            case .updateService(_, _, let spec): "restore \(spec.name)"
            default: ""
            }
        return "Safe drain of \(drain.name): \(step)"
    }

    /// Passes a response to the drain that is waiting for it, and returns whether there was one.
    mutating func noteDrain(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        let now = presentTime
        for node in drains.tracked.keys {
            let wasOver = drains[node]?.isOver
            guard drains.tracked[node]?.receive(result, of: id, now: now) == true else { continue }
            if wasOver == false, let drain = drains[node], drain.isOver {
                reportEnd(of: drain.operation)
            }
            return true
        }
        return false
    }

    /// Abandons the drains in progress after the cluster is rewound to an earlier time.
    ///
    /// The drain may not have started at that time. If it had, starting it again resumes it.
    fileprivate mutating func leaveDrains() {
        for id in drains.tracked.keys.sorted() where drains[id]?.isOver == false {
            drains.tracked[id]?.runner.operation.leave()
            if let drain = drains[id] { reportEnd(of: drain.operation) }
        }
    }

    private mutating func reportEnd(of drain: SafeDrain) {
        refreshText()
        switch drain.phase {
        case .done where drain.isLost:
            toast("node \(drain.name) went down before the drain finished", .warning)
        case .done where !drain.blocked.isEmpty:
            let names = Amount.list(drain.blocked.map(\.name))
            toast("node \(drain.name) is drained; could not safely move \(names)", .warning)
        case .done where !drain.bound.isEmpty:
            toast(
                "node \(drain.name) is drained; down until it returns: \(Amount.list(drain.bound))",
                .warning
            )
        case .done: toast("node \(drain.name) was drained safely", .success)
        case .canceled: toast("safe drain of \(drain.name) canceled", .warning)
        case .failed(let reason):
            toast("safe drain of \(drain.name): \(reason.text)", .failure)
        default: break
        }
    }

    /// The time of the next step.
    ///
    /// A drain in progress polls once per second. One that waits for the user only keeps its lease.
    fileprivate var nextDrainStep: WallTime? {
        let open = drains.tracked.values.map(\.runner).filter { !$0.isOver }
        if open.contains(where: { !$0.needsDecision }) { return now + .seconds(1) }
        return open.isEmpty || owner == nil ? nil : now + Lease.heartbeatInterval
    }
}

extension Claim {
    fileprivate var isInterruptedDrain: Bool { kind == .drain && state == .interrupted }
}

extension ConsoleMessage {
    /// Whether this message can allow a drain to make progress.
    var mayMoveDrains: Bool {
        switch self {
        case .snapshot, .outcome, .time: true
        default: false
        }
    }
}

extension SafeDrain {
    /// Returns whether the drain's page would look the same as before.
    fileprivate func looks(like before: SafeDrain) -> Bool {
        phase == before.phase && jobs == before.jobs && moved == before.moved
            && healthy == before.healthy
            && moves.elementsEqual(before.moves) {
                $0.state == $1.state && $0.waitsForUpdate == $1.waitsForUpdate
                    && $0.replacedOtherTasks == $1.replacedOtherTasks
            }
    }
}
