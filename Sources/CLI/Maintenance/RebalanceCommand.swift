import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import POSIX
import SwarmModel

/// `skep rebalance`: moves as few tasks as possible to balance the nodes.
struct RebalanceCommand: AsyncParsableCommand {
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

    @Argument(help: "Service to rebalance. (default: all services)")
    var service: String?

    @Flag(name: .customLong("dry-run"), help: "List the moves without making them.")
    var isDryRun = false

    @Option(
        help: ArgumentHelp(
            "Time out after this long, such as 90s or 5m. (default: no limit)",
            valueName: "duration"
        )
    )
    var timeout: TimeLimit?

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, timeout: timeout).run(
            probing: probe
        ) { session in
            let nodes = NodeWork(session: session, progress: progress)
            let work = try await plan(in: session)
            let end = try await carryOut(work, nodes)
            // If this pass restored services from an interrupted rebalance, plan again, because
            // those services can move now.
            guard work.takesBack, end == .done, !isDryRun else { return end }
            return try await carryOut(try await plan(in: session), nodes)
        }
    }

    private func plan(in session: any ClusterSession) async throws -> ClusterRebalance {
        try ClusterRebalance(of: service, in: await session.snapshot(), at: .now)
    }

    private func carryOut(_ plan: ClusterRebalance, _ nodes: NodeWork) async throws -> CommandEnd {
        let progress = nodes.progress
        progress.show("computing the forecast: \(plan.response)")
        let forecast = plan.isEmpty ? nil : try await nodes.session.rehearse(plan.script)
        if isDryRun {
            let store = await nodes.session.snapshot().store
            let expected = forecast.map { ExpectedResult($0, before: store) }
            try output.print(Self.response(plan, expected), after: progress)
            let isPossible = forecast.map { Self.problems($0, of: plan).isEmpty }
            return isPossible ?? (service == nil || plan.rejections.isEmpty) ? .done : .failed
        }
        if plan.takesBack {
            progress.note("restoring the services of an unfinished rebalance first")
        } else {
            for stay in plan.rejections {
                progress.warn("skipping \(stay.service): \(stay.reason)")
            }
        }
        guard let forecast else {
            progress.note(plan.response)
            return service == nil || plan.rejections.isEmpty ? .done : .failed
        }
        let problems = Self.problems(forecast, of: plan)
        guard problems.isEmpty else {
            progress.warn("skep: cannot rebalance safely, so no tasks were moved:")
            for problem in problems { progress.warn("  \(problem)") }
            return .failed
        }
        if let warning = plan.downtimeWarning { progress.warn(warning) }
        var work = plan
        try await nodes.follow(&work, named: "rebalance") { $0.text }
        for stay in work.undone {
            progress.warn("skep: reverted the move of \(stay.service): \(stay.reason)")
        }
        if !work.moves.isEmpty {
            progress.note("\(work.moved) of \(work.moves.count) tasks moved")
        }
        return work.moved == work.moves.count ? .done : .failed
    }

    /// Returns the problems that would block the rebalance or reduce the number of running
    /// replicas.
    private static func problems(_ forecast: Forecast, of plan: ClusterRebalance) -> [String] {
        let short = forecast.services.filter {
            $0.lowest + (plan.downtimeWarning == nil ? 0 : 1) < min($0.before, $0.after)
        }
        return forecast.rejections + forecast.obstacles
            + short.map {
                """
                \($0.name): running replicas would temporarily drop from \($0.before) to \
                \($0.lowest)
                """
            }
    }

    private static func response(_ work: ClusterRebalance, _ expected: ExpectedResult?)
        -> CommandReport
    {
        var response = CommandReport(
            schema: "skep.rebalance/1",
            list: "Moves",
            titles: work.moves.isEmpty ? [] : ["SERVICE", "FROM", "TO"]
        )
        let problems = expected.map { Self.problems($0.forecast, of: work) } ?? []
        response.facts = [
            .init(key: "Answer", value: .string(work.response)),
            .init(
                key: "Staying",
                value: .array(
                    work.rejections.map {
                        ["Service": .string($0.service), "Reason": .string($0.reason)]
                    }
                )
            ),
            .init(key: "Troubles", value: .strings(problems)),
        ]
        response.rows = work.moves.map { move in
            CommandReport.Row(
                name: move.service,
                json: [
                    "Service": .string(move.service), "From": .string(move.from),
                    "To": .string(move.to),
                ],
                cells: [.init(move.service), .init(move.from), .init(move.to)]
            )
        }
        response.remarks = work.rejections.map {
            .init("skipping \($0.service): \($0.reason)", .warning)
        }
        response.remarks += work.downtimeWarning.map { [.init($0, .warning)] } ?? []
        response.remarks += problems.map { .init($0, .bad) }
        response.remarks.append(.init(work.response, .dim))
        if let verdict = expected?.verdict {
            response.remarks.append(.init("expected result: \(verdict.message)", .dim))
        }
        return response
    }
}
