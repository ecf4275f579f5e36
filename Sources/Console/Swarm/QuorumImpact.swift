import ClusterSession
import SwarmModel

/// The effect on the quorum of a change to a node's role or availability.
struct QuorumImpact: Sendable {
    let before: ManagersSummary
    let after: ManagersSummary
    /// The reason why the engine or skep rejects the change, or `nil` if it is allowed.
    let refusal: LocalizedText?
    let warnings: [LocalizedText]

    /// Returns the impact of demoting or removing a manager (ROL-2, ROL-3).
    static func losing(_ node: Node, from managers: ManagersSummary) -> QuorumImpact {
        let isReachable = node.manager?.reachability == .reachable
        let after = ManagersSummary(
            total: max(0, managers.total - 1),
            reachable: max(0, managers.reachable - (isReachable ? 1 : 0)),
            leader: managers.leader == node.id ? nil : managers.leader
        )
        var refusal: LocalizedText?
        if managers.total <= 1 {
            refusal = "the node is the last manager of the swarm"
        } else if after.reachable < after.quorum {
            refusal =
                "the swarm would lose its quorum: \(after.total) managers need "
                + "\(after.quorum) reachable, but only \(after.reachable) would be"
        }
        var warnings = after.warnings(comparedWith: managers)
        if managers.leader == node.id {
            warnings.append(
                "the node is the leader, so another manager takes over first, which takes a few seconds"
            )
        }
        return QuorumImpact(before: managers, after: after, refusal: refusal, warnings: warnings)
    }

    /// Returns the impact of promoting a worker.
    static func gaining(from managers: ManagersSummary) -> QuorumImpact {
        let after = ManagersSummary(
            total: managers.total + 1,
            reachable: managers.reachable + 1,
            leader: managers.leader
        )
        return QuorumImpact(
            before: managers,
            after: after,
            refusal: nil,
            warnings: after.warnings(comparedWith: managers)
        )
    }

    /// Returns the impact of a manager failure.
    ///
    /// The failed manager still counts as a Raft member. The result is never a rejection.
    static func dying(_ node: Node, of managers: ManagersSummary) -> QuorumImpact {
        let isReachable = node.manager?.reachability == .reachable
        let after = ManagersSummary(
            total: managers.total,
            reachable: max(0, managers.reachable - (isReachable ? 1 : 0)),
            leader: managers.leader == node.id ? nil : managers.leader
        )
        var warnings: [LocalizedText] = []
        if !after.hasQuorum {
            warnings.append(
                "the swarm loses its quorum and cannot apply changes or replace tasks until the quorum is restored"
            )
        } else if managers.leader == node.id {
            warnings.append("the node is the leader, so changes wait until a new leader is elected")
        }
        return QuorumImpact(before: managers, after: after, refusal: nil, warnings: warnings)
    }

    var words: String { "\(before.words) → \(after.words)" }
}

extension ManagersSummary {
    /// A summary such as `3 managers · tolerates 1 failure`.
    var words: String {
        let count = Amount.count(total, "manager")
        guard hasQuorum else { return localized("\(count) · NO QUORUM") }
        let loss =
            tolerance == 0
            ? localized("no failures") : Amount.count(tolerance, "failure", "failures")
        return localized("\(count) · tolerates \(loss)")
    }

    fileprivate func warnings(comparedWith before: ManagersSummary) -> [LocalizedText] {
        var warnings: [LocalizedText] = []
        if total > 0, total.isMultiple(of: 2) {
            warnings.append(
                "\(total) managers tolerate no more failures than \(total - 1)"
            )
        }
        if tolerance == 0, before.tolerance > 0 {
            warnings.append("after this change, the swarm loses its quorum if any manager fails")
        }
        return warnings
    }
}
