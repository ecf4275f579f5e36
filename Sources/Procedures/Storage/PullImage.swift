import Basics
import ClusterSession
import Localization
package import NodeCalls
import Reports
import Sending
import SwarmModel
import SwarmStore

/// Pulls an image on the nodes ahead of an update.
package struct PullImage: Procedure {
    private let image: String
    private let service: String?
    private let parallel: Int?

    package init(_ image: String, for service: String?, parallel: Int?) {
        self.image = image
        self.service = service
        self.parallel = parallel
    }

    package var asksFirst: Bool { false }

    package var title: String? { "pull \(image)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let (session, progress) = (context.session, context.progress)
        let store = await session.snapshot().store
        let desired = try service.map { try ServiceSelection(in: store, progress).one($0) }
        let imagePull = try ImagePullRequest(
            image,
            for: desired,
            parallelism: parallel ?? ImagePullRequest.standardParallelism,
            in: store
        )
        guard !imagePull.nodes.isEmpty else {
            throw RunError("no available node can run a task that uses \(imagePull.image)")
        }
        if context.isDryRun {
            let names = imagePull.nodes.compactMap { store.node($0)?.displayName }
            progress.note("would pull \(imagePull.image) on \(names.joined(separator: ", "))")
            return .done
        }
        return try await PullOnNodes(imagePull).run(in: context)
    }
}

/// Pulls an image on the nodes that the user has confirmed.
package struct PullOnNodes: Procedure, Hashable {
    package let request: ImagePullRequest

    package init(_ request: ImagePullRequest) { self.request = request }

    package var title: String? { "pull \(request.image)" }

    package func run(in context: RunContext) async throws -> Outcome {
        let runner = PullRunner(session: context.session, progress: context.progress)
        let before = await context.session.snapshot()
        let run = try await runner.pull(request)
        if run.steps.values.contains(.there(isNew: true)) {
            await HistoryRecorder.current?.addWork(since: before, in: context.session)
        }
        let store = await context.session.snapshot().store
        var outcome = Outcome(
            run.isComplete ? .done : .failed,
            report: Self.response(run, in: store)
        )
        let reason: LocalizedText =
            run.failures.first.map {
                LocalizedText(named: "\(store.node($0.node)?.displayName ?? ""): \($0.reason)")
            } ?? "\(run.done) of \(run.total) nodes have the image"
        outcome.summary =
            run.isComplete
            ? .success("all nodes have \(request.image)")
            : .failure("could not pull \(request.image) on all nodes: \(reason)")
        return outcome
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
            let (state, reason, color): (String, String, CommandReport.Color?) =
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
