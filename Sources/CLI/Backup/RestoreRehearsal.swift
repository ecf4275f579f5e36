import Agents
import Basics
import ClusterSession
import Console
import Hosting
import Operations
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
        // Without a catalog, every image starts, so only placement can fail.
        let host = try await ClusterHost.open(
            HostConfiguration(storage: .memory, name: "rehearsal", seed: 1, catalog: ImageCatalog())
        )
        let session = HostSession(host)
        try await session.setClock(ClockState(isPaused: true))
        let saved = backup.nodes.sorted {
            ($0.isManager ? 0 : 1, $0.hostname) < ($1.isManager ? 0 : 1, $1.hostname)
        }
        var hostnames: [String] = []
        for index in 0..<max(1, count ?? saved.count) {
            let like = saved.dropFirst(index).first
            let name =
                like.flatMap { hostnames.contains($0.hostname) ? nil : $0.hostname }
                ?? "new-node\(index + 1)"
            var node = NewNode(
                hostname: name,
                role: index == 0 || like?.isManager == true ? .manager : .worker
            )
            if let size = like ?? saved.last {
                (node.nanoCPUs, node.memoryBytes) = (size.nanoCPUs, size.memoryBytes)
            }
            node.zone = like?.engineLabels[NewNode.zoneLabel] ?? node.zone
            _ = try await session.perform(.addNode(node))
            hostnames.append(name)
        }
        self.hostnames = hostnames
        await host.skip(.seconds(30))
        for name in backup.secrets {
            _ = try await session.perform(.createSecret(SecretSpec(name: name, data: .plain([0]))))
        }
        var restore = SwarmRestore(backup, options)
        while !restore.isOver {
            let snapshot = await session.snapshot()
            for command in restore.step(snapshot.store, now: snapshot.now) {
                let (result, now) = try await NodeWork(
                    session: session,
                    progress: ProgressLine(),
                    throwsRejections: false
                ).send(command)
                restore.receive(result, now: now)
            }
            await host.skip(.seconds(1))
        }
        await host.skip(.seconds(30))
        let snapshot = await session.snapshot()
        await session.close()
        problems = backup.damage.filter(\.isLoss).map { ("backup", $0.description) }
        if let failure = restore.failure { problems.append(("restore", failure)) }
        for service in snapshot.store.services {
            let diagnosis = ServiceDiagnosis(of: service, in: snapshot)
            let pending = snapshot.store.tasks(of: service.id).filter {
                $0.state <= .pending && $0.isDesired
            }
            if let task = pending.first {
                let reason = task.status.error.isEmpty ? task.status.message : task.status.error
                problems.append(
                    (
                        service.name,
                        "\(pending.count) of \(diagnosis.counts.desired) tasks stay pending: \(reason)"
                    )
                )
            } else if diagnosis.tasks == .noEligibleNode {
                problems.append((service.name, "no node is eligible"))
            }
        }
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
