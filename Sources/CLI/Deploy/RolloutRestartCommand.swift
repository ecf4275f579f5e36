import ArgumentParser
import Procedures

/// `skep rollout restart NAME…`: replaces the tasks of services without changing their settings.
struct RolloutRestartCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replace all tasks of services or stacks.",
        discussion: """
            Forces an update, which follows each service's update config. In a stack, it skips \
            jobs and other services that are meant to exit. Name such a service to run it again.

            Examples:
              skep rollout restart web
              skep rollout restart shop --dry-run
            """
    )

    @OptionGroup var arguments: RestartArguments

    func run(in console: HostingConsole?) async throws { try await arguments.run(in: console) }
}

/// The arguments that this command shares with its short form.
struct RestartArguments: ParsableArguments {
    @OptionGroup var selection: ServiceNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(RestartServices(selection.names), in: console)
    }
}
