package import Basics
package import ClusterSession
package import Operations
package import SwarmModel
import SwarmStore

/// What would suffer if a node were drained and then switched off.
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

    /// The options that accept exactly these risks.
    package static func acceptFlags(for risks: [DrainRisk], node: String) -> String {
        risks.map { RiskAcceptance($0.kind, name: $0.service ?? node).description }.uniqued()
            .map { "--accept " + QuotedCommand.quoted($0) }.joined(separator: " ")
    }

    /// Reads them off a cluster as it is; what only a look ahead finds is not among them.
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
            risks.append(DrainRisk(.data, "\(service.name): its \(words) behind on \(place)"))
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
                        "\(node.displayName) is a manager, and without it the quorum is lost: "
                            + "\(without.reachable) of \(managers.total) would be left, "
                            + "\(managers.quorum) are needed"
                    )
                )
            }
        }
        return risks
    }

    /// What a look ahead at a safe drain adds to the risks that are known.
    package static func found(by forecast: Forecast, beside known: [DrainRisk]) -> [DrainRisk] {
        let words =
            forecast.refusals.uniqued().map { "the cluster refuses: \($0)" } + forecast.obstacles
        return words.filter { words in
            let name = words.prefix { $0 != ":" } + ":"
            return !known.contains {
                ![.data, .downtime].contains($0.kind) && $0.words.hasPrefix(name)
            }
        }.map { DrainRisk(RiskKind(message: $0), $0) }
    }
}

/// What becomes of the managers' quorum when a node's role changes.
package struct RoleChange: Hashable, Sendable {
    /// `3 managers · survives 1 loss → 2 managers · survives no loss`.
    package let words: String
    /// Why it must not be done; `nil` if it may.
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
    /// Tasks on a node whose containers are there, or may be.
    package func runningTasks(on node: NodeID) -> Int {
        ClusterState(self, receivedAt: epoch).runningTasks(on: node)
    }

    /// A node by id, name, or an unambiguous beginning of either.
    ///
    /// - Throws: that there is none, or several.
    package func node(called word: String, at now: WallTime) throws(CommandRefusal) -> Node {
        try NameResolver(cluster: ClusterState(self, receivedAt: now)).node(word)
    }
}

extension CommandRefusal: CustomStringConvertible {
    package var description: String { words }
}
