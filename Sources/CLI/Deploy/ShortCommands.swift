import ArgumentParser
import Procedures

struct RollbackCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Roll back a service or stack (rollout undo).",
        discussion: """
            Examples:
              skep rollback web
            """
    )

    @OptionGroup var arguments: UndoArguments

    func run(in console: HostingConsole?) async throws { try await arguments.run(in: console) }
}

struct RestartCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replace all tasks (rollout restart).",
        discussion: """
            Examples:
              skep restart web
            """
    )

    @OptionGroup var arguments: RestartArguments

    func run(in console: HostingConsole?) async throws { try await arguments.run(in: console) }
}
