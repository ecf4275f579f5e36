import Cells
import Reports

/// The geometry and scroll range of the replica map.
struct MapLayout {
    let scale: MapScale
    let body: Rect
    /// The area of the legend, which is empty if the legend does not fit.
    let legend: Rect
    /// The total number of rows, and the number of visible rows.
    let rowCount: Int
    let height: Int

    init(_ cluster: ClusterState, in pane: Rect) {
        let area = PaneLayout(pane).inner
        scale = MapScale.fitting(cluster, in: area.splitBottom(1).rest)
        (body, legend) = area.splitBottom(area.rows >= 4 ? 1 : 0)
        let nodes = cluster.nodeOrder.count
        (rowCount, height) =
            switch scale {
            case .matrix: (cluster.serviceOrder.count, body.rows - (body.rows >= 3 ? 1 : 0))
            case .strips: (nodes, body.rows)
            case .nodes: ((nodes + body.columns - 1) / max(1, body.columns), body.rows)
            }
    }

    /// The maximum scroll offset, in rows.
    var lastTop: Int { max(0, rowCount - height) }
}

extension ConsoleModel {
    mutating func moveInMap(_ movement: Movement, of dashboard: DashboardPage) {
        guard let cluster = shownCluster else { return }
        let map = MapLayout(
            cluster,
            in: DashboardLayout(dashboard, in: layout.content).rect(of: .map)
        )
        let top = min(dashboard.mapTop, map.lastTop)
        let target = movement.target(from: top, count: map.rowCount, height: map.height)
        changeDashboard { $0.mapTop = min(max(0, target), map.lastTop) }
    }
}
