import Basics
import ClusterSession
import Reports
import SwarmModel

extension ConsoleModel {
    mutating func openDashboard() -> [ConsoleEffect] {
        open(.dashboard(dashboardPage()), fromRoot: true)
    }

    func dashboardPage() -> DashboardPage {
        var dashboard = DashboardPage()
        dashboard.services = tablePage(.services(.all))
        dashboard.nodes = tablePage(.nodes)
        return dashboard
    }

    mutating func changeDashboard(_ change: (inout DashboardPage) -> Void) {
        guard case .dashboard(var dashboard) = pages.top.body else { return }
        change(&dashboard)
        pages.top.body = .dashboard(dashboard)
    }

    mutating func moveFocus(by step: Int) -> [ConsoleEffect] {
        changeDashboard { $0.moveFocus(by: step) }
        keepSelectionsInSight()
        return []
    }

    mutating func openEvent() -> [ConsoleEffect] {
        chosenEvent.map { openText(.describe($0.subject)) } ?? []
    }

    mutating func openDashboardLogs() -> [ConsoleEffect] {
        logs.dashboardStream.map { openLogs(.service($0.service)) } ?? []
    }

    /// Moves the selection in the events pane, which lists the newest event first.
    mutating func moveInEvents(_ movement: Movement) {
        let count = shownEvents.count
        changeDashboard { dashboard in
            let target = movement.target(from: dashboard.eventIndex, count: count, height: 8)
            dashboard.eventIndex = min(max(0, target), max(0, count - 1))
        }
    }
}
