package import Basics
package import ClusterSession
package import Operations
package import SwarmModel
import SwarmStore

/// A risk of draining a node and then shutting it down.
package struct DrainRisk: Hashable, Sendable {
    package let kind: RiskKind
    package let words: String

    package init(_ kind: RiskKind, _ words: String) {
        self.kind = kind
        self.words = words
    }

    /// The service that the message starts with.
    ///
    /// A service name contains no colon or space.
    package var service: String? {
        words.prefixMatch(of: #/([^\s:]+): /#).map { String($0.1) }
    }

    /// Returns the `--accept` options that allow a drain despite exactly these risks.
    package static func acceptFlags(for risks: [DrainRisk], node: String) -> String {
        risks.map { RiskAcceptance($0.kind, name: $0.service ?? node).description }.uniqued()
            .map { "--accept " + QuotedCommand.quoted($0) }.joined(separator: " ")
    }

    /// Returns the risks that are evident from the current state.
    ///
    /// Risks that require a forecast are not included.
    package static func all(
        of node: Node,
        in snapshot: ClusterSnapshot,
        at now: WallTime
    ) -> [DrainRisk] {
        let cluster = ClusterState(snapshot, receivedAt: now)
        let estimate = DrainEstimate(node, in: cluster, leaving: [node.id])
        var risks: [DrainRisk] = estimate.stuck.map { share in
            DrainRisk(
                share.limit == .constraints && estimate.otherNodes > 0 ? .constraint : .capacity,
                DrainEstimate.stuckWords(share, others: estimate.otherNodes).english
            )
        }
        for service in (estimate.moving + estimate.stuck).map(\.service).uniqued() {
            let volumes = DataUse(of: service, on: node.id, in: cluster.store).localVolumes
            guard !volumes.isEmpty else { continue }
            let names = Amount.list(volumes)
            let words = volumes.count == 1 ? "volume \(names) stays" : "volumes \(names) stay"
            let place = node.displayName
            risks.append(DrainRisk(.data, "\(service.name): \(words) behind on \(place)"))
        }
        risks += estimate.stopFirst.map {
            DrainRisk(.downtime, DrainEstimate.downtimeWords($0.service, $0.data).english)
        }
        if node.manager != nil {
            let managers = snapshot.managers
            let without = QuorumImpact.dying(node, of: managers).after
            if managers.hasQuorum, !without.hasQuorum {
                risks.append(
                    DrainRisk(
                        .quorum,
                        "the swarm loses its quorum without manager \(node.displayName): "
                            + "\(without.reachable) of \(managers.total) managers would remain, "
                            + "\(managers.quorum) required"
                    )
                )
            }
        }
        return risks
    }

    /// Returns the additional risks that the forecast of a safe drain reveals.
    package static func found(by forecast: Forecast, beside known: [DrainRisk]) -> [DrainRisk] {
        let words =
            forecast.refusals.uniqued().map { "rejected by the cluster: \($0)" }
            + forecast.obstacles
        return words.filter { words in
            let name = words.prefix { $0 != ":" } + ":"
            return !known.contains {
                ![.data, .downtime].contains($0.kind) && $0.words.hasPrefix(name)
            }
        }.map { DrainRisk(RiskKind(message: $0), $0) }
    }
}

/// The effect of a node's role change on the quorum.
package struct RoleChange: Hashable, Sendable {
    /// A summary such as `3 managers · tolerates 1 failure → 2 managers · tolerates no failures`.
    package let words: String
    /// The reason why the change is rejected, or `nil` if it is allowed.
    package let refusal: String?
    package let warnings: [String]

    package init(of node: Node, to role: NodeRole, in snapshot: ClusterSnapshot) {
        let managers = snapshot.managers
        let impact =
            role == .manager
            ? QuorumImpact.gaining(from: managers) : QuorumImpact.losing(node, from: managers)
        words = impact.words
        refusal = impact.refusal?.english
        warnings = impact.warnings.map(\.english)
    }
}

extension ClusterSnapshot {
    /// Returns the number of tasks on a node whose containers may still be running.
    package func runningTasks(on node: NodeID) -> Int {
        ClusterState(self, receivedAt: epoch).runningTasks(on: node)
    }

    /// Finds a node by ID, name or a unique prefix of either.
    ///
    /// - Throws: An error if no node or more than one node matches.
    package func node(called word: String, at now: WallTime) throws(CommandRefusal) -> Node {
        try NameResolver(cluster: ClusterState(self, receivedAt: now)).node(word)
    }
}

extension CommandRefusal: CustomStringConvertible {
    package var description: String { words }
}
