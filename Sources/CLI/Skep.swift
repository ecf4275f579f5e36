import ArgumentParser

/// The root command.
///
/// Without a subcommand, it opens the console on the user's simulated cluster.
struct Skep: AsyncParsableCommand {
    static let version = "0.6.0"

    static let configuration = CommandConfiguration(
        commandName: "skep",
        abstract: "Monitor, operate and simulate Docker Swarm clusters.",
        discussion: """
            Without a subcommand, skep opens the console on your simulated cluster, which runs \
            inside skep and is saved to disk. Its nodes and containers are simulated, and its \
            orchestration follows Docker Swarm's rules. On the first run, skep asks which kind \
            of cluster to open. New to Swarm? Start with `skep learn`.

            For the options of that console, see `skep demo --help`. For those of its Engine API, see \
            `skep serve --help`.

            To use the console in Korean (한국어), run `LANG=ko_KR.UTF-8 skep`, or type \
            `:language ko` in the console.

            Examples:
              skep demo
              skep attach ssh://admin@manager1
              skep status
              skep deploy -c stack.yml shop
            """,
        version: BuildInfo.text,
        groupedSubcommands: [
            CommandGroup(
                name: "Console",
                subcommands: [
                    AttachCommand.self, DemoCommand.self, LocalCommand.self, RecordCommand.self,
                    ReplayCommand.self,
                ]
            ),
            CommandGroup(
                name: "Deploy",
                subcommands: [
                    PlanCommand.self, DeployCommand.self, ScaleCommand.self, WaitCommand.self,
                    RollbackCommand.self, RestartCommand.self, RunCommand.self, RolloutCommand.self,
                    SetCommand.self,
                    LabelCommand.self, PullCommand.self, StackCommand.self,
                ]
            ),
            CommandGroup(
                name: "Inspect",
                subcommands: [
                    StatusCommand.self, NodesCommand.self, ServicesCommand.self, TasksCommand.self,
                    WhyCommand.self, WhatIfCommand.self, EventsCommand.self, HistoryCommand.self,
                    LogsCommand.self,
                    TopCommand.self, WatchCommand.self, ExecCommand.self, ForwardCommand.self,
                    AccessCommand.self, NetworkCommand.self,
                ]
            ),
            CommandGroup(
                name: "Maintenance",
                subcommands: [
                    DrainCommand.self, ActivateCommand.self, RebalanceCommand.self,
                    PromoteCommand.self, DemoteCommand.self, MaintenanceCommand.self,
                    RetireCommand.self,
                    UpgradeCommand.self, VolumeCommand.self, PruneCommand.self, CleanupCommand.self,
                    OperationsCommand.self,
                    BackupCommand.self, RestoreCommand.self, RecoverCommand.self,
                ]
            ),
            CommandGroup(name: "Learning", subcommands: [LearnCommand.self, ServeCommand.self]),
            CommandGroup(
                name: "Settings",
                subcommands: [
                    ConfigCommand.self, ThemeCommand.self, CompletionsCommand.self, ManCommand.self,
                ]
            ),
        ]
    )

    @OptionGroup var options: ConsoleOptions

    @Flag(help: "With --version, also print the versions of the bundled libraries.")
    var verbose = false

    /// ``Program`` handles `--version --verbose` before the arguments are parsed.
    func validate() throws {
        if verbose { throw ValidationError("--verbose works only as `skep --version --verbose`") }
    }

    func run() async throws {
        try await ConsoleRun(options: options).openOwnCluster()
    }
}
