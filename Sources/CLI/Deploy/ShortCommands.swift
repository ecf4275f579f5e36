import ArgumentParser

struct RollbackCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "rollback",
        abstract: "Roll back a service or stack (rollout undo).",
        discussion: """
            Examples:
              skep rollback web --wait
            """
    )

    @OptionGroup var command: RolloutUndoCommand

    func run(in console: HostingConsole?) async throws { try await command.run(in: console) }
}

struct RestartCommand: RequestCommand {
    static let configuration = CommandConfiguration(
        commandName: "restart",
        abstract: "Replace all tasks (rollout restart).",
        discussion: """
            Examples:
              skep restart web --wait
            """
    )

    @OptionGroup var command: RolloutRestartCommand

    func run(in console: HostingConsole?) async throws { try await command.run(in: console) }
}
