import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders the progress of a safe drain.
struct DrainText {
    let run: ShownOperation<SafeDrain>
    let width: Int

    private var drain: OperationRunner<SafeDrain> { run.runner }

    func lines() -> [Line] {
        var text = Description()
        text.respond(state.message, state.role)
        text.section(
            drain.options.isStrict
                ? "Safe drain of node \(drain.name)"
                : "\("Drain" as LocalizedText) node \(drain.name)"
        )
        text.line(counter("Moved", drain.moved))
        text.line(counter("Healthy elsewhere", drain.healthy))
        if let rejection = drain.lastError, !drain.phase.isOver {
            text.field("Retrying", rejection, .warn)
        }
        text.section("Services")
        if drain.moves.isEmpty { text.line(Line("  no tasks need to move", .dim)) }
        for item in drain.moves {
            text.line(line(item))
            guard let reason = item.obstacle?.text ?? item.replacementWarning else { continue }
            for row in reason.safe.wrapped(toWidth: max(20, width - 8)) {
                text.line(Line("      " + row, .warn))
            }
        }
        if !drain.stopping.isEmpty {
            let names = Amount.list(drain.stopping)
            text.line(Line("  stopped by the drain and not replaced: \(names)", .dim))
        }
        if !drain.bound.isEmpty {
            text.line(Line("  down until the node returns: \(Amount.list(drain.bound))", .warn))
        }
        if !drain.jobs.isEmpty {
            text.line(Line("  waiting for jobs to finish: \(Amount.list(drain.jobs))", .dim))
        }
        text.line(Line())
        for message in notes { text.line(Line("  " + message.safe, .dim)) }
        return text.lines(width: width)
    }

    private var state: (message: LocalizedText, role: StyleRole) {
        if let failure = run.failure { return (failure, .bad) }
        return switch drain.phase {
        case .pausing: ("pausing the node", .progress)
        case .moving: ("moving tasks to other nodes", .progress)
        case .held:
            ("paused: some services cannot move · r: retry · D: drain anyway · x: cancel", .warn)
        case .draining: ("draining the remaining tasks", .progress)
        case .canceling: ("restoring the services and the node", .warn)
        case .done where run.isRunning: ("waiting for the replacements", .progress)
        case .done where drain.isLost:
            ("the node is not ready: Swarm replaces its tasks as in a node failure", .warn)
        case .done where !drain.blocked.isEmpty:
            ("the node is drained; tasks that could not move were stopped", .warn)
        case .done: ("the node is drained", .ok)
        case .canceled:
            ("canceled: services and node restored; moved tasks stay on their new nodes", .warn)
        case .failed(let reason): (reason.text, .bad)
        }
    }

    private func counter(_ name: LocalizedText, _ count: Int) -> Line {
        let fraction = drain.total == 0 ? 1 : Double(count) / Double(drain.total)
        return Line("  " + name.safe.padded(toWidth: 18), .dim)
            + Line(progress: fraction, width: max(8, min(30, width - 40)))
            + Line(" \(count) of \(drain.total)", .text)
    }

    private func line(_ item: TaskMove) -> Line {
        var line: Line = [
            item.state.symbol, Span(item.name.safe.spaced(toWidth: 24), .text),
            Span(
                "\(item.count - item.left) of \(item.count) moved, \(item.healthy) healthy",
                .text
            ),
        ]
        if !item.allowsOverlap { line += Span("  stop-first", .warn) }
        if item.obstacle != nil { line += Span("  cannot move:", .bad) }
        if item.waitsForUpdate { line += Span("  waiting for its update", .dim) }
        return line
    }

    private var notes: [LocalizedText] {
        [
            "skep pauses the node, adds a temporary constraint to each service, and replaces "
                + "\(drain.options.parallelism) of its tasks at a time. Each replacement starts first, "
                + "except for services that write data."
        ]
    }
}

extension TaskMove.State {
    var symbol: Span {
        switch self {
        case .waiting: Span("  · ", .dim)
        case .moving, .restoring(nil): Span("  … ", .progress)
        case .moved: Span("  ✓ ", .ok)
        case .restoring, .blocked: Span("  ✗ ", .bad)
        }
    }
}
