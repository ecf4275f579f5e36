import ArgumentParser
import ClusterSession
import Grammar
import Operations
import Procedures
import SwarmModel

struct SetEnvCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "env",
        abstract: "Set or remove environment variables of a service.",
        discussion: """
            Replaces the service's tasks. The next deployment restores the stack file's values.

            Examples:
              skep set env web LOG_LEVEL=debug
              skep set env web LOG_LEVEL-
            """
    )

    @Argument(help: "Name of the service.", completion: .services)
    var service: String

    @Argument(help: "KEY=VALUE to set a variable, or KEY- to remove it.", transform: KeyEdit.parse)
    var variables: [KeyEdit]

    @OptionGroup var options: UpdateOptions

    func run(in console: HostingConsole?) async throws {
        try await options.run(SetEnvironment(of: service, variables), in: console)
    }
}
