import ArgumentParser
import Basics
import ClusterSession
import Console
import ConsoleLoop
import SwarmModel

/// `skep rebalance`: moves as few tasks as possible, so that the nodes are level again.
struct RebalanceCommand: AsyncParsableCommand {
    static let configuration = CommandConfiguration(
        commandName: "rebalance",
        abstract: "Move the fewest tasks that level the nodes, each replacement first.",
        discussion: """
            Swarm moves nothing back to a node that has returned. This lays out services as Swarm would \
            lay them out anew, one task after the other: its replacement runs before it stops, and what \
            does not come to run is undone. A service that writes data moves only \
            if you name it, because its task must stop first.
            """
    )

    @Argument(help: "The only service that may move.")
    var service: String?

    @Flag(name: .customLong("dry-run"), help: "Say which tasks would move, and do nothing.")
    var isDryRun = false

    @Option(help: ArgumentHelp("Give up after so long.", valueName: "time"))
    var timeout: TimeLimit?

    @OptionGroup var output: OutputOptions
    @OptionGroup var target: TargetOptions

    func run() async throws {
        let progress = output.progress
        try await ScriptRun(target: target, progress: progress, timeout: timeout).run { session in
            let nodes = NodeWork(session: session, progress: progress)
            let work = try await plan(in: session)
            let end = try await carryOut(work, nodes)
            // What was put back may move now.
            guard work.takesBack, end == .done, !isDryRun else { return end }
            return try await carryOut(try await plan(in: session), nodes)
        }
    }

    private func plan(in session: any ClusterSession) async throws -> ClusterRebalance {
        try ClusterRebalance(of: service, in: await session.snapshot(), at: .current)
    }

    private func carryOut(_ plan: ClusterRebalance, _ nodes: NodeWork) async throws -> CommandEnd {
        let progress = nodes.progress
        progress.show("looking ahead: \(plan.answer)")
        let forecast = plan.isEmpty ? nil : try await nodes.session.rehearse(plan.script)
        if isDryRun {
            try output.print(Self.answer(plan, forecast), after: progress)
            return .done
        }
        if plan.takesBack {
            progress.note("what an earlier rebalance has left half done is put back first")
        } else {
            for stay in plan.refusals { progress.warn("\(stay.service) stays: \(stay.reason)") }
        }
        guard let forecast else {
            progress.note(plan.answer)
            return service == nil || plan.refusals.isEmpty ? .done : .failed
        }
        let troubles = Self.troubles(forecast, of: plan)
        guard troubles.isEmpty else {
            progress.warn("skep: nothing is moved:")
            for trouble in troubles { progress.warn("  \(trouble)") }
            return .failed
        }
        if let warning = plan.downtimeWarning { progress.warn(warning) }
        var work = plan
        try await nodes.follow(&work, named: "rebalance") { $0.words }
        for stay in work.undone {
            progress.warn("skep: \(stay.service) is as it was: \(stay.reason)")
        }
        if !work.moves.isEmpty {
            progress.note("\(work.moved) of \(work.moves.count) tasks moved")
        }
        return work.moved == work.moves.count ? .done : .failed
    }

    /// What would keep it from coming through with every replica that there is.
    private static func troubles(_ forecast: Forecast, of plan: ClusterRebalance) -> [String] {
        let short = forecast.services.filter {
            $0.lowest + (plan.downtimeWarning == nil ? 0 : 1) < min($0.before, $0.after)
        }
        return forecast.refusals + forecast.obstacles
            + short.map { "\($0.name): only \($0.lowest) of \($0.before) would run for a while" }
    }

    private static func answer(_ work: ClusterRebalance, _ forecast: Forecast?) -> Answer {
        var answer = Answer(
            schema: "skep.rebalance/1",
            list: "Moves",
            titles: work.moves.isEmpty ? [] : ["SERVICE", "FROM", "TO"]
        )
        let troubles = forecast.map { Self.troubles($0, of: work) } ?? []
        answer.facts = [
            .init(key: "Answer", value: .string(work.answer)),
            .init(
                key: "Staying",
                value: .array(
                    work.refusals.map {
                        ["Service": .string($0.service), "Reason": .string($0.reason)]
                    }
                )
            ),
            .init(key: "Troubles", value: .strings(troubles)),
        ]
        answer.rows = work.moves.map { move in
            Answer.Row(
                name: move.service,
                json: [
                    "Service": .string(move.service), "From": .string(move.from),
                    "To": .string(move.to),
                ],
                cells: [.init(move.service), .init(move.from), .init(move.to)]
            )
        }
        answer.remarks = work.refusals.map { .init("\($0.service) stays: \($0.reason)", .warning) }
        answer.remarks += work.downtimeWarning.map { [.init($0, .warning)] } ?? []
        answer.remarks += troubles.map { .init($0, .bad) }
        answer.remarks.append(.init(work.answer, .dim))
        if let forecast {
            let verdict = WhatIfQuestion.verdict(on: forecast)
            answer.remarks.append(.init("looking ahead: \(verdict.words)", .dim))
        }
        return answer
    }
}
