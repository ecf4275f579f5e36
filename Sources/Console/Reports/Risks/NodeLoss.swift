package import Basics
package import Cells
package import ClusterSession
package import Localization
import Operations
import Scheduling
import SwarmModel
package import SwarmStore

/// What stays broken after some nodes are lost, and how to prevent it.
///
/// It has no times and no replacement nodes, because those depend on random choices.
package struct NodeLoss: Hashable, Sendable {
    package struct Weakness: Hashable, Sendable {
        /// The worst kind comes first.
        ///
        /// The raw values appear in JSON output.
        package enum Kind: String, CaseIterable, Sendable {
            case quorum, down, unreplaced, data, degraded, unknown
        }

        package let kind: Kind
        package var service: String?
        package let text: LocalizedText
        package let fix: LocalizedText
    }

    /// The weaknesses, the worst first.
    package let weaknesses: [Weakness]

    package static func request(losing nodes: [NodeID]) -> ForecastRequest {
        ForecastRequest(nodes.map { .fault(.powerOff($0)) })
    }

    package init(of nodes: [NodeID], _ forecast: Forecast, before store: Store) {
        if let weakness = Self.aboutSwarm(forecast, lostNodes: nodes.count) {
            weaknesses = [weakness]
            return
        }
        let replicas = Dictionary(grouping: forecast.replicas, by: \.service)
        var found = forecast.services.flatMap { outlook -> [Weakness] in
            guard let service = store.service(outlook.service) else { return [] }
            return ServiceLoss(
                service: service,
                outlook: outlook,
                replicas: replicas[service.id] ?? [],
                lost: nodes,
                store: store
            ).weaknesses
        }
        for warning in ForecastWarning.all(in: forecast, before: store)
        where warning.kind == .socket {
            let name = warning.service ?? ""
            found.append(
                Weakness(
                    kind: .degraded,
                    service: name,
                    text: "\(name) moves to a worker, but needs a manager",
                    fix:
                        "run \("docker service update --constraint-add node.role==manager " + name)"
                )
            )
        }
        weaknesses = Weakness.Kind.allCases.flatMap { kind in found.filter { $0.kind == kind } }
    }

    private static func aboutSwarm(_ forecast: Forecast, lostNodes: Int) -> Weakness? {
        if forecast.isCut || !forecast.rejections.isEmpty {
            return Weakness(kind: .unknown, text: "unknown: the forecast did not finish", fix: "")
        }
        if forecast.managersAfter.hasQuorum { return nil }
        let managers = forecast.managersBefore
        let fix: LocalizedText =
            if managers.reachable < managers.total {
                "bring the unreachable managers back"
            } else if lostNodes > 1, managers.total >= 3 {
                "spread the managers over three zones, so that no zone has half of them"
            } else {
                "use three managers: docker node promote WORKER"
            }
        return Weakness(kind: .quorum, text: "the swarm loses its quorum", fix: fix)
    }

    /// The worst weakness, for a table cell.
    package var summary: (text: LocalizedText, role: StyleRole) {
        guard let worst = weaknesses.first else { return ("✓ recovers", .ok) }
        if worst.kind == .unknown { return ("? \(worst.text)", .unknown) }
        let more = weaknesses.count - 1
        return (more == 0 ? "✗ \(worst.text)" : "✗ \(worst.text), and \(more) more", .bad)
    }
}

/// The effect of lost nodes on one service.
private struct ServiceLoss {
    let service: Service
    let outlook: Forecast.ServiceOutcome
    let replicas: [Forecast.Replica]
    let lost: [NodeID]
    let store: Store

    private var name: String { service.name }

    var weaknesses: [NodeLoss.Weakness] {
        // The answer would depend on whether a job happens to be running.
        // The restart condition `none` alone is the very weakness to report.
        let workload = Workload(of: service, in: store, now: store.now)
        if workload.exits, workload.evidence != .neverRestarts { return [] }
        return [missingReplicas, emptyVolume].compactMap(\.self)
    }

    private func weakness(_ kind: NodeLoss.Weakness.Kind, _ text: LocalizedText, fix: LocalizedText)
        -> NodeLoss.Weakness
    {
        NodeLoss.Weakness(
            kind: kind,
            service: name,
            text: text,
            fix: service.addingStackFile(to: fix)
        )
    }

    private func localVolumes(on node: NodeID) -> [String] {
        DataUse(of: service, on: node, in: store).localVolumes
    }

    private var missingReplicas: NodeLoss.Weakness? {
        // A global service is meant to have one task fewer.
        guard outlook.after < outlook.before, !service.isGlobal || outlook.after == 0 else {
            return nil
        }
        let problem = replicas.lazy.compactMap(\.outcome.problem).first
        guard problem != nil || service.isGlobal else {
            let option =
                service.spec.task.restart?.condition == .some(.none)
                ? "--restart-condition any" : "--restart-max-attempts 0"
            return weakness(
                .unreplaced,
                "\(name) is not replaced",
                fix: "change its restart policy: docker service update \(option) \(name)"
            )
        }
        let (reason, fix) = obstacle(problem ?? "")
        if outlook.after == 0 { return weakness(.down, "\(name) stays down: \(reason)", fix: fix) }
        return weakness(
            .degraded,
            "\(name) keeps only \(outlook.after) of \(outlook.before) replicas: \(reason)",
            fix: fix
        )
    }

    /// Explains why a replacement does not run, given its error.
    private func obstacle(_ error: String) -> (reason: LocalizedText, fix: LocalizedText) {
        let fit = TaskFit(service, in: store)
        let others = store.nodes.filter { !lost.contains($0.id) }
        let matching = others.filter { fit.mismatch(with: $0) == nil }
        if !others.contains(where: service.parsedConstraints.allMatch) {
            let hasData = lost.contains { !localVolumes(on: $0).isEmpty }
            return (
                "no other node matches its constraint",
                hasData
                    ? "keep the constraint, which protects its data; to survive this loss, replicate the data or use shared storage"
                    : "make a second node match the constraint, or remove the constraint"
            )
        }
        if matching.isEmpty {
            return ("no other node has its platform and plugins", "add a matching node")
        }
        if !matching.contains(where: \.acceptsNewTasks) {
            return (
                "no other matching node is available",
                "return \(Amount.list(matching.map(\.displayName), limit: 3)) to service"
            )
        }
        if error.contains("insufficient resources") {
            return (
                "no other node has room for its reservations",
                "add a matching node, or lower the reservations"
            )
        }
        if error.contains("max replicas per node") {
            return (
                "the other nodes have its maximum of replicas",
                "add a matching node, or raise --replicas-max-per-node"
            )
        }
        if error.contains("port already in use") {
            return ("its host port is in use on the other nodes", "add a matching node")
        }
        let advice = TaskErrorAdvice(error: error, service: name, node: "")
        return (advice.cause ?? LocalizedText(named: error), "run \("skep why " + name)")
    }

    private var emptyVolume: NodeLoss.Weakness? {
        let left = replicas.filter { $0.outcome == .running && $0.to != $0.from }.compactMap(\.from)
            .filter(lost.contains)
        guard left.contains(where: { !localVolumes(on: $0).isEmpty }) else { return nil }
        let homes = store.tasks(of: service.id).filter(\.isServing).compactMap(\.nodeID).uniqued()
            .compactMap { store.node($0) }
        let pin = QuotedCommand(pinning: service, to: homes, in: store)
        let canWait = homes.count == 1 && !service.spec.dataMounts().names(of: .named).isEmpty
        return weakness(
            .data,
            homes.count == 1
                ? "\(name) restarts with an empty volume"
                : "\(name) restarts a replica without its data",
            fix: canWait
                ? "use shared storage, or make it wait for its node: \(pin.text)"
                : "use shared storage for its volumes"
        )
    }
}
