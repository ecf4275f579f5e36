import ArgumentParser
import Basics
import ClusterSession
import Grammar
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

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
        try await change.run(in: console) { session, progress in
            let store = await session.snapshot().store
            let desired = try service.map { try ServiceSelection(in: store, progress).one($0) }
            let imagePull = try ImagePullRequest(
                image,
                for: desired,
                parallelism: parallel ?? ImagePullRequest.standardParallelism,
                in: store
            )
            guard !imagePull.nodes.isEmpty else {
                throw CLIError("no available node can run a task that uses \(imagePull.image)")
            }
            if change.isDryRun {
                let names = imagePull.nodes.compactMap { store.node($0)?.displayName }
                progress.note("would pull \(imagePull.image) on \(names.joined(separator: ", "))")
                return .done
            }
            let run = try await PullRunner(session: session, progress: progress).pull(imagePull)
            try change.output.print(Self.response(run, in: store), after: progress)
            return run.isComplete ? .done : .failed
        }
    }

    private static func response(_ run: PullRun, in store: Store) -> CommandReport {
        var response = CommandReport(
            schema: "skep.pull/1",
            list: "Nodes",
            titles: ["NODE", "IMAGE", ""]
        )
        response.facts = [.init(key: "Image", value: .string(run.imagePull.image))]
        response.rows = run.imagePull.nodes.map { id in
            let name = store.node(id)?.displayName ?? id.description
            let (state, reason, color): (String, String, ANSIColors.Color?) =
                switch run.steps[id] {
                case .there(isNew: true)?: ("pulled", "", .good)
                case .there(isNew: false)?: ("present", "", .good)
                case .passedOver(let reason)?: ("skipped", reason, .dim)
                case .failed(let reason)?: ("failed", reason, .bad)
                case nil, .pulling?, .byTask?: ("failed", "the pull did not finish", .bad)
                }
            return CommandReport.Row(
                name: name,
                json: ["Node": .string(name), "State": .string(state), "Reason": .string(reason)],
                cells: [.init(name), .init(state, color), .init(reason)]
            )
        }
        return response
    }
}
