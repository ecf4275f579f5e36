package import Basics
package import ClusterSession
package import SwarmModel
import SwarmStore

/// What would suffer if a node were drained and then switched off.
package struct DrainRisk: Hashable, Sendable {
    package enum Kind: String, Hashable, Sendable, CaseIterable {
        /// The other nodes have no room.
        case capacity
        /// No other node meets what a service asks for.
        case constraint
        /// A volume stays behind.
        case data
        /// The managers could not decide any more without this one.
        case quorum
        /// A service cannot be moved for a reason of its own: its update is paused, say.
        case service
    }

    package let kind: Kind
    package let words: String

    package init(_ kind: Kind, _ words: String) {
        self.kind = kind
        self.words = words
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
            let volumes = localVolumes(of: service, on: node.id, in: cluster.store)
            guard !volumes.isEmpty else { continue }
            let names = Amount.list(volumes)
            let words = volumes.count == 1 ? "volume \(names) stays" : "volumes \(names) stay"
            let place = node.displayName
            risks.append(DrainRisk(.data, "\(service.name): its \(words) behind on \(place)"))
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
            return !known.contains { $0.kind != .data && $0.words.hasPrefix(name) }
        }.map { DrainRisk(kind(of: $0), $0) }
    }

    /// What the words of Swarm's scheduler, or of a service's own trouble, are about.
    package static func kind(of obstacle: String) -> Kind {
        let isCrowded =
            ["insufficient resources", "max replicas", "host-mode port"].contains {
                obstacle.contains($0)
            }
        if isCrowded { return .capacity }
        return obstacle.contains("constraints") ? .constraint : .service
    }

    /// Named volumes whose data is on the node's own disk.
    ///
    /// An engine lists the volumes of its own node only: of the others, a service's spec tells.
    static func localVolumes(
        of service: Service,
        on node: NodeID,
        in store: Store
    ) -> [String] {
        service.spec.task.container.mounts.filter { mount in
            guard mount.kind == .volume, !mount.source.isEmpty else { return false }
            let known = store.volume(named: mount.source, on: node)
            let driver = known?.driver ?? mount.volumeDriver?.name ?? ""
            let asked = mount.volumeDriver?.options ?? [:]
            let options = known.map { $0.options.isEmpty ? asked : $0.options } ?? asked
            // The local driver mounts what another machine keeps, if it is told to.
            let isRemote = ["nfs", "nfs4", "cifs"].contains(options["type"] ?? "")
            return (driver.isEmpty || driver == "local") && !isRemote
        }.map(\.source).uniqued()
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
