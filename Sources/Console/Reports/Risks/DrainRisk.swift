package import Basics
package import ClusterSession
package import Localization
package import Operations
import Scheduling
package import SwarmModel
package import SwarmStore

/// A risk of draining a node and then shutting it down.
package struct DrainRisk: Hashable, Sendable {
    package let kind: RiskKind
    package let text: String
    /// How to avoid the risk, if a command can.
    package private(set) var fix: String?

    package init(_ kind: RiskKind, _ message: String) {
        self.kind = kind
        self.text = message
    }

    /// The service that the message starts with.
    ///
    /// A service name contains no colon or space.
    package var service: String? {
        text.prefixMatch(of: #/([^\s:]+): /#).map { String($0.1) }
    }

    /// Returns the `--accept` options that allow a drain despite exactly these risks.
    package static func acceptFlags(for risks: [DrainRisk], node: String) -> String {
        risks.map { RiskAcceptance($0.kind, name: $0.service ?? node).description }.uniqued()
            .map { "--accept " + QuotedCommand.quoted($0) }.joined(separator: " ")
    }

    /// Returns the dry run of a safe drain that continues past its obstacles, as it does once the
    /// user has accepted them.
    package static func dryRun(of node: Node, parallelism: UInt64) -> any ForecastScript {
        SafeDrain.dryRun(of: node.id, parallelism: parallelism, accepting: RiskKind.allCases)
    }

    /// Returns the risks of a safe drain, given the forecast of ``dryRun(of:parallelism:)``.
    package static func all(
        of node: Node,
        in snapshot: ClusterSnapshot,
        forecast: Forecast,
        inventories: NodeInventories = [:]
    ) -> [DrainRisk] {
        let store = snapshot.store
        let services = replicatedServices(on: node, in: store)
        // A forecast restarts paused updates, which can move the task that blocks the real drain.
        let paused = services.compactMap { service in
            MoveObstacle(pausing: service).map { "\(service.name): \($0.message)" }
        }
        let rejections = forecast.rejections.map { "rejected by the cluster: \($0)" }
        let runs = runs(on: node, in: snapshot)
        let blocking = (rejections + forecast.obstacles + paused).uniqued()
            .filter { message in !runs.contains { $0.text == message } }
        var risks = runs + blocking.map { DrainRisk(RiskKind(message: $0), $0) }
        let reduced = Set(forecast.services.filter { $0.lowest < $0.before }.map(\.service))
        for service in services {
            risks += [data(of: service, on: node, inventories, in: store)].compactMap(\.self)
            let data = DataUse(of: service, on: node.id, in: store)
            if !data.allowsOverlap, reduced.contains(service.id) {
                risks.append(DrainRisk(.downtime, downtime(of: service, data)))
            }
        }
        return risks + quorum(without: node, snapshot.managers)
    }

    /// Returns the risks of the one-shot services and cron jobs that are running on the node.
    package static func runs(on node: Node, in snapshot: ClusterSnapshot) -> [DrainRisk] {
        let store = snapshot.store
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        return tasks.map(\.serviceID).uniqued().compactMap { store.service($0) }.compactMap {
            let workload = Workload(of: $0, in: store, now: snapshot.now)
            guard workload.isOrdinaryJob else { return nil }
            var risk = DrainRisk(.job, "\($0.name): \(MoveObstacle.runInProgress.message)")
            risk.fix = workload.adding(to: "Try again when \($0.name) has exited").english + "."
            return risk
        }
    }

    /// Returns the risk of disrupting an operation that uses the node.
    package static func operations(
        on node: Node,
        in snapshot: ClusterSnapshot,
        for requester: Claim.Kind = .drain
    ) -> [DrainRisk] {
        guard
            let refusal = ChangePlan(
                using: [.node(node.id)],
                by: Requester(requester),
                in: snapshot
            ).refusals.first
        else {
            return []
        }
        var risk = DrainRisk(.operation, refusal.reason.english)
        risk.fix = refusal.remedy.english
        return [risk]
    }

    /// Returns the risks of the services that can start on another node without their volumes.
    ///
    /// These come from the cluster's state, so that an incomplete forecast cannot hide them.
    package static func abandonedData(on node: Node, in store: Store) -> [DrainRisk] {
        replicatedServices(on: node, in: store).filter { service in
            let fit = TaskFit(service, in: store)
            return store.nodes.contains { $0.id != node.id && fit.mismatch(with: $0) == nil }
        }.compactMap { data(of: $0, on: node, [:], in: store) }
    }

    package static func replicatedServices(on node: Node, in store: Store) -> [Service] {
        let tasks = store.tasks(on: node.id).filter { $0.isLive && $0.isDesired }
        let present = Set(tasks.map(\.serviceID))
        return store.services.filter { $0.isReplicated && present.contains($0.id) }
    }

    private static func data(
        of service: Service,
        on node: Node,
        _ inventories: NodeInventories,
        in store: Store
    ) -> DrainRisk? {
        let anonymous = inventories[node.id]?.anonymousMounts[service.id] ?? []
        let volumes = DataUse(of: service, on: node.id, in: store, anonymous: anonymous)
            .localVolumes
        guard !volumes.isEmpty else { return nil }
        let names = Amount.list(volumes)
        let message = volumes.count == 1 ? "volume \(names) stays" : "volumes \(names) stay"
        var risk = DrainRisk(.data, "\(service.name): \(message) behind on \(node.displayName)")
        risk.fix = volumeMove(of: service, on: node.id, in: store)?.english
        return risk
    }

    /// Suggests the command that moves a service together with its volumes, if it can.
    package static func volumeMove(of service: Service, on node: NodeID, in store: Store)
        -> LocalizedText?
    {
        guard let volume = DataUse(of: service, on: node, in: store).localVolumes.first,
            VolumeMovePlan.isPossible(for: volume, of: service, on: node, in: store)
        else { return nil }
        return
            "To keep the data, first run: skep volume move \(QuotedCommand.quoted(volume)) --to NODE"
    }

    /// Returns the risk to the quorum if the node is shut down after its drain.
    package static func quorum(without node: Node, _ managers: ManagersSummary) -> [DrainRisk] {
        guard node.manager?.reachability == .reachable, managers.hasQuorum, managers.tolerance == 0
        else { return [] }
        let message =
            "the swarm loses its quorum without manager \(node.displayName): "
            + "\(managers.reachable - 1) of \(managers.total) managers would remain, "
            + "\(managers.quorum) required"
        return [DrainRisk(.quorum, message)]
    }

    /// Classifies a warning from the forecast of a plain drain.
    package init(_ warning: ForecastWarning) {
        let kind: RiskKind =
            switch warning.kind {
            case .data: .data
            case .downtime: .downtime
            default: RiskKind(message: warning.reason ?? "")
            }
        self.init(kind, warning.message)
    }

    private static func downtime(of service: Service, _ data: DataUse) -> String {
        let reason =
            service.spec.labels[DataUse.overlapLabel] == nil
            ? "it writes to \(Amount.list(data.writtenMounts))"
            : "its label \(DataUse.overlapLabel) forbids overlapping tasks"
        return service.spec.mode.replicas == 1
            ? "\(service.name) will be down until its replacement starts, because \(reason)"
            : "\(service.name): each task stops before its replacement starts, because \(reason)"
    }
}

extension ClusterSnapshot {
    /// Returns the number of tasks on a node whose containers may still be running.
    package func runningTasks(on node: NodeID) -> Int {
        ClusterState(self, receivedAt: epoch).runningTasks(on: node)
    }
}
