import ArgumentParser
import Basics
import ClusterSession
import Console
import SwarmModel
import SwarmStore

/// `skep pull IMAGE`: nodes have an image before an update needs it.
struct PullCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "pull",
        abstract: "Have the nodes pull an image before an update needs it.",
        discussion: """
            Nodes are asked that may run a task of the service, or of the services that run another \
            image of the same repository; all nodes if there is none. Your credentials for the registry \
            go along. Where an engine is out of reach, a task has the node pull, and runs nothing.
            """
    )

    @Argument(help: "The image.")
    var image: String

    @Option(help: "The service that it is for.")
    var service: String?

    @Option(help: ArgumentHelp("So many nodes pull at the same time (4).", valueName: "n"))
    var parallel: Int?

    @Option(help: ArgumentHelp("Give up after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func validate() throws {
        guard parallel ?? 1 > 0 else { throw ValidationError("--parallel must be at least 1") }
    }

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, timeout: timeout).run { session in
            let store = await session.snapshot().store
            let wanted = try service.map { try ServiceSelection.one($0, in: store) }
            let order = try PullOrder(
                image,
                for: wanted,
                parallelism: parallel ?? PullOrder.standardParallelism,
                in: store
            )
            guard !order.nodes.isEmpty else {
                throw Failure("no node takes tasks that could need \(order.image)")
            }
            let run = try await PullWork(session: session, progress: progress).pull(order)
            try output.print(Self.answer(run, in: store), after: progress)
            return run.isComplete ? .done : .failed
        }
    }

    private static func answer(_ run: PullRun, in store: Store) -> Answer {
        var answer = Answer(
            schema: "skep.pull/1",
            list: "Nodes",
            titles: ["NODE", "IMAGE", ""]
        )
        answer.facts = [.init(key: "Image", value: .string(run.order.image))]
        answer.rows = run.order.nodes.map { id in
            let name = store.node(id)?.displayName ?? id.description
            let (state, reason, color): (String, String, Ink.Color?) =
                switch run.steps[id] {
                case .there(isNew: true)?: ("pulled", "", .good)
                case .there(isNew: false)?: ("present", "", .good)
                case .passedOver(let reason)?: ("skipped", reason, .dim)
                case .failed(let reason)?: ("failed", reason, .bad)
                case nil, .pulling?, .byTask?: ("failed", "not done", .bad)
                }
            return Answer.Row(
                name: name,
                json: ["Node": .string(name), "State": .string(state), "Reason": .string(reason)],
                cells: [.init(name), .init(state, color), .init(reason)]
            )
        }
        return answer
    }
}
