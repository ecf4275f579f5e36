import Basics
import ClusterSession
import Localization
import NodeAccess
import Operations
import Reports
import SwarmModel

/// The risks of a drain, which its dry run and its real run share.
struct DrainCheck {
    private(set) var risks: [Risk] = []
    /// The risks that need consent, and lack it.
    private(set) var refused: [Risk] = []
    /// The result if the user accepts every risk, or `nil` if an optional forecast has failed.
    private(set) var expected: ExpectedResult?
    /// The refusals that any change of the node would meet, which have their own advice.
    private var refusals: [Refusal] = []

    init(
        of node: Node,
        by runner: DrainRunner,
        for requester: Claim.Kind = .drain,
        needsForecast: Bool
    ) async throws {
        let (session, progress, options) = (runner.session, runner.progress, runner.options)
        let snapshot = await session.snapshot()
        let store = snapshot.store
        let inventories = await NodeEngines.inventories(
            for: Risk.replicatedServices(on: node, in: store),
            in: session
        )
        let plan = NodeRequest(.availability(.drain), of: node.id).plan(
            in: snapshot,
            accepting: options.accepted,
            inventories: inventories
        )

        progress.show("computing the forecast for \(node.displayName)", changes: [])
        var forecast: Forecast?
        do throws(EngineError) {
            if runner.isImmediate {
                forecast = try await session.forecast(ForecastRequest(plan.simulatedWrites))
            } else if !options.asksUser {
                forecast = try await session.rehearse(Risk.dryRun(draining: node, options))
            }
        } catch {
            if needsForecast { throw error }
            progress.warn("The expected result is unknown: \(error.message)")
        }

        if runner.isImmediate {
            refusals = plan.refusals
        } else if options.isStrict {
            risks = Risk.all(
                draining: node,
                in: snapshot,
                forecast: forecast,
                inventories: inventories
            )
            // A dialog has shown the other risks, and the drain's page asks if a task cannot move.
            if options.asksUser { risks.removeAll { $0.kind != .data } }
        } else {
            refusals = plan.refusals.filter { $0.risk.kind == .data }
            let losses =
                Risk.losses(on: node, in: store) + (forecast?.obstacles ?? []).map { Risk($0) }
            // The plan knows more about data than a simulated copy does.
            risks = losses.filter { $0.kind != .data }
        }
        risks.removeAll { options.accepted.stopsInPlace($0.service ?? "") }
        if !runner.isImmediate {
            risks = Risk.operations(on: node, in: snapshot, for: requester) + risks
        }
        refused =
            refusals.map(\.risk)
            + risks.filter { !options.accepted.accepts($0, on: node.displayName) }
        risks = refusals.map(\.risk) + risks

        forecast?.obstacles = []
        expected = forecast.map {
            ExpectedResult($0, before: store, inventories: inventories, progress)
        }
        if options.isStrict { return }
        let awaited = runner.isImmediate ? [] : runner.awaitedRuns(on: node, in: store)
        // The forecast does not wait for a run, because it cannot know how long that takes.
        let explained = awaited + risks.dropFirst(refusals.count).compactMap(\.service)
        risks += (expected?.warnings ?? []).filter { warning in
            !explained.contains(warning.service ?? "")
                && !refused.contains { $0.cause == warning.cause && $0.service == warning.service }
        }
        risks += Risk.spreadReleases(from: node, besides: risks, in: snapshot)
    }

    /// Prints each refused risk, and the ways around it.
    func explainRefusal(of node: Node, by runner: DrainRunner) {
        let (progress, name) = (runner.progress, node.displayName)
        for refusal in refusals { progress.warn("skep: \(refusal.message)") }
        let others = refused.dropFirst(refusals.count)
        guard !others.isEmpty else { return }
        progress.warn("skep: cannot drain \(name) safely:")
        for risk in others { progress.warn("  \(risk.message)") }
        for fix in others.flatMap(\.fixes) { progress.warn(fix.text.english) }
        let stoppable = others.filter { $0.kind == .data }.compactMap(\.service).uniqued()
        if !stoppable.isEmpty {
            let options = stoppable.map { "--stop-in-place " + QuotedCommand.quoted($0) }
            progress.warn(
                "To keep the data until the node is back, add \(options.joined(separator: " "))"
            )
        }
        progress.warn("To drain it anyway, add \(Risk.acceptFlags(for: refused, node: name))")
    }
}
