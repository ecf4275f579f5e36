import ArgumentParser
import Grammar
import Procedures

/// `skep stack rm STACK…`: removes stacks, as `docker stack rm` does.
struct StackRemoveCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "rm",
        abstract: "Remove stacks, except for their volumes.",
        discussion: """
            Prints the plan and its warnings, and removes the services, secrets, configs and \
            networks. It asks first only in a terminal. A stack that does not exist is not an \
            error, so a pipeline can repeat the command.

            Examples:
              skep stack rm review-412
              skep stack rm shop --dry-run
            """,
        aliases: ["remove", "down"]
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var risks: AcceptOption
    @OptionGroup var options: NodeOptions<DetachOption>

    func run(in console: HostingConsole?) async throws {
        let asks = console == nil && OutputTerminal.standardInput.isTerminal && !options.yes.isSet
        try await options.run(
            RemoveStacks(stacks.names, asks: asks),
            in: console,
            accepting: risks.accept
        )
    }
}
