import Agents
import Basics
import ClusterSession
import Forecasting
import Hosting
import Operations
import Procedures
import SwarmModel
import SwarmStore

/// Restores a backup onto a temporary simulated cluster, to find what would not fit.
struct RestoreRehearsal {
    /// The nodes that were simulated.
    let hostnames: [String]
    /// The services that do not get all of their tasks, or the error that stopped the restore.
    private(set) var problems: [(name: String, reason: String)] = []

    /// - Parameters:
    ///   - backup: The backup.
    ///   - options: The options of the restore.
    ///   - count: The number of nodes. The backup's managers are used first, then its workers,
    ///     and then new nodes with the size of its last node.
    /// - Throws: An error if the simulated cluster cannot be built.
    init(of backup: SwarmBackup, _ options: RestorePlan.Options, nodes count: Int?) async throws {
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "rehearsal", seed: 1, catalog: ImageCatalog())
        )
        let session = HostSession(host)
        try await session.setClock(ClockState(isPaused: true))
        let saved = backup.currentNodes.sorted {
            ($0.isManager ? 0 : 1, $0.hostname) < ($1.isManager ? 0 : 1, $1.hostname)
        }
        var hostnames: [String] = []
        var models: [String: SwarmBackup.SavedNode] = [:]
        for index in 0..<max(1, count ?? saved.count) {
            let like = saved.dropFirst(index).first
            let name =
                like.flatMap { hostnames.contains($0.hostname) ? nil : $0.hostname }
                ?? "new-node\(index + 1)"
            let role: NodeRole = index == 0 || like?.isManager == true ? .manager : .worker
            _ = try await session.perform(.addNode(NewNode(hostname: name, role: role)))
            hostnames.append(name)
            models[name] = like ?? saved.last
        }
        self.hostnames = hostnames
        await host.skip(.seconds(30))
        for name in backup.secrets {
            _ = try await session.perform(.createSecret(SecretSpec(name: name, data: .plain([0]))))
        }
        var snapshot = await session.snapshot()
        await session.close()
        // A simulated machine has fixed hardware, but a forecast accepts any description of a node.
        let nodes = snapshot.store.nodes.map { node in
            var node = node
            models[node.description.hostname]?.describe(&node.description)
            return node
        }
        snapshot.store.mirror(nodes: nodes)
        var options = options
        options.accepted = [RiskAcceptance(.data)]
        options.ignoresHardware = saved.contains { $0.platform == nil }
        let dryRun = OperationDryRun(accepted: options.accepted) { [options] _ in
            SwarmRestore(backup, options)
        }
        let forecast = MirroredWorld.play(dryRun, of: snapshot) { Task.isCancelled }
        problems = backup.damage.filter(\.isLoss).map { ("backup", $0.description) }
        problems += forecast.obstacles.map { ("restore", $0.message) }
        problems += forecast.services.compactMap { outlook in
            Self.problem(of: outlook, in: forecast).map { (outlook.name, $0) }
        }
    }

    private static func problem(of outlook: Forecast.ServiceOutcome, in forecast: Forecast)
        -> String?
    {
        let replicas = forecast.replicas.filter { $0.service == outlook.service }
        let reasons = replicas.compactMap { replica -> String? in
            if case .waiting(let reason) = replica.outcome { reason } else { nil }
        }
        if let reason = reasons.first {
            return "\(reasons.count) of \(replicas.count) tasks stay pending: \(reason)"
        }
        let isGlobal = outlook.spec?.mode == .global || outlook.spec?.mode == .globalJob
        return isGlobal && replicas.isEmpty ? "no node is eligible" : nil
    }

    var report: CommandReport {
        var report = CommandReport(
            schema: "skep.rehearsal/1",
            list: "Problems",
            titles: problems.isEmpty ? [] : ["NAME", "PROBLEM"]
        )
        report.facts = [.init(key: "Nodes", value: JSONValue(hostnames))]
        report.rows = problems.map { name, reason in
            CommandReport.Row(
                name: name,
                json: ["Name": .string(name), "Reason": .string(reason)],
                cells: [.init(name), .init(reason, .warning)]
            )
        }
        let verdict = problems.isEmpty ? "All services fit" : "Not everything fits"
        report.remarks = [
            .init("\(verdict) on these simulated nodes: \(hostnames.joined(separator: ", "))")
        ]
        return report
    }
}

extension SwarmBackup.SavedNode {
    fileprivate func describe(_ description: inout NodeDescription) {
        description.resources.nanoCPUs = nanoCPUs
        description.resources.memoryBytes = memoryBytes
        description.resources.generic = genericResources ?? []
        description.engineLabels = engineLabels
        description.platform = platform ?? description.platform
        // The scheduler does not check the plugins of a node that lists none.
        description.plugins = plugins ?? []
    }
}
