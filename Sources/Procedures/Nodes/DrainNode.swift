import ClusterSession
package import Grammar
import Localization
import Operations
import Reports
import SwarmModel

/// Moves all tasks off a node.
package struct DrainNode: Procedure {
    private let arguments: DrainArguments

    package init(_ arguments: DrainArguments) { self.arguments = arguments }

    package var asksFirst: Bool { false }

    package func run(in context: RunContext) async throws -> Outcome {
        let nodes = context.nodes
        try await nodes.checkNames(in: context.accepted)
        let node = try await nodes.node(called: arguments.name)
        let options = SafeDrain.Options(
            for: node,
            parallelism: arguments.drainOptions.parallel,
            isStrict: arguments.safe,
            accepted: context.accepted + (try await stoppedInPlace(on: node, nodes))
        )
        let runner = DrainRunner(wait: context.wait, options: options, isImmediate: arguments.now)
        if context.isDryRun { return try await report(of: node, runner) }
        try await context.session.writeGate.check()
        return try await runner.drain(node)
    }

    private func stoppedInPlace(on node: Node, _ nodes: NodeRunner) async throws -> [RiskAcceptance]
    {
        let snapshot = await nodes.session.snapshot()
        let known = ServiceSelection(in: snapshot.store, nodes.progress)
        return try arguments.stoppedInPlace.map { name in
            let service = try known.one(name)
            let location = DataLocation(of: service, in: snapshot.store, now: snapshot.now)
            if let warning = location.discardWarning { throw RunError(warning.english) }
            guard location.staysWithData || !location.uncertainData.isEmpty else {
                throw RunError(
                    "\(service.name) does not stay with local data, so the drain moves it. Remove --stop-in-place \(name)."
                )
            }
            return RiskAcceptance(stoppingInPlace: service.name)
        }
    }

    private func report(
        of node: Node,
        _ runner: DrainRunner
    ) async throws -> Outcome {
        let safe = arguments.safe
        let check = try await DrainCheck(of: node, by: runner, needsForecast: true)
        let (risks, refused) = (check.risks, check.refused)
        var response = CommandReport(
            schema: "skep.drain/2",
            list: "Risks",
            titles: risks.isEmpty ? [] : ["", "RISK", "IMPACT"]
        )
        let question = "\(safe ? "Safe drain of" : "Drain") node \(node.displayName)"
        response.facts = [
            .init(key: "Node", value: .string(node.displayName)),
            .init(key: "Refusal", value: .refusal(refused.map(\.message))),
            .init(key: "IsSafe", value: .bool(safe)),
            .init(
                key: "Expected",
                value: (refused.isEmpty ? check.expected?.json(question: question) : nil) ?? .null
            ),
        ]
        response.rows = risks.map { risk in
            let isRefused = refused.contains(risk)
            return CommandReport.Row(
                name: risk.kind.rawValue,
                json: [
                    "Kind": .string(risk.kind.rawValue), "Message": .string(risk.message),
                    "IsAccepted": .bool(!isRefused),
                ],
                cells: [
                    .init(isRefused ? "✗" : "▲", isRefused ? .bad : .warning),
                    .init(risk.kind.rawValue), .init(risk.message),
                ]
            )
        }
        var remarks = ["expected result of a \(safe ? "safe " : "")drain: "]
        if refused.isEmpty, let expected = check.expected {
            remarks[0] += expected.verdict.message
            remarks += expected.forecast.services.map { outlook in
                "\(outlook.name): \(outlook.before) running now, at least "
                    + "\(outlook.lowest) during the drain, \(outlook.after) afterward"
            }
        } else {
            let flags = Risk.acceptFlags(for: refused, node: node.displayName)
            remarks[0] += "The drain does not start unless you add \(flags)"
        }
        response.remarks = remarks.map { .init($0, .dim) }
        var outcome = refused.isEmpty ? Outcome.done : Outcome(refusing: refused.map(\.message))
        outcome.report = response
        return outcome
    }
}
