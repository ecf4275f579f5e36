import Basics
import Cells
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension Painter {
    mutating func drawRollout(_ page: RolloutPage, in rect: Rect) {
        var title: Line = [Span("rollout ", .title), Span(name(of: page.subject), .accent)]
        let view = model.rolloutView(of: page, in: rect)
        if let view, view.rows.count < view.total {
            title += Span(" · ".safe, .dim)
            title += Span("\(view.rows.count) of \(view.total) slots shown", .dim)
        }
        var area = drawFrame(rect, title: title, isFocused: !page.isPreview).inner
        guard let view else {
            let kind = ClusterState.kindWord(of: page.subject)
            draw([Line("the \(word: kind) no longer exists", .dim)], in: &area)
            return
        }
        area = view.layout.lead
        draw(view.lead, in: &area)
        area = view.layout.summary
        draw(summary(of: view, page, in: area), in: &area)
        let names = view.rows.map {
            slotName($0.row.slot.slot, of: $0.progress, inStack: view.isStack)
        }
        let columns = RolloutColumns(width: view.layout.rows.columns, slots: names)
        drawHeading(of: view, columns)
        let legend = Line("tasks: ● running ○ starting ◌ stopping - stopped", .dim)
        let border = rect.splitRight(legend.width + 6)
        if !columns.old.isEmpty, PaneLayout(rect).isFramed, title.width + 4 <= border.rest.columns {
            drawTitle(legend, on: border.right)
        }
        rowsBuilt += view.rows.count
        area = view.layout.rows
        for (index, (row, progress)) in view.rows.enumerated() {
            let strip = draw(
                [Line(names[index].truncated(toWidth: columns.position.count))],
                in: &area
            )
            draw(row, progress, columns, in: strip)
            if let period = view.period {
                drawTimeline(of: row, progress, over: period, in: strip.columns(columns.timeline))
            }
            if let failure = view.failure, failure.row == index { draw(failure.lines, in: &area) }
        }
        drawComparisons(of: view)
        drawProbe(of: view, columns)
        drawReadyGraph(of: view, columns)
        drawLogs(of: view, page)
    }

    /// The legend replaces the titles of the columns that it covers.
    private mutating func drawHeading(of view: RolloutView, _ columns: RolloutColumns) {
        var legend: Line = [
            Span("─ old ", .oldVersion), Span("▂ prepare ", .progress), Span("▄ start ", .accent),
            Span("▆ monitor ", .ok), Span("━ new ", .ok), Span("✗ failed ", .dim),
            Span("· none ", .dim),
        ]
        if view.rows.contains(where: { $0.row.overlap(at: $0.progress.now) != nil }) {
            legend += Span("═ both ", .accent)
        }
        if view.rows.contains(where: { !$0.row.stretches.allSatisfy(\.isSeen) }) {
            legend += Span("┄ unseen ", .dim)
        }
        // The legend can also use the blank part of the previous column, to spare the next title.
        let excess = max(0, columns.timeline.lowerBound + legend.width - columns.state.lowerBound)
        let preferred = columns.timeline.lowerBound - (excess <= 6 ? excess : 0)
        let start = max(0, min(preferred, view.layout.heading.columns - legend.width))
        var area = view.layout.heading.splitLeft(start).rest
        while legend.width > area.columns { legend.spans.removeLast() }
        if view.period == nil || columns.timeline.isEmpty { legend = Line() }
        let covered = start..<start + legend.width
        for (title, range) in columns.headings
        where !range.prefix(title.localized.width + 1).overlaps(covered) {
            write(title.localized, range, .heading, in: view.layout.heading)
        }
        draw([legend], in: &area)
    }

    private func summary(of view: RolloutView, _ page: RolloutPage, in area: Rect) -> [Line] {
        if area.isEmpty { return [] }
        guard let deployment = model.deployment(of: page.subject) else {
            return view.services.flatMap { RolloutSummary($0).lines(width: area.columns) }
        }
        let rows = model.updateRows(of: deployment)
        if rows.isEmpty { return [] }
        return [rows.progress]
            + UpdateRow.lines(of: Array(rows.prefix(area.rows)), width: area.columns)
    }

    private func slotName(_ slot: TaskSlot, of progress: RolloutProgress, inStack: Bool) -> SafeText
    {
        let service = progress.tracker.service
        let name = service.name.trimmingPrefix((service.stack ?? "") + "_")
        return switch slot {
        case .slot(let number): inStack ? "\(name).\(number)".safe : SafeText(number)
        case .node(let node): (inStack ? "\(name)@".safe : "") + self.name(of: .node(node))
        }
    }

    private mutating func write(
        _ text: SafeText,
        _ columns: Range<Int>,
        _ role: StyleRole,
        in rect: Rect
    ) {
        let area = rect.columns(columns)
        grid.write(
            text.truncated(toWidth: area.columns),
            row: area.row,
            column: area.column,
            role: role,
            in: area
        )
    }

    private mutating func draw(
        _ row: RolloutRow,
        _ progress: RolloutProgress,
        _ columns: RolloutColumns,
        in rect: Rect
    ) {
        let (old, oldRole) = glimpse(row.slot.old)
        write(old, columns.old, oldRole, in: rect)
        let (new, newRole) = glimpse(row.slot.new)
        write(new, columns.new, newRole, in: rect)
        let current =
            row.slot.new?.isDead != false && row.slot.runsOld
            ? row.slot.old : row.slot.new
        let node = (current?.node ?? row.slot.old?.node).map { name(of: .node($0)) }
        write(node ?? "", columns.node, .text, in: rect)
        let (status, role) = summary(for: row, progress)
        // A restart that races with an update can leave a second running task in the slot.
        let extra = model.cluster?.store.tasks(of: progress.tracker.service.id, in: row.slot.slot)
            .first { $0.isServing && $0.id != row.slot.old?.id && $0.id != row.slot.new?.id }
        let prefix: SafeText = extra.map { "+" + glimpse(TaskSummary($0)).0 + " " } ?? ""
        write(prefix + status.safe, columns.state, role, in: rect)
        if !rect.isEmpty { drawTimes(row, columns.times, in: rect) }
    }

    private mutating func drawLogs(of view: RolloutView, _ page: RolloutPage) {
        let (title, area) = view.layout.logs.splitTop(1)
        guard !title.isEmpty else { return }
        grid.rule(row: title.row, in: title)
        drawTitle(Line(view.start == nil ? "logs" : "logs of the new tasks", .title), on: title)
        guard let buffer = model.logs.rollout.flatMap({ model.logs.buffers[$0.newTasks] }) else {
            return
        }
        var logView = LogView()
        logView.until = model.history.past?.moment
        let target = LogTarget([page.subject]) ?? .merged([])
        drawLines(buffer, logView, prefix: model.logPrefix(of: target), in: area)
    }

    /// Returns a task's ID prefix and state symbol.
    private func glimpse(_ task: TaskSummary?) -> (SafeText, StyleRole) {
        guard let task else { return ("-", .off) }
        let id = SafeText(sanitizing: String(task.id.short.prefix(5)))
        if task.isCutOff, !task.isDead { return (id + " ?", .unknown) }
        if !task.isDead, task.desired > .running { return (id + " ◌", .off) }
        let symbol: SafeText =
            switch task.state {
            case .running: "●"
            case .failed, .rejected, .orphaned: "✗"
            case .complete: task.hasFailed ? "✗" : "✓"
            case .shutdown, .remove: "-"
            default: "○"
            }
        if task.hasFailed { return (id + " " + symbol, .bad) }
        return (id + " " + symbol, task.isDead ? .off : .text)
    }

    private func summary(
        for row: RolloutRow,
        _ reading: RolloutProgress
    ) -> (LocalizedText, StyleRole) {
        let attempts = row.slot.failures + (row.slot.new?.hasFailed == true ? 0 : 1)
        let tries: LocalizedText = attempts > 1 ? " (\(attempts) attempts)" : ""
        let service = reading.tracker.service.id
        let isLoop =
            model.cluster?.restarts.contains(row.slot.slot, of: service, at: reading.now) == true
        if row.slot.failures > 0, let cluster = model.cluster,
            let task = row.slot.new.flatMap({ cluster.store.task($0.id) }),
            case let last = cluster.failure(before: task) ?? task, last.state == .rejected
        {
            return (LocalizedText(named: "rejected\(tries.localized): \(last.shownError)"), .bad)
        }
        switch row.state {
        case .untouched where !reading.isActive: return idleText(for: row.slot, reading)
        case .done where isLoop, .held where isLoop:
            return (LocalizedText(named: "restarting"), .bad)
        case .failed(let reason) where isLoop:
            return (
                LocalizedText(named: "restarting: " + reason.trimmingPrefix("task: non-zero ")),
                .bad
            )
        case .untouched where !row.slot.runsOld: return ("queued, not running", .warn)
        case .untouched:
            return (
                reading.tracker.service.spec.canary?.isAtLastStep == false
                    ? "old release" : "queued", .dim
            )
        case .blocked(let reason):
            if let task = row.slot.new.flatMap({ model.cluster?.store.task($0.id) }),
                reading.tracker.service.needsForcedUpdate(for: task)
            {
                return ("needs a forced update (r)", .bad)
            }
            return ("no node: \(reason.withoutNoSuitableNode)", .warn)
        case .held:
            return (
                row.slot.failures > 0
                    ? "in restart delay" : "waiting for old task", .progress
            )
        case .working(.assign): return ("assigning", .progress)
        case .working(.prepare): return ("preparing", .progress)
        case .working(.start) where row.slot.runsOld:
            return ("starting, old task still runs", .progress)
        case .working(.start): return ("starting, not healthy yet", .progress)
        case .working(.watch): return ("monitoring", .progress)
        case .watched(let left): return ("monitoring, \(Age.tenths(left))s left", .ok)
        case .kept: return ("already up to date", .dim)
        case .stopped: return ("stopped, to be replaced", .progress)
        case .done: return ("done\(tries)", .ok)
        case .failed(let reason):
            return ("failed\(tries): \(reason.trimmingPrefix("task: non-zero "))", .bad)
        }
    }

    /// Returns the status of a slot while no update is in progress.
    private func idleText(
        for slot: SlotProgress,
        _ reading: RolloutProgress
    ) -> (LocalizedText, StyleRole) {
        if let old = slot.old, let task = model.cluster?.store.task(old.id),
            let end = NoRestartReason(task)
        {
            return (end.text, end == .complete ? .ok : .bad)
        }
        return reading.tracker.state?.isPaused == true
            ? ("waiting for resume", .dim) : ("unchanged", .dim)
    }

    /// Draws the seconds spent in each phase.
    ///
    /// If only the total of several phases is known, it spans their columns.
    private mutating func drawTimes(_ row: RolloutRow, _ columns: Range<Int>, in rect: Rect) {
        guard !columns.isEmpty else { return }
        for stretch in row.stretches {
            let first = stretch.phases.lowerBound.rawValue
            let count = stretch.phases.upperBound.rawValue - first + 1
            let start = columns.lowerBound + first * RolloutColumns.timeWidth
            let width = count * RolloutColumns.timeWidth - 1
            let seconds = Age.tenths(stretch.spent).safe
            var text = seconds
            if !stretch.isSeen {
                let line = max(0, width - seconds.width - 2)
                let left = SafeText("─").repeated(line / 2) + " " + seconds
                text = left + " " + SafeText("─").repeated(line - line / 2)
            }
            grid.write(
                text.padded(toWidth: width, alignment: .trailing),
                row: rect.row,
                column: rect.column + start,
                role: RolloutColumns.role(stretch),
                in: rect
            )
        }
    }
}
