import ArgumentParser
import Grammar
import Operations
import Procedures

/// `skep retire`: removes a node from the swarm permanently.
struct RetireCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "retire",
        abstract: "Move a node's data and tasks away, and remove it from the swarm.",
        discussion: """
            Moves each volume, drains and demotes the node, makes it leave, and removes it. It \
            checks every step first, and never deletes the old data. To continue after an \
            interruption, run the same command again on any machine.

            Examples:
              skep retire node3 --dry-run
              skep retire node3 --yes
            """
    )

    @Argument(help: ArgumentHelp("Node to retire.", valueName: "node"), completion: .nodes)
    var name: String

    @Option(
        parsing: .singleValue,
        help: ArgumentHelp(
            "Continue despite a risk that skep has named. Can be repeated.",
            valueName: "risk"
        )
    )
    var accept: [RiskAcceptance] = []

    @OptionGroup var change: ChangeOptions

    func run(in console: HostingConsole?) async throws {
        var retirement = RetireNode(name)
        retirement.isConfirmed = change.yes.isSet
        try await change.run(retirement, in: console, accepting: accept)
    }
}
