package import ClusterSession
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

    /// The services that could not move.
    package var obstacles: [Obstacle] {
        moves.compactMap { move in move.obstacle.map { Obstacle($0, of: move.name) } }
    }

    package var warnings: [String] { moves.compactMap(\.replacementWarning?.english) }
}
