import ArgumentParser
import Grammar
import Procedures

/// `skep rebalance`: moves as few tasks as possible to balance the nodes.
struct RebalanceCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Spread tasks evenly across nodes.",
        discussion: """
            Swarm does not move tasks back to a node that has returned. This command moves as \
            few tasks as possible to reach the placement that Swarm would choose for new tasks.

            Tasks move one at a time, and each replacement starts before the old task stops. If \
            a replacement does not start, the move is undone. A service that writes data moves \
            only if you name it, because its task must stop first.

            Examples:
              skep rebalance --dry-run
              skep rebalance
              skep rebalance shop_web --timeout 10m
            """
    )

    @Argument(help: "Service to rebalance. (default: all services)", completion: .services)
    var service: String?

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var change: ChangeOptions

    func run(in console: HostingConsole?) async throws {
        try await change.run(RebalanceTasks(of: service), in: console, probing: probe)
    }
}
