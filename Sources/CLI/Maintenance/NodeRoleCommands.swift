import ArgumentParser
import Grammar
import Procedures
import SwarmModel

/// `skep activate`: makes nodes available for new tasks.
struct ActivateCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "activate",
        abstract: "Make nodes available for new tasks.",
        discussion: """
            Sets the availability of each node to active. Temporary changes from an unfinished \
            safe drain are removed first.

            Examples:
              skep activate node3
              skep activate node3 node4
            """
    )

    @Argument(help: ArgumentHelp("Nodes to activate.", valueName: "node"), completion: .nodes)
    var names: [String]

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: NodeOptions<DetachOption>

    func run(in console: HostingConsole?) async throws {
        try await change.run(ActivateNodes(names), in: console, accepting: risks.accept)
    }
}

/// `skep promote`: promotes workers to managers.
struct PromoteCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "promote",
        abstract: "Promote nodes to managers.",
        discussion: """
            Promotes the nodes one at a time and shows the effect on the quorum.

            Examples:
              skep promote node2 node3
              skep promote node4 --dry-run
            """
    )

    @OptionGroup var change: RoleOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(to: .manager, in: console)
    }
}

/// `skep demote`: demotes managers to workers, unless the swarm would lose its quorum.
struct DemoteCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "demote",
        abstract: "Demote managers to workers.",
        discussion: """
            Demotes the nodes one at a time. A demotion is rejected if the swarm would lose its \
            quorum.

            Examples:
              skep demote node3
              skep demote node4 node5 --dry-run
            """
    )

    @OptionGroup var change: RoleOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(to: .worker, in: console)
    }
}

/// The options that `promote` and `demote` share.
struct RoleOptions: ParsableArguments {
    @Argument(
        help: ArgumentHelp("Nodes to change, in order.", valueName: "node"),
        completion: .nodes
    )
    var names: [String]

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: NodeOptions<DetachOption>

    func run(to role: NodeRole, in console: HostingConsole?) async throws {
        try await change.run(ChangeRoles(of: names, to: role), in: console, accepting: risks.accept)
    }
}
