import ArgumentParser
import ClusterSession
import Grammar
import Operations
import Procedures
import SwarmModel

/// `skep scale SERVICE=N…`: sets the replica counts of services.
struct ScaleCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "scale",
        abstract: "Scale one or more services.",
        discussion: """
            Sets the desired number of replicas, as `docker service scale` does.

            Examples:
              skep scale web=5
              skep scale shop_web=5 shop_api=3 --timeout 5m
            """
    )

    @OptionGroup var arguments: ScaleArguments
    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(ScaleServices(arguments.counts), in: console)
    }
}
