import ArgumentParser
import Grammar
import Procedures

/// `skep drain`: moves all tasks off a node.
struct DrainCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move all tasks off a node.",
        discussion: """
            Starts each replacement first where it can, waits for running jobs, and then stops the \
            rest. It refuses if a service would lose its last task or leave its data, unless you \
            accept that risk. It exits with 0 when the node is empty and the replacements run.

            Examples:
              skep drain node3
              skep drain node3 --dry-run
              skep drain node3 --stop-in-place db
              skep drain node3 --now --accept data:cache
            """
    )

    @OptionGroup var arguments: DrainArguments

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var change: NodeOptions<DetachOption>

    func validate() throws {
        try change.waiting.reject(with: ["--probe": probe.url != nil])
        if change.waiting.detach, !arguments.now {
            throw ValidationError(
                "skep must stay to move the tasks, so remove --detach, or add --now to stop them at once"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(
            DrainNode(arguments),
            in: console,
            probing: probe,
            accepting: arguments.drainOptions.accept
        )
    }
}
