import ArgumentParser
import Grammar
import Procedures

/// `skep pull IMAGE`: pulls an image on the nodes ahead of an update.
struct PullCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "pull",
        abstract: "Pull an image on the nodes before an update.",
        discussion: """
            Pulls on the nodes that can run the service given with --service. Without that \
            option, it pulls for the services that use the same repository, or on all nodes if \
            there are none. Your registry credentials are sent with the request.

            If a node's engine is unreachable, skep pulls the image through a temporary task \
            that runs no command.

            Examples:
              skep pull nginx:1.27
              skep pull web:2.1 --service shop_web --parallel 2
            """
    )

    @Argument(help: "Image to pull.")
    var image: String

    @Option(
        help: ArgumentHelp(
            """
            Pull only on nodes that can run this service. (default: the services that use the \
            image's repository)
            """,
            valueName: "name"
        ),
        completion: .services
    )
    var service: String?

    @Option(
        help: ArgumentHelp(
            "Number of nodes that pull at the same time. (default: 4)",
            valueName: "count"
        )
    )
    var parallel: Int?

    @OptionGroup var change: ChangeOptions

    func validate() throws {
        guard (parallel ?? 1) > 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(PullImage(image, for: service, parallel: parallel), in: console)
    }
}
