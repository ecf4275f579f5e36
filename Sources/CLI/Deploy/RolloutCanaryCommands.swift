import ArgumentParser
import Grammar
import Procedures

/// `skep rollout promote NAME`: advances a canary.
struct RolloutPromoteCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Advance a canary to its next step.",
        discussion: """
            Skips the rest of the current step's bake time and gates, and waits until the next \
            step's tasks are running. If a new task fails, skep aborts the canary and exits with 1.

            Examples:
              skep rollout promote shop
              skep rollout promote shop --full
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @Flag(help: "Skip all remaining steps, bake times and gates.")
    var full = false

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(PromoteCanary(name, isFull: full), in: console, probing: probe)
    }
}

/// `skep rollout abort NAME`: rolls back a canary or an unfinished deployment.
struct RolloutAbortCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "abort",
        abstract: "Roll back a canary or an unfinished deployment.",
        discussion: """
            Returns the services of a canary to their last good release, and waits for the \
            rollback. If a deployment with --ordered or --atomic is running or was interrupted, \
            it undoes that deployment. Jobs are not rerun.

            Examples:
              skep rollout abort shop
            """
    )

    @Argument(
        help: ArgumentHelp("Name of a service or stack.", valueName: "service|stack"),
        completion: .servicesAndStacks
    )
    var name: String

    @OptionGroup var registryAuth: RegistryAuthOption
    @OptionGroup var probe: ProbeOptions
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(
            AbortRelease(name),
            in: console,
            probing: probe,
            sendsLogin: registryAuth.isSet
        )
    }
}
