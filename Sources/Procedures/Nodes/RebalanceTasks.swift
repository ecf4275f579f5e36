import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Moves as few tasks as possible to balance the nodes.
package struct RebalanceTasks: Procedure, Hashable {
    package let service: String?

    package init(of service: String?) { self.service = service }

    package var asksFirst: Bool { false }

    package var title: String? { service.map { "rebalance \($0)" } ?? "rebalance" }

    package func run(in context: RunContext) async throws -> Outcome {
        let nodes = context.nodes
        let work = try await plan(nodes)
        let end = try await execute(work, context)
        // If this pass restored services from an interrupted rebalance, plan again, because
        // those services can move now.
        guard work.hasLeftovers, end.code == .done, !context.isDryRun else { return end }
        return try await execute(try await plan(nodes), context)
    }

    private func plan(_ nodes: NodeRunner) async throws -> RebalancePlan {
        let snapshot = await nodes.session.snapshot()
        let only = try service.map {
            try NameResolver(changing: snapshot, nodes.progress).service($0).id
        }
        return RebalancePlan(snapshot.store, only: only)
    }

    private func execute(_ plan: RebalancePlan, _ context: RunContext) async throws -> Outcome {
        let (nodes, progress) = (context.nodes, context.progress)
        progress.show("computing the forecast: \(plan.response)")
        let dryRun = OperationDryRun { _ in Rebalance(plan) }
        let forecast = plan.isEmpty ? nil : try await nodes.session.rehearse(dryRun)
        if context.isDryRun {
            let store = await nodes.session.snapshot().store
            let expected = forecast.map { ExpectedResult($0, before: store, progress) }
            let isPossible =
                forecast.map { Self.problems($0, of: plan).isEmpty }
                ?? (service == nil || plan.rejections.isEmpty)
            return Outcome(
                isPossible ? .done : .failed,
                report: Self.response(plan, expected, in: store)
            )
        }
        if plan.hasLeftovers {
            progress.note("restoring the services of an unfinished rebalance first")
        } else {
            for stay in plan.rejections {
                progress.warn("skipping \(stay.name): \(stay.obstacle.message)")
            }
        }
        guard let forecast else {
            progress.note(plan.response.english)
            return service == nil || plan.rejections.isEmpty ? .done : .failed
        }
        let problems = Self.problems(forecast, of: plan)
        guard problems.isEmpty else {
            progress.warn("skep: cannot rebalance safely, so no tasks were moved:")
            for problem in problems { progress.warn("  \(problem)") }
            return Outcome(refusing: problems)
        }
        if let warning = plan.downtimeWarning { progress.warn(warning.english) }
        var loop = OperationLoop<Rebalance>(session: nodes.session, progress: progress)
        loop.event = RunEvent.rebalance
        loop.decide = { if $0 == .cancel { $1.stop(.canceled) } }
        let rebalance = try await loop.run(Rebalance(plan, owner: .current()))
        for obstacle in rebalance.obstacles.map(\.message) {
            progress.warn("skep: reverted the move of \(obstacle)")
        }
        if !plan.moves.isEmpty {
            progress.note("\(rebalance.moved) of \(plan.moves.count) tasks moved")
        }
        return Outcome(of: rebalance)
    }

    /// Returns the problems that would block the rebalance or reduce the number of running
    /// replicas.
    private static func problems(_ forecast: Forecast, of plan: RebalancePlan) -> [String] {
        let short = forecast.services.filter {
            $0.lowest + (plan.downtimeWarning == nil ? 0 : 1) < min($0.before, $0.after)
        }
        return (forecast.rejections + forecast.obstacles.map(\.message)).uniqued()
            + short.map {
                """
                \($0.name): running replicas would temporarily drop from \($0.before) to \
                \($0.lowest)
                """
            }
    }

    private static func response(
        _ work: RebalancePlan,
        _ expected: ExpectedResult?,
        in store: Store
    )
        -> CommandReport
    {
        var response = CommandReport(
            schema: "skep.rebalance/2",
            list: "Moves",
            titles: work.moves.isEmpty ? [] : ["SERVICE", "FROM", "TO"]
        )
        let problems = expected.map { Self.problems($0.forecast, of: work) } ?? []
        response.facts = [
            .init(key: "Answer", value: .string(work.response.english)),
            .init(
                key: "Staying",
                value: .array(
                    work.rejections.map {
                        ["Service": .string($0.name), "Reason": .string($0.obstacle.message)]
                    }
                )
            ),
            .init(key: "Refusal", value: .refusal(problems)),
        ]
        func name(_ node: NodeID) -> String { store.node(node)?.displayName ?? node.description }
        response.rows = work.moves.map { move in
            CommandReport.Row(
                name: move.name,
                json: [
                    "Service": .string(move.name), "From": .string(name(move.from)),
                    "To": .string(name(move.to)),
                ],
                cells: [.init(move.name), .init(name(move.from)), .init(name(move.to))]
            )
        }
        response.remarks = work.rejections.map {
            .init("skipping \($0.name): \($0.obstacle.message)", .warning)
        }
        response.remarks += work.downtimeWarning.map { [.init($0.english, .warning)] } ?? []
        response.remarks += problems.map { .init($0, .bad) }
        response.remarks.append(.init(work.response.english, .dim))
        if let verdict = expected?.verdict {
            response.remarks.append(.init("expected result: \(verdict.message)", .dim))
        }
        return response
    }
}
