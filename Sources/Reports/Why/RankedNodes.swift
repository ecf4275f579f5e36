import ClusterSession
import Localization
import SwarmModel

/// The nodes in the scheduler's order: eligible nodes come first, starting with the best.
struct RankedNodes {
    let open: [PlacementReport.Row]
    let inOrder: [PlacementReport.Row]
    private let branches: [[String]: Int]
    private let usesBranches: Bool

    init(_ report: PlacementReport) {
        var branches: [[String]: Int] = [:]
        for row in report.rows { branches[row.branch, default: 0] += row.serviceTasks }
        self.branches = branches
        usesBranches = !report.preferences.isEmpty
        open = report.rows.enumerated().filter { $0.element.rejection == nil }
            .sorted { left, right in
                let one = Self.key(left.element, branches)
                let other = Self.key(right.element, branches)
                return one == other ? left.offset < right.offset : one < other
            }.map(\.element)
        inOrder = open + report.rows.filter { $0.rejection != nil }
    }

    private static func key(
        _ row: PlacementReport.Row,
        _ branches: [[String]: Int]
    ) -> (Int, Int, Int, Int) {
        let counted = row.recentFailures >= PlacementReport.countedFailures ? row.recentFailures : 0
        let branch = row.branch.isEmpty ? 0 : branches[row.branch] ?? 0
        return (branch, counted, row.serviceTasks, row.activeTasks)
    }

    /// Returns whether the scheduler ranks the two nodes equally.
    func isEqual(_ one: PlacementReport.Row, _ other: PlacementReport.Row) -> Bool {
        Self.key(one, branches) == Self.key(other, branches)
    }

    /// Returns the reason that a node ranks above the other eligible nodes.
    func reason(for row: PlacementReport.Row, _ cluster: ClusterState) -> LocalizedText {
        let others = open.filter { $0.node != row.node }
        guard !others.isEmpty else { return "the only eligible node" }
        if usesBranches, let own = branches[row.branch],
            others.contains(where: { branches[$0.branch] ?? 0 > own })
        {
            let name = row.branch.map { $0.isEmpty ? "none" : $0 }.joined(separator: "/")
            return "spread group \(name) has the fewest tasks of the service (\(own))"
        }
        if others.contains(where: { $0.recentFailures >= PlacementReport.countedFailures }),
            row.recentFailures < PlacementReport.countedFailures
        {
            return "fewer recent failures of the service"
        }
        if others.contains(where: { $0.serviceTasks > row.serviceTasks }),
            others.allSatisfy({ $0.serviceTasks >= row.serviceTasks })
        {
            return "fewest tasks of the service (\(row.serviceTasks))"
        }
        if others.contains(where: { $0.activeTasks > row.activeTasks }) {
            return "tied on tasks of the service, but fewest tasks overall (\(row.activeTasks))"
        }
        return "tied with other nodes, which are used in rotation"
    }
}
