import Basics
import Cells
import ClusterSession
package import Localization
package import Operations
import SwarmModel
package import SwarmStore

/// Renders the managers' states, and the ways to recover in order of risk.
package struct RecoveryText {
    private let plan: RecoveryPlan
    private let store: Store

    /// - Parameters:
    ///   - plan: The managers' states.
    ///   - store: The cluster, which is used only if the swarm has a quorum.
    package init(_ plan: RecoveryPlan, store: Store) { (self.plan, self.store) = (plan, store) }

    private func names(_ managers: [RecoveryPlan.Member]) -> String {
        managers.map(\.name).joined(separator: ", ")
    }

    /// Returns why forcing a new cluster on a manager is refused, or `nil` if it is allowed.
    package func rejection(ofForcing manager: RecoveryPlan.Member?) -> LocalizedText? {
        switch plan.rejection(ofForcing: manager) {
        case .quorumExists:
            "The group of \(names(plan.managers(.hasLeader))) has a quorum, so forcing a new cluster would split the swarm."
        case .quorumPossible:
            "\(names(plan.managers(.running))) are running and may have a quorum. Run skep recover on one of them."
        case .notSurvivor: "A new cluster needs a manager that is running and unlocked."
        case .autolock: "The swarm uses autolock, so Docker cannot force a new cluster."
        case nil: nil
        }
    }

    /// The next steps, with the safest first.
    package var steps: [LocalizedText] {
        var steps: [LocalizedText] = []
        let (missing, locked) = (plan.managers(.unreachable), plan.managers(.locked))
        if !missing.isEmpty {
            steps.append("Start Docker on \(names(missing)). This loses nothing.")
        }
        if !locked.isEmpty {
            steps.append("Run docker swarm unlock on \(names(locked)). This loses nothing.")
        }
        if plan.isHealthy { return steps + Self.rebuilding(store) }
        if plan.managers(.hasLeader, .noLeader, .running).count > 1 {
            let running = names(plan.managers(.hasLeader, .noLeader, .running))
            steps.append(
                "Check that \(running) can reach each other on their manager port (TCP 2377 by default)."
            )
        }
        // Docker cannot force a new cluster on a manager that failed to start (moby: swarm.go, `Init`).
        let candidate = plan.managers(.noLeader).first
        if let rejection = rejection(ofForcing: candidate) { return steps + [rejection] }
        guard let candidate else { return steps }
        let name = choiceOfSurvivor == nil ? QuotedCommand.quoted(candidate.name) : "NODE"
        let command = "skep recover --force-new-cluster \(name)"
        let risk =
            choiceOfSurvivor
            ?? "It may lack the latest changes, so first check on the other machines that no manager runs there."
        return steps + ["Only if the other managers are permanently lost, run \(command). \(risk)"]
    }

    /// How to choose among several managers, or `nil` if only one runs.
    ///
    /// A manager without a leader logs its last entry in each election (etcd/raft: `campaign`).
    package var choiceOfSurvivor: LocalizedText? {
        guard plan.survivors.count > 1 else { return nil }
        let command = "journalctl -u docker | grep 'sent Msg.*Vote' | tail -1"
        return
            "skep cannot tell which of \(names(plan.survivors)) has the latest changes. Run \(command) on each, and choose the highest logterm, then the highest index."
    }

    /// The steps from a working swarm back to three reachable managers.
    package static func rebuilding(_ store: Store) -> [LocalizedText] {
        func names(_ nodes: some Sequence<Node>) -> String {
            nodes.map { QuotedCommand.quoted(store.argument(for: $0.id)) }.joined(separator: " ")
        }
        let nodes = store.nodes.sorted { $0.displayName < $1.displayName }
        let count = nodes.count { $0.manager?.reachability == .reachable }
        var steps: [LocalizedText] = nodes.filter {
            $0.status.state != .ready
                && ($0.spec.role == .manager || $0.manager == nil && count < 3)
        }.map { node in
            Fix("If \(node.displayName) is permanently lost, remove it", .removing(node, in: store))
                .text
        }
        guard count < 3 else { return steps }
        let workers = nodes.filter { $0.spec.role == .worker && $0.status.state == .ready }.prefix(
            3 - count
        )
        // Two managers tolerate no more failures than one.
        if count + workers.count == 3 {
            steps.append("Return to three managers: skep promote \(names(workers))")
        } else {
            steps.append(
                "Add nodes until you have three managers. To get the join command, run docker swarm join-token manager."
            )
        }
        return steps
    }

    package func page(width: Int) -> [PageLine] { lines(width: width).map { PageLine($0) } }

    package func lines(width: Int) -> [Line] {
        var text = Description()
        if plan.managers.isEmpty {
            text.respond(
                "This engine does not know the managers",
                .bad,
                help: "Unlock it, or connect to another manager."
            )
            return text.lines(width: width)
        }
        if plan.isHealthy {
            text.respond("The swarm has a quorum", .ok)
        } else if plan.managers(.hasLeader).isEmpty {
            text.respond(
                "No manager that skep can reach has a leader. A quorum needs \(plan.quorum) of \(plan.managers.count) managers.",
                .bad
            )
        } else {
            text.respond("Some managers are cut off from the quorum", .warn)
        }
        text.section("Managers")
        for manager in plan.managers {
            let (message, role) = Self.status(of: manager)
            text.field(LocalizedText(named: manager.name), message, role)
        }
        let steps = steps
        if !steps.isEmpty { text.section("Next steps, safest first") }
        for (index, step) in steps.enumerated() {
            text.line([Span("  \(index + 1). ".safe, .dim), Span(step, .text)])
        }
        return text.lines(width: width)
    }

    /// Describes a manager's state in one line.
    package static func summary(of manager: RecoveryPlan.Member) -> LocalizedText {
        status(of: manager).0
    }

    private static func status(of manager: RecoveryPlan.Member) -> (LocalizedText, StyleRole) {
        switch manager.state {
        case .hasLeader: ("running, with a leader", .ok)
        case .noLeader: ("running, without a leader", .warn)
        case .locked: ("locked", .warn)
        case .failed: ("cannot start its manager: \(manager.detail)", .bad)
        case .notManager: ("no longer a manager of this swarm", .bad)
        case .running: ("running, but skep cannot reach its engine: \(manager.detail)", .warn)
        case .unreachable: ("unreachable: \(manager.detail)", .bad)
        }
    }
}
