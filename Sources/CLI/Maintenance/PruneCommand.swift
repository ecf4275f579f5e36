import ArgumentParser
import Procedures

/// `skep prune`: frees disk space on all nodes.
struct PruneCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "prune",
        abstract: "Remove unused images and containers from all nodes.",
        discussion: """
            Lists the unused images, stopped containers and build cache with their sizes, and \
            asks for confirmation. Running containers, their images and the images that a \
            rollback needs are kept. A volume is removed only if you name it with --volume and \
            it is not mounted.

            Examples:
              skep prune --dry-run
              skep prune --node worker1 --yes
              skep prune --volume old-data
            """
    )

    @Option(
        name: .customLong("volume"),
        parsing: .singleValue,
        help: ArgumentHelp("Also remove this volume. Can be repeated.", valueName: "name")
    )
    var volumes: [String] = []

    @OptionGroup var node: NodeOption

    @Flag(help: .hidden) var force = false

    @Option(
        help: ArgumentHelp(
            "Number of nodes to prune at the same time. (default: 4)",
            valueName: "count"
        )
    )
    var parallel: Int?

    @OptionGroup var change: ChangeOptions

    func validate() throws {
        guard (parallel ?? 1) > 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    func run(in console: HostingConsole?) async throws {
        var prune = PruneNodes(node.name, volumes: volumes)
        prune.parallel = parallel
        prune.isConfirmed = change.yes.isSet || force
        try await change.run(prune, in: console)
    }
}
