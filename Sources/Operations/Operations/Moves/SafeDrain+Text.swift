import ClusterSession
import Localization

// The progress of a safe drain as the subcommands print it.
extension SafeDrain {
    /// The progress on one line, such as `moving api and web: 2 of 5 tasks moved, 2 healthy
    /// elsewhere`.
    package var summary: String {
        switch phase {
        case .pausing: return "pausing the node"
        case .moving:
            let open = moves.filter { !$0.state.isOver }
            let names = Amount.list(open.map(\.name), limit: 3)
            if !open.isEmpty, open.allSatisfy(\.waitsForUpdate) {
                return "waiting for the update of \(names)"
            }
            let count = Amount.count(total, "task")
            return "moving\(open.isEmpty ? "" : " " + names): "
                + "\(moved) of \(count) moved, \(healthy) healthy elsewhere"
        case .held: return "some services cannot move"
        case .draining where protectsRun:
            return "waiting for \(Amount.list(jobs, limit: 3)) to exit; --accept job does not wait"
        case .draining:
            return "draining the remaining tasks"
                + (jobs.isEmpty
                    ? "" : ", and waiting for \(Amount.list(jobs, limit: 3)) to complete")
        case .canceling: return "restoring the services and the node"
        case .done:
            return isLost ? "the node went down before the drain finished" : "the node is drained"
        case .canceled: return "services and node restored; moved tasks stay on their new nodes"
        case .failed(let reason): return reason.text.english
        }
    }

    package var status: String { "\(name): \(summary)" }

    /// One line for each service that could not move, and whose tasks the drain has stopped.
    package var stopNotes: [String] {
        moves.compactMap { move in
            guard let cause = move.obstacle else { return nil }
            let isLost = move.lacksRoom || obstacles.contains { $0.service == move.name }
            return
                "stopped \(isLost ? "without a" : "before its") replacement: \(move.name): \(cause.message)"
        }
    }

    package var warnings: [String] { moves.compactMap(\.replacementWarning?.english) }
}
