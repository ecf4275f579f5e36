import Cells

/// The positions of the dashboard's panes.
///
/// A pane without a position is hidden.
struct DashboardLayout: Hashable, Sendable {
    private var areas: [DashboardPage.Pane: Rect] = [:]
    /// The rows for update progress and the latest events, if the events pane is hidden.
    private(set) var ticker = Self.nowhere

    private static let nowhere = Rect(row: 0, column: 0, rows: 0, columns: 0)
    private static let least = PaneLayout.fewestFramedRows

    init(_ dashboard: DashboardPage, in content: Rect) {
        // Require 99 columns, not 100, so that each half of a split 200-column screen shows all
        // panes despite the divider.
        if content.columns >= 99, content.rows >= 18 {
            spread(dashboard, in: content)
        } else {
            stack(dashboard, in: content)
        }
    }

    /// Shows the services above the nodes, which give way to any other pane that has the focus.
    private mutating func stack(_ dashboard: DashboardPage, in content: Rect) {
        let second = dashboard.focus == .services ? .nodes : dashboard.focus
        var panes = content
        let serviceRows = max(Self.least, dashboard.services.count + 3)
        let nodeRows = max(Self.least, dashboard.nodes.count + 3)
        // On a short screen, such as below a lesson, the nodes matter more than the latest events.
        let rest = content.rows - serviceRows
        if second == .nodes, content.columns >= 50, content.rows < 20, rest > Self.least {
            (panes, ticker) = content.splitBottom(min(2, max(0, rest - nodeRows)))
            return set(.services, .nodes, to: panes.splitBottom(min(nodeRows, rest)))
        }
        if content.rows >= 9, second == .nodes {
            (panes, ticker) = content.splitBottom(content.rows >= 20 ? 3 : 2)
        }
        guard content.columns >= 50, content.rows >= 14 else {
            areas[dashboard.focus] = panes
            return
        }
        let lower =
            second == .nodes
            ? max(
                Self.least,
                min(nodeRows, panes.rows / 2, panes.rows - dashboard.urgentRows)
            )
            : panes.rows * 11 / 20
        set(.services, second, to: panes.splitBottom(lower))
    }

    /// Shows the services at full width, the nodes next to the map, and then the events and logs.
    private mutating func spread(_ dashboard: DashboardPage, in content: Rect) {
        let (least, services) = (Self.least, dashboard.services.count)
        let height = dashboard.split.upper.map { content.rows * $0 / 100 }
        let fitting = max(min(max(6, services + 3), content.rows * 2 / 5), dashboard.urgentRows)
        let (upper, rest) = content.splitTop(
            min(max(least, height ?? fitting), content.rows - 2 * least)
        )
        // The map needs one row per service, a heading and a legend.
        let desired = max(dashboard.nodes.count + 3, services + 4)
        let (middle, lower) = rest.splitTop(max(least, min(desired, rest.rows * 11 / 20)))
        let left = content.columns * dashboard.split.left / 100
        areas[.services] = upper
        set(.nodes, .map, to: middle.splitLeft(left))
        if lower.rows >= 2 * least {
            set(.events, .logs, to: lower.splitTop(max(least, min(10, lower.rows / 2))))
        } else {
            set(.events, .logs, to: lower.splitLeft(left))
        }
    }

    private mutating func set(
        _ one: DashboardPage.Pane,
        _ other: DashboardPage.Pane,
        to rects: (Rect, Rect)
    ) {
        areas[one] = rects.0
        areas[other] = rects.1
    }

    func rect(of pane: DashboardPage.Pane) -> Rect { areas[pane] ?? Self.nowhere }

    func isVisible(_ pane: DashboardPage.Pane) -> Bool { areas[pane] != nil }

    /// Returns the number of table rows that fit in a pane.
    func height(of pane: DashboardPage.Pane) -> Int { PaneLayout(rect(of: pane)).tableBody.rows }
}

extension DashboardPage {
    /// The height of a pane that shows the urgent services and the row after them, which may be selected.
    fileprivate var urgentRows: Int {
        services.order == nil
            ? min(services.count, (services.urgent?.objects.count ?? 0) + 1) + 3 : 0
    }
}
