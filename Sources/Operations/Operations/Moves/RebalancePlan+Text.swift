package import Localization

extension RebalancePlan {
    /// A warning if the user named a service whose tasks must stop before they move.
    package var downtimeWarning: LocalizedText? {
        moves.first(where: \.stopsFirst).map {
            "\($0.name): each task stops before its replacement starts"
        }
    }

    /// A one-sentence summary of the plan, with the number of tasks to move.
    package var response: LocalizedText {
        if moves.isEmpty {
            return rejections.isEmpty
                ? "The tasks are already balanced"
                : "No tasks can move"
        }
        return moves.count == 1
            ? "Balancing requires moving 1 task" : "Balancing requires moving \(moves.count) tasks"
    }
}
