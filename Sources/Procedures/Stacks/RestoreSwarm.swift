import ClusterSession
import NodeAccess
package import Operations
import Reports
import SwarmModel
import SwarmStore

/// Adds the objects of a backup to a swarm.
package struct RestoreSwarm: Procedure {
    private let backup: SwarmBackup
    private let options: RestorePlan.Options
    private let file: String

    package init(_ backup: SwarmBackup, _ options: RestorePlan.Options, from file: String) {
        self.backup = backup
        self.options = options
        self.file = file
    }

    package var title: String? { "restore \(file)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        var options = options
        for name in backup.usedNetworks {
            if let found = try await session.network(called: name), found.scope == "swarm" {
                options.networks[name] = found.id
            }
        }
        let snapshot = await session.snapshot()
        if backup.hasLocalData(missingFrom: snapshot.store) {
            options.inventories = await NodeEngines.using(session) { await $0.inventories() }
        }
        let plan = try RestorePlan(backup, options, in: snapshot.store, now: snapshot.now)
        try progress.print(Self.report(of: plan, backup))
        guard plan.missing.isEmpty else {
            throw RunError(
                refusing:
                    "nothing was changed. First create: \(plan.missing.joined(separator: ", "))"
            )
        }
        for refusal in plan.refusals { progress.warn("skep: \(refusal.message)") }
        guard plan.refusals.isEmpty else { throw RunError(refusing: "nothing was changed") }
        if context.isDryRun, backup.hasLostServices || !plan.stopped.isEmpty { return .failed }
        if context.isDryRun { return Outcome(plan.hasChanges ? .changes : .done) }
        try await session.writeGate.check()
        if plan.hasChanges { try await progress.confirm("Restore \(file)?") }
        var restore = OperationRunner(SwarmRestore(backup, options), accepted: options.accepted)
        var loop = OperationLoop<SwarmRestore>(session: session, progress: progress)
        // The histories are restored before their services.
        loop.removesOrphans = false
        try await loop.run(&restore)

        if let failure = restore.failure {
            throw RunError("\(failure). Fix the cause, and run the restore again.")
        }
        guard !backup.hasLostServices else {
            throw RunError(
                "the backup is restored without its lost services. Deploy them again, or also restore an earlier backup."
            )
        }
        for line in plan.stopped { progress.warn("skep: \(line)") }
        if !plan.stopped.isEmpty { return .failed }
        guard plan.hasChanges else { return .done }
        progress.note("The backup is restored.")
        if context.wait.isDetached { return .done }
        let restored = await session.snapshot()
        let created = restored.store.services.filter { snapshot.store.service($0.id) == nil }
        let watch = RolloutWatch(
            created.map { ServiceWatch($0, after: .presence, now: restored.now) }
        )
        return Outcome(of: try await context.wait.wait(for: watch))
    }

    private static func report(of plan: RestorePlan, _ backup: SwarmBackup) -> CommandReport {
        var report = CommandReport(
            schema: "skep.restore/1",
            list: "Changes",
            titles: plan.items.isEmpty ? [] : ["ACTION", "KIND", "NAME", "NOTE"]
        )
        report.facts = [
            .init(key: "CreatedAt", value: .string(backup.createdAt)),
            .init(key: "Missing", value: JSONValue(plan.missing)),
            .init(key: "Volumes", value: JSONValue(backup.volumes)),
            .init(key: "Damage", value: JSONValue(backup.damage.map(\.description))),
        ]
        report.rows = plan.items.map { item in
            let isChange = item.action == .create || item.action == .update
            return CommandReport.Row(
                name: item.name,
                json: [
                    "Action": .string(item.action.rawValue), "Kind": .string(item.kind),
                    "Name": .string(item.name), "Note": .string(item.note),
                ],
                cells: [
                    .init(item.action.rawValue, isChange ? .good : .warning), .init(item.kind),
                    .init(item.name), .init(item.note),
                ]
            )
        }
        if !plan.hasChanges {
            report.remarks = [.init("No changes.")]
        } else if !plan.neededVolumes.isEmpty {
            let names = plan.neededVolumes.joined(separator: ", ")
            report.remarks = [
                .init(
                    "The backup has no volume data. If these volumes no longer exist, restore them before their services start: \(names)",
                    .warning
                )
            ]
        }
        return report
    }
}
