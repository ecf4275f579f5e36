import ArgumentParser
import Grammar
import Procedures

struct OperationsResumeCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "resume",
        abstract: "Resume an operation with its original options.",
        discussion: """
            Commands and URLs are never stored in the swarm. Pass the gates of a canary again, \
            and pass the command of a maintenance if it was started on another machine.

            Examples:
              skep operations resume drain/node3
              skep operations resume deployment/shop --gate ./smoke.sh
              skep operations resume maintenance -- ssh {} sudo reboot
            """
    )

    @OptionGroup var operation: OperationSelection
    @OptionGroup var gates: GateOptions

    @Argument(
        parsing: .postTerminator,
        help: ArgumentHelp("Command of a maintenance, after --.", valueName: "command")
    )
    var command: [String] = []

    func validate() throws { try gates.checkURLs() }

    var procedure: ResumeOperation {
        var resume = ResumeOperation(operation.name)
        resume.gates = gates.gates
        resume.command = command
        return resume
    }

    func run(in console: HostingConsole?) async throws {
        try await operation.change.run(procedure, in: console, accepting: operation.risks.accept)
    }
}

struct OperationsCancelCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "cancel",
        abstract: "Cancel an operation, and revert its changes.",
        discussion: """
            Also stops an operation that another skep is still running. A deployment, a canary \
            or a paused update is rolled back. Tasks that a drain has moved stay where they are.

            Examples:
              skep operations cancel drain/node3
              skep operations cancel maintenance
            """
    )

    @OptionGroup var operation: OperationSelection
    @OptionGroup var registryAuth: RegistryAuthOption

    func run(in console: HostingConsole?) async throws {
        try await operation.change.run(
            CancelOperation(operation.name),
            in: console,
            accepting: operation.risks.accept,
            sendsLogin: registryAuth.isSet
        )
    }
}

/// The arguments that `resume` and `cancel` share.
struct OperationSelection: ParsableArguments {
    @Argument(help: ArgumentHelp("Operation from `skep operations`.", valueName: "operation"))
    var name: String

    @OptionGroup var change: ChangeOptions

    @OptionGroup var risks: AcceptOption
}
