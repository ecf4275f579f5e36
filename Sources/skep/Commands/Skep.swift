import ArgumentParser

/// The root command.
///
/// Without a subcommand, it opens the console on the user's simulated cluster.
struct Skep: AsyncParsableCommand {
    static let version = "0.1.0"

    static let configuration = CommandConfiguration(
        commandName: "skep",
        abstract: "Monitor, operate and simulate Docker Swarm clusters.",
        discussion: """
            Without a subcommand, skep opens the console on your simulated cluster, which runs \
            inside skep and is saved to disk. Its nodes and containers are simulated, and its \
            orchestration follows Docker Swarm's rules. On the first run, skep asks which kind \
            of cluster to open.

            Examples:
              skep demo
              skep attach ssh://admin@manager1
              skep status
              skep deploy -c stack.yml shop --wait
            """,
        version: BuildInfo.words,
        subcommands: [
            DemoCommand.self, AttachCommand.self, LocalCommand.self, ServeCommand.self,
            RecordCommand.self,
            ReplayCommand.self, LearnCommand.self, StackCommand.self, ThemeCommand.self,
            ConfigCommand.self,
            StatusCommand.self,
            WhyCommand.self,
            ForwardCommand.self,
            WhatIfCommand.self,
            EventsCommand.self,
            TopCommand.self,
            DrainCommand.self,
            RebalanceCommand.self,
            ActivateCommand.self,
            CleanupCommand.self,
            PromoteCommand.self,
            DemoteCommand.self,
            MaintenanceCommand.self,
            PullCommand.self,
            PruneCommand.self,
            WatchCommand.self,
            ReachCommand.self,
            ExecCommand.self,
            PlanCommand.self,
            DeployCommand.self,
            WaitCommand.self,
            ScaleCommand.self,
            RolloutCommand.self,
            ManCommand.self, CompletionsCommand.self,
        ]
    )

    @OptionGroup var options: ConsoleOptions

    func run() async throws {
        try await ConsoleRun(options: options).openOwnCluster()
    }
}
