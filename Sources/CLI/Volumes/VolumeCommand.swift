import ArgumentParser
import FoundationEssentials
import Grammar
import Procedures

struct VolumeCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "volume",
        abstract: "Move, back up or restore a volume.",
        discussion: """
            Examples:
              skep volume move shop_data --to node3
              skep volume backup shop_data -o shop_data.tar
              skep volume restore shop_data shop_data.tar
            """,
        subcommands: [VolumeMoveCommand.self, VolumeBackupCommand.self, VolumeRestoreCommand.self]
    )
}

/// `skep volume move`: moves a service to another node together with its data.
struct VolumeMoveCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "move",
        abstract: "Move a volume and its service to another node.",
        discussion: """
            Stops the service, copies all of its local volumes, verifies them by checksum, and \
            starts the service on the other node. The service is down during the copy. skep never \
            removes the source, and replaces only a copy that an earlier move left behind. If \
            the move fails, the service starts on the source again.

            After an interruption, run the same command again, or use --abort.

            Examples:
              skep volume move shop_data --to node3 --dry-run
              skep volume move shop_data --to node3
              skep volume move shop_data --abort
            """
    )

    @Argument(help: "Name of the volume.")
    var volume: String

    @Option(
        help: ArgumentHelp("Node to move the volume to.", valueName: "node"),
        completion: .nodes
    )
    var to: String?

    @Option(
        help: ArgumentHelp(
            "Node that has the data. (default: the node of the service's tasks)",
            valueName: "node"
        ),
        completion: .nodes
    )
    var from: String?

    @Flag(
        help: "End an interrupted move, and start the service on the node with the complete data."
    )
    var abort = false

    @Flag(
        name: .customLong("ignore-binds"),
        help: "Move the service even if it writes to a bind mount."
    )
    var ignoresBinds = false

    @Flag(help: .hidden) var force = false

    @OptionGroup var risks: AcceptOption
    @OptionGroup var change: ChangeOptions

    func validate() throws {
        guard abort ? to == nil && from == nil && !change.isDryRun : to != nil else {
            throw ValidationError("specify either --to NODE, or --abort without other options")
        }
    }

    var procedure: MoveVolume {
        var move = MoveVolume(volume, from: from, to: to)
        move.ignoresBinds = ignoresBinds
        move.isConfirmed = change.yes.isSet || force
        return move
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(procedure, in: console, accepting: risks.accept)
    }
}
