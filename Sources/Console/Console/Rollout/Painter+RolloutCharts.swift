import SwarmStore
import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel

// The timeline of the slots and the graph of ready replicas, which share one time axis.
extension Painter {
    private static let partialBlocks = Array("▁▂▃▄▅▆▇")

    /// Draws when the slot's old task ran, and the phases of its new task.
    mutating func drawTimeline(
        of row: RolloutRow,
        _ progress: RolloutProgress,
        over period: ClosedRange<Moment>,
        in rect: Rect
    ) {
        guard !rect.isEmpty else { return }
        func column(_ moment: Moment) -> Int {
            let share = (moment - period.lowerBound) / (period.upperBound - period.lowerBound)
            return Int(min(max(0, share), 1) * Double(rect.columns))
        }
        func fill(_ start: Moment, _ end: Moment, _ pattern: SafeText, _ role: StyleRole) {
            let text = pattern.repeated(max(0, column(end) - column(start)))
            grid.write(
                text,
                row: rect.row,
                column: rect.column + column(start),
                role: role,
                in: rect
            )
        }
        fill(period.lowerBound, period.upperBound, "·", .border)
        let oldEnd = row.oldEnd(at: progress.now)
        if let old = row.slot.old, progress.replacesFailedRelease,
            old.createdAt >= period.lowerBound
        {
            fill(period.lowerBound, old.createdAt, "─", .oldVersion)
            fill(old.createdAt, oldEnd ?? old.milestones.ended ?? progress.now, "─", .bad)
        } else if let oldEnd {
            fill(period.lowerBound, oldEnd, "─", .oldVersion)
        }
        func markFailure(at moment: Moment) {
            grid.write(
                "✗",
                row: rect.row,
                column: rect.column + min(column(moment), rect.columns - 1),
                role: .bad,
                in: rect
            )
        }
        let tasks =
            model.cluster?.store.tasks(of: progress.tracker.service.id, in: row.slot.slot) ?? []
        let failed = tasks.filter { $0.hasFailed && period.contains($0.status.timestamp) }
        for task in failed
        where task.meta.createdAt >= period.lowerBound && task.id != row.slot.old?.id {
            if let start = task.milestones.running { fill(start, task.status.timestamp, "━", .bad) }
        }
        // The marks come last, so that the next task does not cover them.
        defer { for task in failed { markFailure(at: task.status.timestamp) } }
        guard let new = row.slot.new else { return }
        var moment = new.milestones.created
        for stretch in row.stretches {
            fill(
                moment,
                moment + stretch.spent,
                RolloutColumns.pattern(stretch),
                RolloutColumns.role(stretch)
            )
            moment = moment + stretch.spent
        }
        if new.state == .running {
            fill(row.state == .kept ? period.lowerBound : moment, progress.now, "━", .ok)
        }
        if let both = row.overlap(at: progress.now) {
            fill(both.lowerBound, both.upperBound, "═", .accent)
        }
        if case .failed = row.state { markFailure(at: new.milestones.ended ?? moment) }
    }

    /// Draws the ready replicas as columns, with the new ones below the old ones.
    mutating func drawReadyGraph(of view: RolloutView, _ columns: RolloutColumns) {
        let (title, graph) = view.layout.graph.splitTop(view.layout.graph.rows >= 4 ? 1 : 0)
        let (area, axis) = graph.splitBottom(1)
        let plot = area.columns(columns.timeline)
        guard let period = view.period, !plot.isEmpty, let now = view.services.first?.now else {
            return
        }
        if !title.isEmpty {
            grid.rule(row: title.row, in: title)
            grid.write(
                Line(" ready replicas ", .heading),
                row: title.row,
                column: title.column + 1,
                in: title
            )
        }
        let length = period.upperBound - period.lowerBound
        let moments = (0...plot.columns).map { period.lowerBound + length * $0 / plot.columns }
        var counts = Array(
            repeating: ReadyHistory.Counts(),
            count: moments.dropLast().count { $0 <= now }
        )
        var latest = ReadyHistory.Counts()
        for history in view.services.compactMap({ model.rollouts.histories[$0.tracker.service.id] })
        {
            counts = zip(counts, history.lowest(between: moments)).map(+)
            latest = latest + history.latest
        }
        let hasFailed = view.services.allSatisfy(\.replacesFailedRelease)
        let oldRole: StyleRole = hasFailed ? .bad : .oldVersion
        let highest = max(1, view.total, counts.map(\.total).max() ?? 0)
        for (offset, count) in counts.enumerated() {
            // Round down, so that a single missing replica shows. Any ready replica gets a row.
            let height = { (value: Int) in max(min(value, 1), value * plot.rows / highest) }
            let (bar, total) = (plot.columns(offset..<offset + 1), height(count.total))
            grid.fill(bar.splitBottom(total).bottom, role: oldRole, glyph: "▒")
            let new =
                count.old > 0 && total > 1 ? min(total - 1, height(count.new)) : height(count.new)
            grid.fill(bar.splitBottom(new).bottom, role: .ok, glyph: "█")
            // A partial block lets a graph of two rows show every replica.
            if case let eighths = 8 * count.total * plot.rows / highest - 8 * total, eighths > 0 {
                grid.fill(
                    bar.splitBottom(total).rest.splitBottom(1).bottom,
                    role: count.old > 0 ? oldRole : .ok,
                    glyph: Self.partialBlocks[eighths - 1]
                )
            }
        }
        grid.fill(
            area.columns(max(0, columns.timeline.lowerBound - 1)..<columns.timeline.lowerBound),
            role: .dim,
            glyph: "│"
        )
        grid.write("0 └", row: axis.row, column: plot.column - 3, role: .dim, in: axis)
        let scale = SafeText(highest) + " ┤"
        grid.write(scale, row: area.row, column: plot.column - scale.width, role: .dim, in: area)
        let lowest = counts.map(\.total).min() ?? 0
        var legend = area.columns(columns.state)
        // With start-first, a slot can have two ready tasks of the same release.
        let ready = min(latest.new, view.total)
        let lines: [Line] = [
            hasFailed
                ? [Span("▒ \(latest.old) bad ", .bad), Span(" █ \(ready) good ready", .ok)]
                : [
                    Span("▒ \(latest.old) old ", .oldVersion),
                    Span(" █ \(ready) new ready", .ok),
                ],
            Line("lowest: \(lowest) of \(view.total) ready", lowest == 0 ? .bad : .dim),
        ]
        draw(lines, in: &legend)
        let ruler = axis.columns(columns.timeline)
        grid.rule(row: ruler.row, in: ruler)
        let end = " \(Age.clock(length))".safe
        grid.write(
            Age.clock(.zero).safe + " ",
            row: ruler.row,
            column: ruler.column,
            role: .dim,
            in: ruler
        )
        grid.write(end, row: ruler.row, column: ruler.endColumn - end.width, role: .dim, in: ruler)
    }
}
