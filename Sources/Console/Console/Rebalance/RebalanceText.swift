import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// Renders the progress of a rebalance.
struct RebalanceText {
    let run: ShownOperation<Rebalance>
    let cluster: ClusterState
    let width: Int

    private var rebalance: OperationRunner<Rebalance> { run.runner }

    func lines() -> [Line] {
        var text = Description()
        text.respond(response.message, response.role)
        if let rejection = rebalance.lastError, !rebalance.phase.isOver {
            text.field("Retrying", rejection, .warn)
        }
        text.section("Tasks, in order")
        if rebalance.items.isEmpty { text.line(Line("  no tasks need to move", .dim)) }
        for item in rebalance.items { text.line(line(item)) }
        if !rebalance.plan.rejections.isEmpty {
            text.section("Unbalanced services that cannot move")
            for rejection in rebalance.plan.rejections { text.line(Self.line(rejection)) }
        }
        text.line(Line())
        for message in Self.notes { text.line(Line("  " + message.safe, .dim)) }
        return text.lines(width: width)
    }

    private var response: (message: LocalizedText, role: StyleRole) {
        if let failure = run.failure { return (failure, .bad) }
        let (moved, total) = (rebalance.moved, rebalance.items.count)
        let staying = rebalance.blocked.count
        switch rebalance.phase {
        case .moving: return ("\(moved) of \(total) moved", .progress)
        case .canceling: return ("canceling: restoring the current service", .warn)
        case .done where staying > 0:
            return ("\(moved) of \(total) moved; the failed moves were reverted", .warn)
        case .done: return ("rebalance complete: \(Amount.count(moved, "task")) moved", .ok)
        case .canceled: return ("canceled: moved tasks stay on their new nodes", .warn)
        case .stopped(let reason): return (LocalizedText(named: reason), .bad)
        }
    }

    private func line(_ item: Rebalance.Item) -> Line {
        var line: Line = [
            item.state.symbol, Span(item.move.name.safe.spaced(toWidth: 24) + " ", .text),
            Span(cluster.nodeName(item.move.from) + " → " + cluster.nodeName(item.to), .accent),
        ]
        if let obstacle = item.state.obstacle { line += Span("  " + obstacle.text.safe, .warn) }
        return line
    }

    static func line(_ rejection: RebalancePlan.Rejection) -> Line {
        [
            Span("  " + rejection.name.safe.spaced(toWidth: 26) + " ", .text),
            Span(rejection.obstacle.text, .warn),
        ]
    }

    private static var notes: [LocalizedText] {
        [
            "Swarm does not rebalance automatically. For each move, skep pauses the source node and adds "
                + "a temporary constraint until one task is replaced. Slot numbers do not change."
        ]
    }
}
