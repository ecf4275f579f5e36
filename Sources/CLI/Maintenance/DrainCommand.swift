import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// `skep drain`: moves all tasks off a node.
struct DrainCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move all tasks off a node.",
        discussion: """
            Starts each replacement first where it can, waits for running jobs, and then stops the \
            rest. It refuses if a service would lose its last task or leave its data, unless you \
            accept that risk. It exits with 0 when the node is empty and the replacements run.

            Examples:
              skep drain node3
              skep drain node3 --dry-run
              skep drain node3 --stop-in-place db
              skep drain node3 --now --accept data:cache
            """
    )

    @OptionGroup var arguments: DrainArguments

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var change: NodeOptions<DetachOption>

    private var drainOptions: DrainOptions { arguments.drainOptions }

    func validate() throws {
        try change.waiting.reject(with: ["--probe": probe.url != nil])
        if change.waiting.detach, !arguments.now {
            throw ValidationError(
                "skep must stay to move the tasks, so remove --detach, or add --now to stop them at once"
            )
        }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(in: console, probing: probe) { session, progress in
            let nodes = NodeRunner(session: session, progress: progress)
            try await drainOptions.checkNames(in: session)
            let node = try await nodes.node(called: arguments.name)
            let options = SafeDrain.Options(
                for: node,
                parallelism: drainOptions.parallel,
                isStrict: arguments.safe,
                accepted: drainOptions.accept + (try await stoppedInPlace(on: node, nodes))
            )
            let runner = DrainRunner(
                wait: change.wait(in: session, progress).following(change.waiting),
                options: options,
                isImmediate: arguments.now
            )
            if change.isDryRun { return try await report(of: node, runner, progress) }
            try await session.writeGate.check()
            return try await runner.drain(node)
        }
    }

    private func stoppedInPlace(on node: Node, _ nodes: NodeRunner) async throws -> [RiskAcceptance]
    {
        let snapshot = await nodes.session.snapshot()
        let known = ServiceSelection(in: snapshot.store, nodes.progress)
        return try arguments.stoppedInPlace.map { name in
            let service = try known.one(name)
            let location = DataLocation(of: service, in: snapshot.store, now: snapshot.now)
            if let warning = location.discardWarning { throw CLIError(warning.english) }
            guard location.staysWithData || !location.uncertainData.isEmpty else {
                throw CLIError(
                    "\(service.name) does not stay with local data, so the drain moves it. Remove --stop-in-place \(name)."
                )
            }
            return RiskAcceptance(stoppingInPlace: service.name)
        }
    }

    private func report(
        of node: Node,
        _ runner: DrainRunner,
        _ progress: ProgressLine
    ) async throws -> SkepExitCode {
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
        try change.output.print(response, after: progress)
        return refused.isEmpty ? .done : .failed
    }
}

extension DrainOptions {
    /// - Throws: an error if `--accept` names an unknown service or node, which is probably a typo.
    func checkNames(in session: any ClusterSession) async throws {
        let store = await session.snapshot().store
        let names = store.services.map(\.name) + store.nodes.map(\.displayName)
        for acceptance in accept where acceptance.name.map(names.contains) == false {
            throw CLIError("--accept \(acceptance): no service or node has that name")
        }
    }
}
