import ArgumentParser
import Grammar
import Operations
import Procedures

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
    @OptionGroup var note: NoteOption
    @OptionGroup var waiting: WaitOptions
    @OptionGroup var risks: AcceptOption
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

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
        let backup = try BackupFile.read(file.expandingHome)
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
        ).run { [options] session in
            var context = RunContext(waiting.wait(in: session, progress).following(detaching))
            context.isDryRun = isDryRun
            context.note = note.message
            return try await progress.finish {
                try await context.run(RestoreSwarm(backup, options, from: file))
            }
        }
    }
}
