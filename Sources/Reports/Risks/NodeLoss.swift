package import Basics
import Cells
package import ClusterSession
package import Localization
package import Operations
import Scheduling
import SwarmModel
package import SwarmStore

/// What stays broken after some nodes are lost, and how to prevent it.
///
/// It has no times and no replacement nodes, because those depend on random choices.
package struct NodeLoss: Hashable, Sendable {
    /// The worst cause comes first.
    private static let order: [Risk.Cause] = [.outage, .unreplaced, .data, .pending, .socket]

    /// The label of a service, or of a manager for the quorum, that lists the accepted kinds.
    private static let label = "skep.accept-weakness"

    /// The weaknesses that the team has not accepted, the worst first.
    package let weaknesses: [Risk]
    package let accepted: [Risk]

    package static func request(losing nodes: [NodeID]) -> ForecastRequest {
        ForecastRequest(nodes.map { .fault(.powerOff($0)) })
    }

    package init(of nodes: [NodeID], _ forecast: Forecast, before store: Store) {
        let swarm = Self.aboutSwarm(forecast, lostNodes: nodes.count, in: store)
        let all = swarm.map { [$0] } ?? Self.aboutServices(forecast, losing: nodes, in: store)
        accepted = all.filter { Self.isAccepted($0, losing: nodes, in: store) }
        weaknesses = all.filter { !Self.isAccepted($0, losing: nodes, in: store) }
    }

    /// The name of a weakness in JSON output and in the label.
    package static func kind(of weakness: Risk) -> String { kind(causedBy: weakness.cause) }

    private static func kind(causedBy cause: Risk.Cause) -> String {
        switch cause {
        case .quorum: "quorum"
        case .outage: "down"
        case .unreplaced: "unreplaced"
        case .data: "data"
        case .unknown: "unknown"
        default: "degraded"
        }
    }

    /// Returns the change that accepts a weakness, or `nil` if the forecast has not finished.
    package static func acceptance(of weakness: Risk, losing nodes: [NodeID], in store: Store)
        -> Fix?
    {
        let known = (order + [.quorum, .unknown]).map(kind(causedBy:))
        func edit(_ labels: [String: String]) -> KeyEdit {
            let kept = kinds(in: labels).filter(known.contains)
            return KeyEdit(name: label, value: (kept + [kind(of: weakness)]).joined(separator: ","))
        }
        func title(_ labels: [[String: String]]) -> LocalizedText {
            let typo = labels.flatMap(kinds(in:)).first { !known.contains($0) }
            return typo.map { "accept it (\($0) in the label is not a kind of weakness)" }
                ?? "accept it"
        }
        if let service = weakness.service.flatMap({ store.service(named: $0) }) {
            let labels = service.spec.labels
            return Fix(title([labels]), .change(service, .label(edit(labels))))
        }
        guard weakness.cause == .quorum else { return nil }
        let managers = managers(among: nodes, in: store)
        let steps = managers.map {
            Fix.Step.label(node: store.argument(for: $0.id), [edit($0.spec.labels)])
        }
        return Fix(title(managers.map(\.spec.labels)), steps)
    }

    private static func isAccepted(_ weakness: Risk, losing nodes: [NodeID], in store: Store)
        -> Bool
    {
        let kind = kind(of: weakness)
        if let service = weakness.service.flatMap({ store.service(named: $0) }) {
            return kinds(in: service.spec.labels).contains(kind)
        }
        let managers = managers(among: nodes, in: store)
        return weakness.cause == .quorum && !managers.isEmpty
            && managers.allSatisfy { kinds(in: $0.spec.labels).contains(kind) }
    }

    private static func kinds(in labels: [String: String]) -> [String] {
        (labels[label] ?? "").split { $0 == "," || $0 == " " }.map(String.init)
    }

    private static func managers(among nodes: [NodeID], in store: Store) -> [Node] {
        nodes.compactMap { store.node($0) }.filter { $0.manager != nil }
    }

    private static func aboutServices(_ forecast: Forecast, losing nodes: [NodeID], in store: Store)
        -> [Risk]
    {
        let replicas = Dictionary(grouping: forecast.replicas, by: \.service)
        var found = forecast.services.flatMap { outlook -> [Risk] in
            guard let service = store.service(outlook.service) else { return [] }
            return ServiceLoss(
                service: service,
                outlook: outlook,
                replicas: replicas[service.id] ?? [],
                lost: nodes,
                store: store
            ).weaknesses
        }
        let reported = Set(found.compactMap(\.service))
        found += store.services.filter { !reported.contains($0.name) }.compactMap {
            Risk(dataOf: $0, lostWith: nodes, in: store)
        }
        for risk in Risk.all(in: forecast, before: store) where risk.cause == .socket {
            guard let service = risk.service.flatMap({ store.service(named: $0) }) else { continue }
            let fix = Fix("keep it on a manager", .change(service, .toManager))
            let text: LocalizedText = "\(service.name) moves to a worker, but needs a manager"
            found.append(Risk(.socket, text, service: service.name, fixes: [fix]))
        }
        return Self.order.flatMap { cause in found.filter { $0.cause == cause } }.namingUsers(
            in: store
        )
    }

    private static func aboutSwarm(_ forecast: Forecast, lostNodes: Int, in store: Store) -> Risk? {
        if forecast.isCut || !forecast.rejections.isEmpty {
            return Risk(.unknown, "unknown: the forecast did not finish")
        }
        if forecast.managersAfter.hasQuorum { return nil }
        let managers = forecast.managersBefore
        let isInOneZone =
            managers.reachable == managers.total && lostNodes > 1 && managers.total >= 3
        let fixes =
            isInOneZone
            ? [Fix("spread the managers over three zones, so that no zone has half of them")]
            : ManagerAdvice(store).moreTolerance
        return Risk(.quorum, "the swarm loses its quorum", fixes: fixes)
    }

    /// Names the bind mounts that may or may not be on shared storage, or returns `nil` if there are none.
    package static func unjudgedMounts(in store: Store) -> LocalizedText? {
        let found = store.services.filter(\.isReplicated).compactMap { service -> String? in
            let paths = service.spec.dataMounts().protected.filter { $0.storage == .unknown }
                .names(of: .bind)
            let canMove =
                !paths.isEmpty && store.nodes.count(where: service.parsedConstraints.allMatch) > 1
            return canMove ? "\(service.name) (\(paths.joined(separator: ", ")))" : nil
        }
        if found.isEmpty { return nil }
        return
            "Not checked: whether other nodes have the files in the bind mounts of \(Amount.list(found.sorted(), limit: 5))."
    }

    /// One phrase for each weakness, the accepted ones last.
    package var texts: [LocalizedText] {
        weaknesses.map(\.text) + accepted.map { "accepted: \($0.text)" }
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

    var weaknesses: [Risk] {
        // The answer would depend on whether a job happens to be running.
        // The restart condition `none` alone is the very weakness to report.
        let workload = Workload(of: service, in: store, now: store.now)
        if workload.exits, workload.evidence != .neverRestarts { return [] }
        return [missingReplicas, emptyVolume].compactMap(\.self)
    }

    private func weakness(_ cause: Risk.Cause, _ text: LocalizedText, _ fixes: [Fix]) -> Risk {
        Risk(cause, text, service: name, fixes: fixes.withRisks(for: service, in: store))
    }

    private var location: DataLocation { DataLocation(of: service, in: store, now: store.now) }

    private var missingReplicas: Risk? {
        // A global service is meant to have one task fewer.
        guard outlook.after < outlook.before, !service.isGlobal || outlook.after == 0 else {
            return nil
        }
        let problem = replicas.lazy.compactMap(\.outcome.problem).first
        guard problem != nil || service.isGlobal else {
            let edit: ServiceEdit =
                service.spec.task.restart?.condition == .some(.none)
                ? .restartAlways : .unlimitedRestarts
            let fix = Fix("change its restart policy", .change(service, edit))
            return weakness(.unreplaced, "\(name) is not replaced", [fix])
        }
        let (reason, fixes) = obstacle(problem ?? "")
        if outlook.after == 0 { return weakness(.outage, "\(name) stays down: \(reason)", fixes) }
        return weakness(
            .pending,
            "\(name) keeps only \(outlook.after) of \(outlook.before) replicas: \(reason)",
            fixes
        )
    }

    /// Explains why a replacement does not run, given its error.
    private func obstacle(_ error: String) -> (reason: LocalizedText, fixes: [Fix]) {
        let fit = TaskFit(service, in: store)
        let others = store.nodes.filter { !lost.contains($0.id) }
        let matching = others.filter { fit.mismatch(with: $0) == nil }
        if !others.contains(where: service.parsedConstraints.allMatch) {
            let hasData = !location.dataOnNode.isEmpty
            let title: LocalizedText =
                hasData
                ? "keep the constraint, which protects its data; to survive this loss, replicate the data or use shared storage"
                : "make a second node match the constraint, or remove the constraint"
            return ("no other node matches its constraint", [Fix(title)])
        }
        if matching.isEmpty { return ("no other node has its platform and plugins", [.addingNode]) }
        if !matching.contains(where: \.acceptsNewTasks) {
            let names = Amount.list(matching.map(\.displayName), limit: 3)
            return (
                "no other matching node is available", [Fix("return \(names) to service", .addNode)]
            )
        }
        switch FilterRejection(schedulerMessage: error) {
        case .insufficientResources:
            return (
                "no other node has room for its reservations",
                [.addingNode, Fix("lower the reservations")]
            )
        case .replicaLimit:
            let fix = Fix("raise --replicas-max-per-node")
            return ("the other nodes have its maximum of replicas", [.addingNode, fix])
        case .hostPortInUse: return ("its host port is in use on the other nodes", [.addingNode])
        default:
            let advice = TaskErrorAdvice(error: error, service: name, node: "")
            let fix = Fix("see the details", .askWhy(service: name))
            return (advice.cause ?? LocalizedText(named: error), [fix])
        }
    }

    private var emptyVolume: Risk? {
        let left = replicas.filter { $0.outcome == .running && $0.to != $0.from }.compactMap(\.from)
            .filter(lost.contains)
        guard !left.isEmpty, !location.dataOnNode.isEmpty else { return nil }
        let homes = store.tasks(of: service.id).filter(\.isServing).compactMap(\.nodeID).uniqued()
            .compactMap { store.node($0) }
        let pin = Fix("make it wait for its node", .pinning(service, to: homes, in: store))
        let canWait = homes.count == 1 && !location.localData.isEmpty
        var fixes = [Fix("use shared storage for its volumes")] + (canWait ? [pin] : [])
        var text: LocalizedText =
            homes.count == 1
            ? "\(name) restarts with an empty volume"
            : "\(name) restarts a replica without its data"
        if let path = location.mounts.first(where: { $0.kind == .bind && $0.storage == .local })?
            .name
        {
            text = "\(name) restarts without its files in \(path), or not at all"
            let shared = ServiceEdit.label(KeyEdit(name: DataMount.label, value: "any"))
            fixes.append(
                Fix("if every node has the same \(path), declare that", .change(service, shared))
                    .needingInput()
            )
        }
        return weakness(.data, text, fixes)
    }
}
