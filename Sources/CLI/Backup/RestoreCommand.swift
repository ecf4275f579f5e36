import ArgumentParser
import Basics
import ClusterSession
import Grammar
import NodeAccess
import Operations
import Reports
import SwarmModel
import SwarmStore

/// `skep restore FILE`: adds the objects of a backup to a swarm.
struct RestoreCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "restore",
        abstract: "Create the objects of a backup that the swarm lacks.",
        discussion: """
            Works on any swarm, and can be repeated. It never replaces or removes a service, \
            network or config. If a secret is missing, it names the secret and changes nothing. \
            A service with local volumes starts on the nodes that had them, and stays stopped \
            if a volume is missing.

            Examples:
              skep restore swarm.tar --dry-run
              skep restore swarm.tar --rehearse --nodes 3
              skep restore swarm.tar
            """
    )

    @Argument(
        help: ArgumentHelp(
            "File that `skep backup` wrote, which may be compressed, or `-` for stdin.",
            valueName: "file"
        ),
        completion: .file()
    )
    var file: String

    @Flag(name: .customLong("dry-run"), help: "Print the plan. Exits with 2 if there are changes.")
    var isDryRun = false

    @Flag(help: "Restore onto a temporary simulated cluster, and report what would not fit.")
    var rehearse = false

    @Option(
        help: ArgumentHelp(
            "Number of simulated nodes for --rehearse. (default: as in the backup)",
            valueName: "count"
        )
    )
    var nodes: Int?

    @Flag(help: "Also create the jobs, which runs them.")
    var runJobs = false

    @OptionGroup var detaching: DetachOption

    @OptionGroup var yes: YesOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var risks: AcceptOption
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    var asksFirst: Bool { true }

    func validate() throws {
        guard nodes == nil || rehearse else { throw ValidationError("--nodes requires --rehearse") }
        guard (1...1_000).contains(nodes ?? 1) else {
            throw ValidationError("--nodes must be from 1 to 1000")
        }
        guard !rehearse || !isDryRun else {
            throw ValidationError("use either --dry-run or --rehearse")
        }
    }

    func run(in console: HostingConsole?) async throws {
        let progress = ProgressLine(output, in: console)
        let backup = try BackupFile.read(StackFiles.expanded(file))
        for damage in backup.damage { progress.warn("skep: the backup is damaged: \(damage)") }
        var options = RestorePlan.Options()
        options.runsJobs = runJobs
        options.accepted = risks.accept
        if rehearse {
            let rehearsal = try await RestoreRehearsal(of: backup, options, nodes: nodes)
            try output.print(rehearsal.report, after: progress)
            return try (rehearsal.problems.isEmpty ? SkepExitCode.done : .failed).finish()
        }
        try await ScriptRun(
            target: target,
            progress: progress,
            timeout: waiting.timeout,
            onlyReads: isDryRun,
            reportsOutcome: true
        ).run {
            [options] session in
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
            try output.print(Self.report(of: plan, backup), after: progress)
            guard plan.missing.isEmpty else {
                throw CLIError(
                    "nothing was changed. First create: \(plan.missing.joined(separator: ", "))"
                )
            }
            for refusal in plan.refusals { progress.warn("skep: \(refusal.message)") }
            guard plan.refusals.isEmpty else { throw CLIError("nothing was changed") }
            if isDryRun, backup.hasLostServices || !plan.stopped.isEmpty { return .failed }
            if isDryRun { return plan.hasChanges ? .changes : .done }
            try await session.writeGate.check()
            if plan.hasChanges { try await progress.confirm("Restore \(file)?") }
            var restore = OperationRunner(SwarmRestore(backup, options), accepted: options.accepted)
            var loop = OperationLoop<SwarmRestore>(session: session, progress: progress)
            // The histories are restored before their services.
            loop.removesOrphans = false
            try await loop.run(&restore)

            if let failure = restore.failure {
                throw CLIError("\(failure). Fix the cause, and run the restore again.")
            }
            guard !backup.hasLostServices else {
                throw CLIError(
                    "the backup is restored without its lost services. Deploy them again, or also restore an earlier backup."
                )
            }
            for line in plan.stopped { progress.warn("skep: \(line)") }
            if !plan.stopped.isEmpty { return .failed }
            guard plan.hasChanges else { return .done }
            progress.note("The backup is restored.")
            if detaching.detach { return .done }
            return try await waitForServices(besides: snapshot.store, session, progress)
        }
    }

    private func waitForServices(
        besides before: Store,
        _ session: any ClusterSession,
        _ progress: ProgressLine
    )
        async throws -> SkepExitCode
    {
        let snapshot = await session.snapshot()
        let created = snapshot.store.services.filter { before.service($0.id) == nil }
        let watch = RolloutWatch(
            created.map { ServiceWatch($0, after: .presence, now: snapshot.now) }
        )
        let result = try await waiting.wait(in: session, progress).wait(for: watch)
        for line in result.reasons + result.notes { progress.warn(line) }
        return result.outcome.end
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
