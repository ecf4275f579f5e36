import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

extension Painter {
    mutating func drawDashboard(_ dashboard: DashboardPage, in rect: Rect) {
        let layout = DashboardLayout(dashboard, in: rect)
        for pane in DashboardPage.Pane.allCases where layout.isVisible(pane) {
            hits.add(layout.rect(of: pane), .pane(pane))
        }
        addBorders(layout)
        if layout.isVisible(.services) {
            let isFocused = dashboard.focus == .services
            drawTable(
                dashboard.services,
                in: layout.rect(of: .services),
                isFocused: isFocused,
                showsAges: false
            )
        }
        if layout.isVisible(.nodes) {
            let isFocused = dashboard.focus == .nodes
            drawTable(
                dashboard.nodes,
                in: layout.rect(of: .nodes),
                isFocused: isFocused,
                showsAges: false
            )
        }
        if layout.isVisible(.map) { drawMap(dashboard, in: layout.rect(of: .map)) }
        if layout.isVisible(.events) { drawEvents(dashboard, in: layout.rect(of: .events)) }
        if layout.isVisible(.logs) { drawDashboardLogs(dashboard, in: layout.rect(of: .logs)) }
        let rows = dashboard.services.visibleEntries(height: layout.height(of: .services))
        drawTicker(in: layout.ticker, besides: rows.map(\.reference))
        if let finding = model.findings.headline {
            draw(
                finding.line,
                below: layout.rect(of: layout.isVisible(.services) ? .services : dashboard.focus)
            )
        }
    }

    /// Uses the pane's border, so that the finding stays in view however the rows are scrolled.
    mutating func draw(_ finding: Line, below pane: Rect) {
        guard PaneLayout(pane).isFramed else { return }
        let border = pane.splitBottom(1).bottom
        // A long finding replaces the row number, instead of covering a part of it.
        if finding.width + 26 > border.columns {
            grid.rule(row: border.row, in: border.inset(rows: 0, columns: 1))
        }
        drawTitle(finding, on: border)
    }

    /// Registers the draggable borders, which exist only when all panes are visible.
    private mutating func addBorders(_ layout: DashboardLayout) {
        guard layout.isVisible(.services), layout.isVisible(.nodes), layout.isVisible(.map) else {
            return
        }
        let services = layout.rect(of: .services)
        let nodes = layout.rect(of: .nodes)
        let between = Rect(
            row: nodes.row + 1,
            column: nodes.endColumn - 1,
            rows: nodes.rows - 2,
            columns: 2
        )
        hits.add(between, .split(.columns))
        let across = Rect(
            row: services.endRow - 1,
            column: services.column + 1,
            rows: 1,
            columns: services.columns - 2
        )
        hits.add(across, .split(.rows))
    }

    // MARK: - Events

    /// Draws the events pane, newest event first.
    private mutating func drawEvents(_ dashboard: DashboardPage, in rect: Rect) {
        let events = model.shownEvents
        let isFocused = dashboard.focus == .events
        let title: Line = [
            Span("events", .title), Span(" [\(events.count)]".safe, .text), Span(" UTC".safe, .dim),
        ]
        let pane = drawFrame(rect, title: title, isFocused: isFocused)
        let area = pane.inner
        if events.isEmpty {
            grid.write(
                localized("no events yet").safe,
                row: area.row,
                column: area.column + 1,
                role: .dim,
                in: area
            )
        }
        // An event can take two rows, so only the second half of the pane is certain to fit.
        let top = max(0, dashboard.eventIndex - max(0, area.rows / 2 - 1))
        var rest = area
        for (offset, event) in events.reversed().dropFirst(top).enumerated() {
            guard rest.rows > 0 else { break }
            let lines = lines(of: event, width: area.columns, atMost: min(2, rest.rows))
            let rows = draw(lines, in: &rest)
            hits.add(rows, .event(top + offset))
            if isFocused, top + offset == dashboard.eventIndex {
                for row in 0..<rows.rows { highlight(selected: rows.rows(row..<row + 1)) }
            }
        }
    }

    private func lines(of event: ClusterEvent, width: Int, atMost count: Int) -> [Line] {
        let wall = model.cluster?.snapshot.wallTime(of: event.moment).nanoseconds ?? 0
        let time = Span(Age.timeOfDay(nanoseconds: wall) + " ", .dim)
        let line: Line = [time, Span(event.message, event.role)]
        guard count > 1 else { return [line.truncated(toWidth: width)] }
        let rows = line.wrapped(toWidth: width, indent: time.text.width)
        guard rows.count > count else { return rows }
        return rows.prefix(count - 1) + [
            (rows[count - 1] + Line("…".safe)).truncated(toWidth: width)
        ]
    }

    /// Draws the progress of the unfinished updates above the latest events.
    private mutating func drawTicker(in rect: Rect, besides visible: [ObjectReference]) {
        guard !rect.isEmpty, let cluster = model.cluster else { return }
        var rest = rect.inset(rows: 0, columns: 1)
        // The rows of the services show their own progress, unless the user has sorted them out of view.
        let active = model.rollouts.trackers.values.filter {
            $0.state?.isActive == true && !visible.contains(.service($0.service.id))
        }
        let updates = active.sorted { $0.service.name < $1.service.name }.prefix(rest.rows - 1)
            .map {
                UpdateRow(of: $0.service, in: cluster, model)
            }
        draw(UpdateRow.lines(of: updates, width: rest.columns), in: &rest)
        let events = model.shownEvents
        if events.isEmpty { draw([Line("no events yet", .dim)], in: &rest) }
        for event in events.reversed() {
            guard rest.rows > 0 else { break }
            draw(lines(of: event, width: rest.columns, atMost: min(2, rest.rows)), in: &rest)
        }
    }

    // MARK: - Logs

    private mutating func drawDashboardLogs(_ dashboard: DashboardPage, in rect: Rect) {
        var title = Line("logs", .title)
        if let service = model.logs.dashboardStream?.service {
            title += Span(" of ", .dim)
            title += Span(name(of: .service(service)), .accent)
        }
        let pane = drawFrame(rect, title: title, isFocused: dashboard.focus == .logs)
        guard let stream = model.logs.dashboardStream, let buffer = model.logs.buffers[stream.id]
        else { return }
        var view = LogView()
        view.follows = true
        view.until = model.history.past?.moment
        drawLines(
            buffer,
            view,
            prefix: model.logPrefix(of: .service(stream.service)),
            in: pane.inner
        )
    }
}
