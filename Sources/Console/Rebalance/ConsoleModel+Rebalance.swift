import Basics
import ClusterSession
import SwarmModel
import SwarmStore

extension ConsoleModel {
    /// Begins to move tasks as a plan says.
    mutating func beginRebalance(_ plan: RebalancePlan, origin: SafeText) -> [ConsoleEffect] {
        if rebalance?.phase.isOver != false {
            rebalance = Rebalance(plan)
            rebalanceOrigin = origin
        }
        return openText(.rebalance) + stepRebalance()
    }

    mutating func cancelRebalance() -> [ConsoleEffect] {
        rebalance?.cancel()
        defer { refreshText() }
        return stepRebalance()
    }

    /// Lets it take its next step, if it has one now; whatever is looked at holds it up as little as a
    /// safe drain.
    mutating func stepRebalance() -> [ConsoleEffect] {
        guard var next = rebalance, !next.phase.isOver, let cluster = past?.present ?? cluster,
            situation(in: cluster).standstill == nil
        else { return [] }
        let commands = next.step(cluster.store, now: cluster.now(at: now))
        let isNews = rebalance.map { !next.looks(like: $0) } ?? true
        rebalance = next
        let effects = commands.map { start($0, of: next, in: cluster) }
        if next.phase.isOver { tellEnd(of: next) }
        if isNews || !effects.isEmpty { refreshText() }
        return effects
    }

    private mutating func start(
        _ command: ClusterCommand,
        of rebalance: Rebalance,
        in cluster: ClusterState
    ) -> ConsoleEffect {
        guard case .updateService(let id, _, let spec) = command else {
            return start(command, title: "", docker: "", subject: nil, origin: rebalanceOrigin)
        }
        let move = rebalance.current?.move
        let isBegun = RebalanceMark.marks(spec)
        let effect = start(
            command,
            title: isBegun
                ? localized("Rebalance: move a task of \(spec.name)")
                : localized("Rebalance: restore \(spec.name)"),
            docker: Self.docker(for: spec, move?.service == id ? move : nil),
            subject: .service(id),
            origin: rebalanceOrigin
        )
        if case .perform(_, let operation) = effect { rebalanceOperation = operation }
        return effect
    }

    /// The docker command that does the same.
    private static func docker(for spec: ServiceSpec, _ move: RebalancePlan.Move?) -> String {
        guard let move, move.way == .departure else {
            return "docker service scale \(spec.name)=\(spec.mode.replicas ?? 1)"
        }
        let constraint = "'node.id != \(move.from)' \(spec.name)"
        return RebalanceMark.marks(spec)
            ? "docker service update --update-order start-first --constraint-add \(constraint)"
            : "docker service update --constraint-rm \(constraint)"
    }

    /// Gives it the answer that it waits for; says whether it did.
    mutating func noteRebalance(
        _ id: OperationID,
        _ result: Result<CommandOutcome, EngineError>
    ) -> Bool {
        guard rebalanceOperation == id else { return false }
        rebalanceOperation = nil
        let now = (past?.present ?? cluster)?.now(at: self.now) ?? .zero
        rebalance?.receive(result, now: now)
        return true
    }

    /// Gives it up on a time line that is no more.
    mutating func leaveRebalance() {
        guard rebalance?.phase.isOver == false else { return }
        rebalance?.leave()
        if let rebalance { tellEnd(of: rebalance) }
    }

    /// Tells of one that an earlier console has begun, and did not end.
    mutating func tellLeftRebalance(in cluster: ClusterState) {
        let left = cluster.serviceOrder.compactMap { cluster.store.service($0) }
            .filter { RebalanceMark.marks($0.spec) }
        guard replay == nil, !left.isEmpty else { return }
        let names = Amount.list(left.map(\.name))
        toast("a rebalance of \(names) was left half done: rebalance puts it back", .warning)
    }

    private mutating func tellEnd(of rebalance: Rebalance) {
        refreshText()
        switch rebalance.phase {
        case .done where !rebalance.staying.isEmpty:
            let names = Amount.list(rebalance.staying.map(\.name).uniqued())
            toast("rebalanced, but for \(names)", .warning)
        case .done:
            toast("rebalanced: \(Amount.count(rebalance.moved, "task")) moved", .success)
        case .canceled: toast("rebalance given up", .warning)
        case .left: toast(SafeDrain.Failure.otherMoment.words, .failure)
        case .moving, .canceling: break
        }
    }

    /// While it waits for something, it looks again each second.
    var nextRebalanceStep: WallTime? {
        rebalance?.phase.isOver == false ? now + .seconds(1) : nil
    }
}
