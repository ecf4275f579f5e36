import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders the maintenance board: the nodes, the quorum, the moving tasks and the output.
struct MaintenanceText {
    let maintenanceStatus: MaintenanceStatus
    let cluster: ClusterState
    let problems: [Finding]
    let size: Size

    private var store: Store { cluster.store }

    func lines() -> [Line] {
        // The headline and the quorum have their own lines.
        let shown = problems.filter { $0.kind != .maintenance && $0.kind != .managers }.prefix(2)
        var lines = wrapped([headline] + shown.map(\.line))
        if let plan = maintenanceStatus.plan { lines += nodes(of: plan) + wrapped([quorum]) }
        let moving = movingTasks
        if !moving.isEmpty {
            let room = max(1, (size.rows - lines.count) / 2 - 1)
            lines += [Line("Moving tasks (\(moving.count))", .heading)] + moving.prefix(room)
        }
        // The newest lines fill the rest of the screen, so that the nodes stay visible.
        let room = max(3, size.rows - lines.count - 1)
        let current = maintenanceStatus.runs.flatMap { id, run in
            // A later request has answered the errors of an earlier one.
            let isOutdated = !run.isRunning && id != maintenanceStatus.runs.last?.id
            return run.lines.suffix(room).filter { !isOutdated || $0.spans.first?.role != .warn }
        }
        let output = wrapped(Array(current.suffix(room)))
        return output.isEmpty ? lines : lines + [Line("Output", .heading)] + output.suffix(room)
    }

    private func wrapped(_ lines: [Line]) -> [Line] {
        lines.flatMap { $0.wrapped(toWidth: size.columns, indent: 2) }
    }

    private var headline: Line {
        if let run = maintenanceStatus.active?.run, let stop = maintenanceStatus.current {
            if run.question != nil {
                return Line(
                    "\(stop.name) is drained. Do the work on it, then press Enter.",
                    .accent,
                    .bold
                )
            }
            if run.isPaused, stop.step == .waiting {
                return Line("▲ Paused before \(stop.name). Press p to continue.", .warn)
            }
            let isCommand = stop.step == .running && run.plan?.command.isEmpty == false
            let status =
                isCommand
                ? localized("\(stop.name) is drained, and the command is running").safe : run.status
            let line =
                status.isEmpty ? Line("checking the nodes …", .progress) : Line(status, .progress)
            return run.isPaused ? line + Line(" · pauses before the next node", .warn) : line
        }
        if maintenanceStatus.isBusy { return Line("running …", .progress) }
        if maintenanceStatus.isRefused {
            return maintenanceStatus.risks.isEmpty
                ? Line("✗ Not started. r: check again · x: cancel", .bad)
                : Line(
                    "✗ Not started because of a risk. r: check again · D: accept it · x: cancel",
                    .bad
                )
        }
        if !maintenanceStatus.risks.isEmpty {
            return Line(
                "✗ Stopped by a risk. r: check again · D: accept it · s: skip the node",
                .bad
            )
        }
        if maintenanceStatus.isInterrupted {
            return Line(
                "✗ Stopped at \(maintenanceStatus.current?.name ?? ""). r: retry · s: skip the node · x: cancel",
                .bad
            )
        }
        if let owner = maintenanceStatus.claim?.owner {
            return Line("\(owner.author) is running this maintenance", .progress)
        }
        guard let plan = maintenanceStatus.plan else {
            return Line(
                "No maintenance is in progress. To start one, mark nodes in :nodes with Space and press W.",
                .dim
            )
        }
        let done = plan.stops.count { $0.step == .done && $0.isSkipped != true }
        return plan.current == nil
            ? Line("✓ The maintenance is complete: \(done) of \(plan.stops.count) nodes done.", .ok)
            : Line("▲ The maintenance has ended: \(done) of \(plan.stops.count) nodes done.", .warn)
    }

    /// The rows around the current node.
    private func nodes(of plan: MaintenancePlan) -> [Line] {
        let room = max(3, size.rows / 3)
        let first = max(0, min(plan.doneCount - 1, plan.stops.count - room))
        var table = TextColumns(["", "NODE", "ROLE", "STATUS", "TASKS", "STEP"], trailing: [4])
        for stop in plan.stops.dropFirst(first).prefix(room) {
            let node = NodeID(stop.id).flatMap { store.node($0) }
            let nodeRole = node?.manager.map { $0.isLeader ? "leader" : "manager" } ?? "worker"
            let state =
                node.map { "\($0.status.state.rawValue), \($0.spec.availability.rawValue)" } ?? "-"
            let (symbol, step, role) = look(of: stop, isCurrent: stop == plan.current)
            table.add([
                Span(symbol, role), Span(stop.name.safe), Span(nodeRole.safe, .dim),
                Span(state.safe, node?.status.state == .ready ? .text : .bad),
                Span(SafeText(node.map { cluster.servingTasks(on: $0.id) } ?? 0)), Span(step, role),
            ])
        }
        let hidden =
            plan.stops.count > room
            ? [Line("  \(plan.doneCount) of \(plan.stops.count) nodes are done", .dim)] : []
        return table.lines + hidden
    }

    private func look(of stop: MaintenancePlan.Stop, isCurrent: Bool) -> (
        SafeText, LocalizedText, StyleRole
    ) {
        if stop.isSkipped == true { return ("-", "skipped", .warn) }
        let hasEnded =
            maintenanceStatus.claim == nil && !maintenanceStatus.isBusy
            && !maintenanceStatus.isRefused
        if hasEnded, stop.step != .done { return ("-", "not done", .dim) }
        let step: LocalizedText =
            switch stop.step {
            case .waiting: "waiting"
            case .draining: "draining"
            case .running:
                maintenanceStatus.active?.run.question == nil
                    ? "drained, work in progress" : "drained, waiting for you"
            case .broken: "the command failed"
            case .returning: "waiting for the node"
            case .settling: "waiting for the services"
            case .done: "done"
            }
        if stop.step == .done { return ("✓", step, .ok) }
        if !isCurrent || maintenanceStatus.isRefused { return ("·", step, .dim) }
        return maintenanceStatus.isInterrupted ? ("✗", step, .bad) : ("◐", step, .progress)
    }

    private var quorum: Line {
        let managers = cluster.snapshot.managers
        let role: StyleRole = managers.hasQuorum ? (managers.tolerance == 0 ? .warn : .ok) : .bad
        return Line(
            "  Quorum: \(managers.reachable) of \(managers.total) managers are reachable, and \(managers.quorum) are required",
            role
        )
    }

    /// The tasks that have yet to leave the current node, and their replacements.
    private var movingTasks: [Line] {
        guard maintenanceStatus.claim != nil, let stop = maintenanceStatus.current,
            [.draining, .running, .settling].contains(stop.step), let node = NodeID(stop.id)
        else {
            return []
        }
        let present = store.tasks(on: node)
        let leaving = stop.step == .draining ? present.filter(\.isLive) : []
        let starting = present.map(\.serviceID).uniqued().filter {
            store.tally(of: $0).running < store.tally(of: $0).desired
        }
        .flatMap { store.tasks(of: $0) }.filter { $0.isLive && $0.isDesired && $0.state < .running }
        return (starting + leaving.filter { task in !starting.contains { $0.id == task.id } }).map {
            task in
            let look = TaskAppearance(task, in: cluster)
            return [
                Span("  " + look.symbol + " ", look.role),
                Span(cluster.slotName(of: task).spaced(toWidth: 32)),
                Span((task.nodeID.map(cluster.nodeName) ?? "-").spaced(toWidth: 12)),
                Span(look.word.safe, look.role),
            ]
        }
    }
}
