import ClusterSession
package import Grammar
import Localization
package import Operations
import Reports
package import SwarmModel

/// Moves all tasks off a node.
package struct DrainNode: Procedure, Hashable {
    package let name: String
    private let parallelism: UInt64?
    private let isStrict: Bool
    private var isImmediate = false
    private var stoppedInPlace: [String] = []
    /// Whether a dialog has shown the forecast, and its page asks the user at an obstacle.
    private var asksUser = false

    package init(_ arguments: DrainArguments) {
        name = arguments.name
        parallelism = arguments.drainOptions.parallel
        isStrict = arguments.safe
        isImmediate = arguments.now
        stoppedInPlace = arguments.stoppedInPlace
    }

    package init(_ name: String, confirmed options: SafeDrain.Options) {
        self.name = name
        parallelism = options.parallelism
        isStrict = options.isStrict
        asksUser = true
    }

    package var asksFirst: Bool { asksUser }

    package func options(for node: Node, accepting accepted: [RiskAcceptance]) -> SafeDrain.Options
    {
        var options = SafeDrain.Options(
            for: node,
            parallelism: parallelism,
            isStrict: isStrict,
            accepted: accepted
        )
        options.asksUser = asksUser
        return options
    }

    package var title: String? {
        "drain \(name)" + (isStrict ? " --safe" : "") + (isImmediate ? " --now" : "")
    }

    package func run(in context: RunContext) async throws -> Outcome {
        let nodes = context.nodes
        try await nodes.checkNames(in: context.accepted)
        let node = try await nodes.node(called: name)
        let accepted = context.accepted + (try await acceptStops(nodes))
        let runner = DrainRunner(
            wait: context.wait,
            options: options(for: node, accepting: accepted),
            isImmediate: isImmediate
        )
        if context.isDryRun { return try await report(of: node, runner) }
        try await context.session.writeGate.check()
        return try await runner.drain(node)
    }

    private func acceptStops(_ nodes: NodeRunner) async throws -> [RiskAcceptance] {
        let snapshot = await nodes.session.snapshot()
        let known = ServiceSelection(in: snapshot.store, nodes.progress)
        return try stoppedInPlace.map { name in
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
        let safe = isStrict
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
