import Cells
import SwarmModel

/// The sizes of the dashboard's panes, in percent.
struct DashboardSplit: Hashable, Sendable {
    enum Border: Hashable, Sendable {
        case columns, rows
    }

    /// The width of the left panes.
    var left = 52
    /// The height of the services pane, or `nil` to fit its contents.
    var upper: Int?

    static let range = 20...80

    mutating func drag(_ border: Border, to position: Position, in content: Rect) {
        guard content.columns > 0, content.rows > 0 else { return }
        let clamped = { (share: Int) in
            min(max(share, Self.range.lowerBound), Self.range.upperBound)
        }
        switch border {
        case .columns:
            left = clamped((position.column - content.column) * 100 / content.columns)
        case .rows: upper = clamped((position.row - content.row + 1) * 100 / content.rows)
        }
    }
}
