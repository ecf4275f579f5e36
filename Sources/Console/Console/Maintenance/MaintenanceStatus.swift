import Basics
import Localization
import Operations
import Procedures
import Reports
import SwarmModel

/// The state of a cluster's maintenance, from its record and from this console's subcommands.
struct MaintenanceStatus: Sendable {
    /// The latest plan, or `nil` if the cluster has no maintenance and this console has run none.
    let plan: MaintenancePlan?
    /// The unfinished maintenance in the cluster, whichever skep runs it.
    let claim: Claim?
    /// This console's subcommands for the maintenance, oldest first.
    let runs: [(id: OperationID, run: SubcommandRun)]
    /// The subcommand that processes the nodes now.
    let active: (id: OperationID, run: SubcommandRun)?
    /// Whether the last subcommand refused to start, so that only this machine has the plan.
    let isRefused: Bool

    init(_ subcommands: SubcommandFeature, in cluster: ClusterState, now: Moment) {
        runs = subcommands.runs.filter(\.run.call.isMaintenance)
        claim = Claim(ofMaintenanceIn: cluster.store, now: now)
        let latest = runs.last { $0.run.plan != nil }
        active = latest?.run.isRunning == true ? latest : nil
        plan = active?.run.plan ?? MaintenanceRecord(in: cluster.store)?.plan ?? latest?.run.plan
        isRefused =
            claim == nil && runs.last?.run.plan?.hasStarted == false
            && runs.last?.run.exitCode == .failed
    }

    var current: MaintenancePlan.Stop? { plan?.current }
    var isBusy: Bool { runs.contains(where: \.run.isRunning) }
    /// Whether the run has stopped before its last node, and can continue.
    var isInterrupted: Bool { !isBusy && (isRefused || claim?.state == .interrupted) }
    var risks: [RiskAcceptance] {
        isInterrupted ? runs.last?.run.risks.map(\.acceptance).uniqued() ?? [] : []
    }

    /// Why this console cannot steer the run now, or `nil` if it can.
    var controlRejection: LocalizedText? {
        if active != nil || isInterrupted { return nil }
        if isBusy { return "the last request is still in progress" }
        return claim?.owner.map { "\($0.author) is running this maintenance" }
            ?? "no maintenance is in progress"
    }

    var retryRejection: LocalizedText? {
        controlRejection ?? (isInterrupted ? nil : "the maintenance is in progress")
    }

    var skipRejection: LocalizedText? {
        if let controlRejection { return controlRejection }
        if isRefused { return "the maintenance has not started" }
        // Killing the command, such as a package upgrade, could damage the node.
        let isCommandRunning =
            active != nil && current?.step == .running && active?.run.question == nil
        return isCommandRunning ? "the command is still running" : nil
    }
}

extension ConsoleModel {
    var shownMaintenance: MaintenanceStatus? {
        guard case .text(let page) = pages.top.body, page.content == .maintenance, let cluster
        else { return nil }
        return MaintenanceStatus(subcommands, in: cluster, now: clusterNow)
    }
}
