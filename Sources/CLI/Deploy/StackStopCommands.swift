import ArgumentParser
import Grammar
import Procedures

/// `skep stack stop STACK…`: scales the services of stacks to 0.
struct StackStopCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "stop",
        abstract: "Scale the services of a stack to 0, and remember their counts.",
        discussion: """
            Global services, jobs and migrations are left alone. Networks, configs, secrets and \
            volumes are kept. Use `skep stack start` to restore the counts.

            Examples:
              skep stack stop staging
              skep stack stop staging --dry-run
            """
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(StopStacks(stacks.names), in: console)
    }
}

/// `skep stack start STACK…`: restores the replica counts of stopped stacks.
struct StackStartCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "start",
        abstract: "Restore the replica counts of a stopped stack.",
        discussion: """
            Starts each service that `skep stack stop` has stopped, on the nodes that have its \
            volumes. A service that was scaled or deployed since then keeps its new count.

            Examples:
              skep stack start staging
            """
    )

    @OptionGroup var stacks: StackNames
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(StartStacks(stacks.names), in: console)
    }
}

struct StackNames: ParsableArguments {
    @Argument(help: ArgumentHelp("Names of stacks.", valueName: "stack"), completion: .stacks)
    var names: [String]

    func validate() throws {
        if names.contains("") { throw ValidationError("the name of a stack is empty") }
    }
}
