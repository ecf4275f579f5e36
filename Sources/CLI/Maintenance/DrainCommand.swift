import ArgumentParser
import Basics
import ClusterSession
import Grammar
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// `skep drain`: moves all tasks off a node, optionally with a safe drain.
struct DrainCommand: ScriptCommand {
    static let configuration = CommandConfiguration(
        commandName: "drain",
        abstract: "Move all tasks off a node.",
        discussion: """
            Docker's own drain stops tasks before their replacements run. With --safe, each \
            replacement starts first, except for services that write data. No drain takes a \
            service off its data unless you accept that risk, and a safe drain also protects \
            the other services and the quorum.

            Examples:
              skep drain node3 --wait
              skep drain node3 --safe --dry-run
              skep drain node3 --stop-in-place db
              skep drain node3 --safe --accept data:cache
            """
    )

    @OptionGroup var arguments: DrainArguments

    @OptionGroup var probe: ProbeOptions
    @OptionGroup var change: ChangeOptions

    private var safe: Bool { arguments.safe }
    private var drainOptions: DrainOptions { arguments.drainOptions }

    func validate() throws {
        guard safe || change.isDryRun || !drainOptions.impliesSafeDrain else {
            throw ValidationError("--parallel and this --accept require --safe or --dry-run")
        }
    }

    func run(in console: HostingConsole?) async throws {
        try await change.run(in: console, probing: probe) { session, progress in
            let wait = change.wait || probe.url != nil
            let nodes = NodeRunner(session: session, progress: progress)
            try await drainOptions.checkNames(in: session)
            let node = try await nodes.node(called: arguments.name)
            let options = SafeDrain.Options(
                for: node,
                parallelism: drainOptions.parallel,
                accepted: drainOptions.accept + (try await stoppedInPlace(on: node, nodes))
            )
            let runner = DrainRunner(nodes: nodes, options: options)
            if change.isDryRun { return try await report(of: node, runner, progress) }
            try await session.writeGate.check()
            guard node.spec.availability != .drain || node.marker != nil else {
                if safe || wait { try await runner.waitUntilEmpty(node) }
                progress.note("\(node.displayName) is already drained")
                return .done
            }
            guard safe else {
                try await runner.drainPlainly(node, waits: wait)
                progress.note(
                    wait ? "\(node.displayName) is drained" : "\(node.displayName) is draining"
                )
                return .done
            }
            return try await Self.drain(node, runner)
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

    /// Drains a node safely, unless there is a risk that the user has not accepted.
    static func drain(_ node: Node, _ runner: DrainRunner, isDryRun: Bool = false) async throws
        -> SkepExitCode
    {
        let progress = runner.nodes.progress
        let risks = try await runner.risks(of: node).risks
        let refused = runner.refused(risks, on: node)
        guard refused.isEmpty else {
            progress.warn("skep: cannot drain \(node.displayName) safely:")
            for risk in refused { progress.warn("  \(risk.message)") }
            for fix in refused.flatMap(\.fixes) { progress.warn(fix.text.english) }
            let stoppable = refused.filter { $0.kind == .data }.compactMap(\.service).uniqued()
            if !stoppable.isEmpty {
                let options = stoppable.map { "--stop-in-place " + QuotedCommand.quoted($0) }
                progress.warn(
                    "To keep the data until the node is back, add \(options.joined(separator: " "))"
                )
            }
            let flags = Risk.acceptFlags(for: refused, node: node.displayName)
            progress.warn("To drain it anyway, add \(flags)")
            return .failed
        }
        for risk in risks where risk.kind == .downtime { progress.warn(risk.message) }
        if isDryRun { return .done }
        let drain = try await runner.drainSafely(node)
        for warning in drain.warnings { progress.warn(warning) }
        switch drain.phase {
        case .done:
            for obstacle in drain.obstacles {
                progress.warn("stopped without a replacement: \(obstacle.message)")
            }
            if drain.isLost { progress.warn("\(drain.name): \(drain.summary)") }
            progress.note(
                "\(drain.name) is drained\(drain.blocked.isEmpty && !drain.isLost ? ", safely" : "")"
            )
            return .done
        case .canceled where drain.blocked.isEmpty:
            progress.warn("skep: another client canceled the drain of \(drain.name)")
        case .canceled:
            progress.warn("skep: could not drain \(drain.name), so all specs were restored:")
            for obstacle in drain.obstacles { progress.warn("  \(obstacle.message)") }
        default: progress.warn("skep: \(drain.name): \(drain.summary)")
        }
        return .failed
    }

    private func report(
        of node: Node,
        _ runner: DrainRunner,
        _ progress: ProgressLine
    ) async throws -> SkepExitCode {
        // Only a safe drain has these options, so they imply --safe in a dry run.
        let safe = safe || drainOptions.impliesSafeDrain
        let (risks, expected) =
            try await safe ? runner.risks(of: node) : runner.plainRisks(of: node)
        var response = CommandReport(
            schema: "skep.drain/1",
            list: "Risks",
            titles: risks.isEmpty ? [] : ["", "RISK", "IMPACT"]
        )
        let refused =
            safe
            ? runner.refused(risks, on: node)
            : await runner.plan(draining: node).refusals.map(\.risk)
        let question = "\(safe ? "Safe drain of" : "Drain") node \(node.displayName)"
        response.facts = [
            .init(key: "Node", value: .string(node.displayName)),
            .init(key: "IsRefused", value: .bool(!refused.isEmpty)),
            .init(key: "IsSafe", value: .bool(safe)),
            .init(
                key: "Expected",
                value: refused.isEmpty ? expected.json(question: question) : .null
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
        if refused.isEmpty {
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
