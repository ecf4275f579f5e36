import Basics
import Cells
import ClusterSession
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The layout of the rollout screen.
struct RolloutLayout: Hashable, Sendable {
    let pane: PaneLayout
    let summary: Rect
    let heading: Rect
    let rows: Rect

    init(_ content: Rect) {
        pane = PaneLayout(content)
        let inner = pane.inner
        let desired = inner.rows >= 14 ? 5 : (inner.rows >= 8 ? 3 : (inner.rows >= 3 ? 1 : 0))
        let (summary, rest) = inner.splitTop(desired)
        let (heading, rows) = rest.splitTop(rest.rows >= 3 ? 1 : 0)
        self.summary = summary
        self.heading = heading
        self.rows = rows
    }
}

extension Painter {
    mutating func drawRollout(_ page: RolloutPage, in rect: Rect) {
        let layout = RolloutLayout(rect)
        let title: Line = [
            Span("rollout ", .title), Span(name(of: .service(page.service)), .accent),
        ]
        _ = drawFrame(rect, title: title, isFocused: true)
        guard let tracker = model.rollouts.tracker(of: page.service) else {
            grid.write(
                localized("the service no longer exists").safe,
                row: layout.pane.inner.row,
                column: rect.column + 2,
                slot: .dim,
                in: rect
            )
            return
        }
        let reading = RolloutProgress(tracker: tracker, now: model.clusterNow, in: model.cluster)
        // Tasks are expected to be missing during an update, and counting them is not free.
        let diagnosis =
            reading.isActive ? nil : model.cluster?.diagnosis(of: tracker.service, now: reading.now)
        let summary = RolloutSummary(
            reading,
            diagnosis: diagnosis,
            message: model.cluster?.updateText(of: reading.tracker.service)
        )
        for (index, line) in summary.lines(width: layout.summary.columns).prefix(
            layout.summary.rows
        )
        .enumerated() {
            grid.write(
                line,
                row: layout.summary.row + index,
                column: layout.summary.column,
                in: layout.summary
            )
        }
        let first = page.firstRow(reading, height: layout.rows.rows)
        let rows = reading.rows(first..<first + layout.rows.rows)
        rowsBuilt += rows.count
        let columns = RolloutColumns(
            width: layout.rows.columns,
            slots: rows.map { slotName($0.slot.slot, tracker) }
        )
        drawHeading(columns, in: layout.heading)
        for (index, row) in rows.enumerated() {
            draw(row, reading, columns, in: layout.rows.rows(index..<index + 1))
        }
    }

    private func slotName(_ slotKey: TaskSlot, _ tracker: RolloutTracker) -> SafeText {
        switch slotKey {
        case .slot(let slot): SafeText(slot)
        case .node(let node): model.cluster?.nodeName(node) ?? node.short.safe
        }
    }

    private mutating func drawHeading(_ columns: RolloutColumns, in rect: Rect) {
        guard rect.rows > 0 else { return }
        for (title, index) in columns.headings {
            grid.write(
                title.localized.truncated(toWidth: index.count),
                row: rect.row,
                column: rect.column + index.lowerBound,
                slot: .heading,
                in: rect
            )
        }
    }

    private mutating func draw(
        _ row: RolloutRow,
        _ reading: RolloutProgress,
        _ columns: RolloutColumns,
        in rect: Rect
    ) {
        func write(_ text: SafeText, _ index: Range<Int>, _ slot: StyleRole) {
            guard !index.isEmpty else { return }
            grid.write(
                text.truncated(toWidth: index.count),
                row: rect.row,
                column: rect.column + index.lowerBound,
                slot: slot,
                in: rect
            )
        }
        write(slotName(row.slot.slot, reading.tracker), columns.position, .text)
        let (old, oldSlot) = glimpse(row.slot.old)
        write(old, columns.old, oldSlot)
        let (new, newSlot) = glimpse(row.slot.new)
        write(new, columns.new, newSlot == .off ? .off : .text)
        let node = (row.slot.new?.node ?? row.slot.old?.node).flatMap {
            model.cluster?.nodeName($0)
        }
        write(node ?? "", columns.node, .text)
        let (word, wordSlot) = summary(for: row, reading)
        let end = drawBar(row, reading, columns.bar, in: rect)
        // An error message also uses the empty part of the progress bar.
        write(word.safe, (end ?? columns.state.lowerBound)..<columns.state.upperBound, wordSlot)
        drawTimes(row, columns.times, in: rect)
    }

    /// Returns a task's ID prefix and state symbol.
    private func glimpse(_ task: TaskSummary?) -> (SafeText, StyleRole) {
        guard let task else { return ("-", .off) }
        let id = SafeText(sanitizing: String(task.id.short.prefix(5)))
        if !task.isDead, task.desired > .running { return (id + " ◌", .warn) }
        let symbol: SafeText =
            switch task.state {
            case .running: "●"
            case .failed, .rejected, .orphaned: "✗"
            case .complete, .shutdown, .remove: "✓"
            default: "○"
            }
        return (id + " " + symbol, task.isDead ? .off : .text)
    }

    private func summary(
        for row: RolloutRow,
        _ reading: RolloutProgress
    ) -> (LocalizedText, StyleRole) {
        let tries: LocalizedText = row.slot.attempts > 1 ? " (\(row.slot.attempts) attempts)" : ""
        let service = reading.tracker.service.id
        switch row.state {
        case .untouched where !reading.isActive: return idleText(for: row.slot, reading)
        case .done
        where model.cluster?.restarts.contains(row.slot.slot, of: service, at: reading.now) == true:
            return ("restarting repeatedly", .bad)
        case .untouched: return ("queued", .dim)
        case .blocked(let reason):
            if let task = row.slot.new.flatMap({ model.cluster?.store.task($0.id) }),
                reading.tracker.service.passesOver(task)
            {
                return ("needs a forced update (r)", .bad)
            }
            return ("no node: \(Self.inner(reason))", .warn)
        case .held:
            return (
                row.slot.attempts > 1
                    ? "in restart delay" : "waiting for old task", .progress
            )
        case .working(.assign): return ("assigning", .progress)
        case .working(.prepare): return ("preparing", .progress)
        case .working(.start): return ("starting, not healthy yet", .progress)
        case .working(.watch): return ("monitoring", .progress)
        case .watched(let left): return ("monitoring, \(Age.tenths(left))s left", .ok)
        case .kept: return ("already up to date", .dim)
        case .stopped: return ("stopped, to be replaced", .progress)
        case .done: return ("done\(tries)", .ok)
        case .failed(let reason): return ("failed\(tries): \(reason)", .bad)
        }
    }

    /// Strips `no suitable node (…)` from the scheduler's message, because the row has its own
    /// prefix.
    private static func inner(_ reason: String) -> String {
        let (head, tail) = ("no suitable node (", ")")
        guard reason.hasPrefix(head), reason.hasSuffix(tail) else { return reason }
        return String(reason.dropFirst(head.count).dropLast(tail.count))
    }

    /// Returns the status of a slot while no update is in progress.
    private func idleText(
        for slot: SlotProgress,
        _ reading: RolloutProgress
    ) -> (LocalizedText, StyleRole) {
        if let old = slot.old, let task = model.cluster?.store.task(old.id),
            let end = RestartEnd(task)
        {
            return (end.text, end == .complete ? .ok : .bad)
        }
        return reading.tracker.state?.isPaused == true
            ? ("waiting for resume", .dim) : ("unchanged", .dim)
    }

    /// Draws the progress bar with one pattern per phase.
    ///
    /// A plain line marks time whose phase was not observed.
    ///
    /// - Returns: The column where an error message can start, or `nil` if there is no error.
    private mutating func drawBar(
        _ row: RolloutRow,
        _ reading: RolloutProgress,
        _ index: Range<Int>,
        in rect: Rect
    ) -> Int? {
        guard !index.isEmpty else { return nil }
        let usual = (reading.medianSpan ?? .seconds(5)) + reading.config.effectiveMonitor
        let spent = row.stretches.reduce(Duration.zero) { $0 + $1.spent }
        let scale = max(usual, spent).nanoseconds
        var column = index.lowerBound
        var sum: Int64 = 0
        for stretch in row.stretches {
            sum += stretch.spent.nanoseconds
            let end =
                index.lowerBound + Int(Double(sum) / Double(max(1, scale)) * Double(index.count))
            let length = max(0, min(end, index.upperBound) - column)
            grid.write(
                RolloutColumns.pattern(stretch).repeated(length),
                row: rect.row,
                column: rect.column + column,
                slot: RolloutColumns.slot(stretch),
                in: rect
            )
            column += length
        }
        if row.isTroubled {
            grid.write(
                "✗",
                row: rect.row,
                column: rect.column + column,
                slot: .bad,
                in: rect
            )
            return column + 2
        }
        grid.write(
            SafeText("·").repeated(index.upperBound - column),
            row: rect.row,
            column: rect.column + column,
            slot: .dim,
            in: rect
        )
        return nil
    }

    /// Draws the seconds spent in each phase.
    ///
    /// If only the total of several phases is known, it spans their columns.
    private mutating func drawTimes(_ row: RolloutRow, _ index: Range<Int>, in rect: Rect) {
        guard !index.isEmpty else { return }
        for stretch in row.stretches {
            let first = stretch.phases.lowerBound.rawValue
            let count = stretch.phases.upperBound.rawValue - first + 1
            let start = index.lowerBound + first * RolloutColumns.timeWidth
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
                slot: RolloutColumns.slot(stretch),
                in: rect
            )
        }
    }
}

/// The columns of the rollout table that fit the width.
///
/// Empty ranges are not shown.
struct RolloutColumns {
    let position: Range<Int>
    private(set) var old = 0..<0
    private(set) var new = 0..<0
    private(set) var node = 0..<0
    private(set) var bar = 0..<0
    private(set) var times = 0..<0
    private(set) var state = 0..<0

    /// The width of a phase column, which fits the longest title and a gap.
    static let timeWidth = 8

    init(width: Int, slots: [SafeText]) {
        let name = min(max(4, slots.map(\.width).max() ?? 4), max(4, width / 4))
        position = 0..<min(name, width)
        var start = name + 1
        func take(_ desired: Int, if isDesired: Bool) -> Range<Int> {
            guard isDesired, start + desired <= width else { return 0..<0 }
            defer { start += desired + 1 }
            return start..<start + desired
        }
        old = take(7, if: width >= 56)
        new = take(7, if: width >= 48)
        node = take(10, if: width >= 64)
        let wantsTimes = width >= 96
        let timesWidth = wantsTimes ? 4 * Self.timeWidth : 0
        let rest = width - start - timesWidth
        times = take(timesWidth, if: wantsTimes)
        // Next to the phase columns, a shorter bar leaves room for the state.
        let barWidth = wantsTimes ? rest * 2 / 5 : rest / 2
        bar = take(min(48, max(6, barWidth)), if: width >= 30)
        state = start..<max(start, width)
    }

    var headings: [(SafeText, Range<Int>)] {
        var list: [(SafeText, Range<Int>)] = [
            ("SLOT", position), ("OLD", old), ("NEW", new), ("NODE", node), ("PROGRESS", bar),
        ]
        if !times.isEmpty {
            let titles: [SafeText] = ["ASSIGN", "PREPARE", "START", "MONITOR"]
            for (index, title) in titles.map(\.localized).enumerated() {
                let start = times.lowerBound + index * Self.timeWidth
                let text = title.padded(toWidth: Self.timeWidth - 1, alignment: .trailing)
                list.append((text, start..<start + Self.timeWidth - 1))
            }
        }
        list.append(("STATE", state))
        return list.filter { !$0.1.isEmpty }
    }

    static func pattern(_ stretch: RolloutRow.Stretch) -> SafeText {
        guard stretch.isSeen else { return "─" }
        return switch stretch.phases.lowerBound {
        case .assign: "-"
        case .prepare: "░"
        case .start: "▒"
        case .watch: "█"
        }
    }

    static func slot(_ stretch: RolloutRow.Stretch) -> StyleRole {
        guard stretch.isSeen else { return .dim }
        return switch stretch.phases.lowerBound {
        case .assign: .dim
        case .prepare: .progress
        case .start: .accent
        case .watch: .ok
        }
    }
}

extension RolloutRow {
    /// Whether the row's status is an error message.
    fileprivate var isTroubled: Bool {
        switch state {
        case .failed, .blocked: true
        default: false
        }
    }
}
