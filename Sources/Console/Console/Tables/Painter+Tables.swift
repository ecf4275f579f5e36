import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

/// The inputs from which a table's rows are drawn, excluding marks and the cursor.
struct TableContent: Equatable, Sendable {
    private let look: RenderCacheKey
    private let kind: TableKind
    private let entries: [RowEntry]
    /// The index of the first visible row in the whole list.
    private let firstRow: Int
    private let isFocused: Bool
    private let columns: [ColumnID]
    private let chosenColumn: ColumnID?
    private let shift: Int?
    private let order: SortOrder?
    private let filter: RowFilter
    /// The change highlights that are currently visible.
    private let flashes: [ObjectReference: Flash]
    /// The revision of the usage data that is shown, or 0 if no usage column is shown.
    private let usage: Int
    /// The update progress of the listed services.
    private let rollouts: [RolloutRowState?]
    var notes: NoteColumn?
    /// The reading of the findings, which changes with the failing slots and their logs.
    var findings = 0
    var disks = 0

    init(
        look: RenderCacheKey,
        _ table: TablePage,
        _ entries: [RowEntry],
        _ columns: [Column],
        firstRow: Int,
        isFocused: Bool,
        usage: Int,
        rollouts: [RolloutRowState?],
        at now: WallTime
    ) {
        self.look = look
        self.usage = columns.contains(where: \.id.isUsage) ? usage : 0
        self.rollouts = rollouts
        kind = table.kind
        self.entries = entries
        self.firstRow = firstRow
        self.isFocused = isFocused
        self.columns = columns.map(\.id)
        chosenColumn = table.chosenColumn
        shift = table.showsColumnsInOrder ? table.columnShift : nil
        order = table.order
        filter = table.filter
        flashes = table.flashes.isEmpty ? [:] : table.flashes.filter { $0.value.until > now }
    }
}

extension Painter {
    mutating func drawTable(
        _ table: TablePage,
        in rect: Rect,
        isFocused: Bool,
        showsAges: Bool = true
    ) {
        let pane = PaneLayout(rect)
        guard let look = clusterLook else { return }
        let body = pane.tableBody
        let entries = Array(table.visibleEntries(height: body.rows))
        let columns = table.columns.filter { showsAges || $0.id != .age }
        var content = TableContent(
            look: look,
            table,
            entries,
            columns,
            firstRow: table.firstRow(height: body.rows),
            isFocused: isFocused,
            usage: model.usage.history.generation,
            rollouts: glances(at: entries),
            at: model.now
        )
        let notes = FireDrillFeature.cells(for: entries, in: model).map {
            NoteColumn(
                title: "IF LOST",
                predecessor: table.showsGauges ? .memoryUsed : .memory,
                cells: $0
            )
        }
        content.notes = notes
        content.findings = model.findings.readings
        if table.kind == .nodes { content.disks = model.cluster?.disks.version ?? 0 }
        drawKept(entries.isEmpty ? nil : .table(content), in: rect) { painter in
            if pane.isFramed { painter.grid.box(rect, focused: isFocused) }
            painter.drawRows(entries, columns, notes, of: table, in: pane)
        }
        if pane.isFramed { drawTitle(title(of: table), on: rect) }
        if pane.isFramed, isFocused { drawPosition(of: table, on: rect) }
        for (index, entry) in entries.enumerated() {
            let row = body.rows(index..<index + 1)
            let isMarked = table.marks.contains(entry.reference)
            if isMarked { grid.restyle(row, role: .mark) }
            guard entry.reference == table.selection else { continue }
            if isFocused {
                highlight(selected: row, isMarked: isMarked)
                if pane.isFramed {
                    grid.write("▌", row: row.row, column: row.column - 1, role: .cursor)
                }
            } else {
                grid.restyle(row, role: nil, attributes: .bold)
            }
        }
    }

    private func glances(at entries: [RowEntry]) -> [RolloutRowState?] {
        entries.map { entry in
            guard case .service(let id) = entry.reference,
                let cluster = model.cluster, let service = cluster.store.service(id)
            else { return nil }
            return model.rollouts.currentProgress(at: service, in: cluster, now: model.clusterNow)
        }
    }

    /// Highlights the selected row, except for the filter's matches.
    ///
    /// Errors and warnings are reversed instead, because a theme's red may be unreadable on its cursor.
    mutating func highlight(selected row: Rect, isMarked: Bool = false) {
        let alarms = alarms(in: row)
        for column in row.columnRange where grid[row.row, column].role != .match {
            let cell = Rect(row: row.row, column: column, rows: 1, columns: 1)
            if alarms.contains(where: { $0.contains(column) }) {
                grid.restyle(cell, role: nil, attributes: .reverse)
            } else {
                grid.restyle(cell, role: .cursor, attributes: isMarked ? [.bold, .underline] : [])
            }
        }
    }

    /// Returns the columns of a row's errors and warnings, without the blanks that pad their cells.
    private func alarms(in row: Rect) -> [ClosedRange<Int>] {
        let runs = row.columnRange.split { ![.bad, .warn].contains(grid[row.row, $0].role) }
        return runs.compactMap { run in
            let written = run.filter { grid[row.row, $0].glyph != .space }
            guard let first = written.first, let last = written.last else { return nil }
            return first...last
        }
    }

    /// Draws the cursor's position in the bottom border.
    private mutating func drawPosition(of table: TablePage, on rect: Rect) {
        guard table.count > 0 else { return }
        let text = Line(" row \(table.index + 1) of \(table.count) ", .dim)
        let border = rect.splitBottom(1).bottom.inset(rows: 0, columns: 2)
        grid.write(text, row: border.row, column: border.endColumn - text.width, in: border)
    }

    private mutating func drawRows(
        _ entries: [RowEntry],
        _ columns: [Column],
        _ notes: NoteColumn?,
        of table: TablePage,
        in pane: PaneLayout
    ) {
        guard let cluster = model.cluster else { return }
        var reader = RowReader(
            cluster: cluster,
            rollouts: model.rollouts,
            now: model.clusterNow,
            usage: model.usage.history
        ).reading(table.kind)
        reader.failingSlots = table.urgent?.slots
        reader.causes = model.findings.causes
        let body = pane.tableBody
        var rows = entries.map { cells(of: $0, columns: columns, reader: reader) }
        var columns = columns
        var notes = notes
        if case .services = table.kind, !table.asksForUsage {
            let cells = entries.map {
                $0.reference.service.flatMap { cluster.store.service($0) }.map(reader.note)
                    ?? .empty
            }
            notes = NoteColumn(title: "DETAILS", predecessor: .status, cells: cells)
        }
        if case .tasks = table.kind, table.columnChoice == nil {
            let slots = entries.map {
                $0.reference.task.flatMap { cluster.store.task($0) }.flatMap(reader.failingSlot)
            }
            notes = NoteColumn(
                title: "FAILURES",
                predecessor: .state,
                cells: slots.map { $0?.failures ?? .empty }
            )
            if slots.contains(where: { $0 != nil }) { columns = columns.map(\.favoringErrors) }
        }
        if !table.showsColumnsInOrder { notes?.insert(into: &columns, &rows, width: body.columns) }
        rowsBuilt += rows.count
        let layout = ColumnLayout(
            columns: columns,
            rows: rows,
            width: body.columns,
            keeping: [table.chosenColumn, table.order?.column].compactMap(\.self),
            shift: table.showsColumnsInOrder ? table.columnShift : nil
        )
        if pane.hasHeading {
            drawHeading(layout, table, row: pane.inner.row, in: pane.inner)
        }
        for (index, row) in rows.enumerated() {
            drawRow(row, layout, table, entry: entries[index], row: body.row + index, in: body)
            hits.add(body.rows(index..<index + 1), .row(table.firstRow(height: body.rows) + index))
        }
        drawCutNotes(of: rows, layout, in: body.splitTop(rows.count).rest)
        if rows.isEmpty {
            let text = table.emptyText(
                keymap: model.settings.keymap,
                in: model.cluster?.snapshot
            ).safe
            grid.write(text, row: body.row, column: body.column + 1, role: .dim, in: body)
        }
    }

    /// Wraps the notes that their column has cut into the room below a short list.
    private mutating func drawCutNotes(of rows: [[CellText]], _ layout: ColumnLayout, in room: Rect)
    {
        guard !room.isEmpty,
            let note = layout.locations.first(where: { $0.column.id == .note })?.location
        else { return }
        let lines = rows.filter { $0[note.index].text.width > note.width }.flatMap { row in
            Line(row[0].text + ": " + row[note.index].text, .warn).wrapped(toWidth: room.columns)
        }
        var area = room.splitBottom(min(lines.count, room.rows)).bottom
        draw(lines, in: &area)
    }

    private func cells(of entry: RowEntry, columns: [Column], reader: RowReader) -> [CellText] {
        guard let subject = reader.cluster.subject(entry.reference) else {
            var gone = columns.map { _ in CellText.empty }
            gone[0] = CellText(entry.reference.shortID + " (removed)", .dim)
            return gone
        }
        return columns.map { reader.cell($0.id, of: subject, isHistory: entry.isHistory) }
    }

    private mutating func drawHeading(
        _ layout: ColumnLayout,
        _ table: TablePage,
        row: Int,
        in rect: Rect
    ) {
        // Markers on the border next to the titles indicate more columns in that direction.
        let more = [(layout.hasLeft, rect.column - 1, "‹"), (layout.hasRight, rect.endColumn, "›")]
        for (isThere, column, symbol) in more where isThere {
            grid.write(symbol.safe, row: row, column: column, role: .accent)
        }
        for (column, location) in layout.locations {
            let isSorted = table.order?.column == column.id
            let symbol: SafeText = isSorted ? (table.order?.isAscending == true ? "↑" : "↓") : ""
            let text = (column.heading + symbol).padded(
                toWidth: location.width,
                alignment: column.alignment
            )
            let isChosen = table.chosenColumn == column.id
            hits.add(
                Rect(
                    row: row,
                    column: rect.column + location.start,
                    rows: 1,
                    columns: location.width
                ),
                .heading(column.id)
            )
            grid.write(
                text,
                row: row,
                column: rect.column + location.start,
                role: isSorted ? .accent : .heading,
                attributes: isChosen ? .underline : [],
                in: rect
            )
        }
    }

    private mutating func drawRow(
        _ cells: [CellText],
        _ layout: ColumnLayout,
        _ table: TablePage,
        entry: RowEntry,
        row: Int,
        in rect: Rect
    ) {
        let flash = table.flashes[entry.reference].flatMap { $0.until > model.now ? $0 : nil }
        for (column, location) in layout.locations {
            let cell = cells[location.index]
            let fitting =
                switch column.id {
                case _ where cell.text.width <= location.width: cell.text
                case .image: cell.text.shortenedImage(toWidth: location.width)
                case .name where table.kind == .images:
                    cell.text.shortenedImage(toWidth: location.width)
                case .name, .service: cell.text.shortenedName(toWidth: location.width)
                case .error: cell.text.shortenedError(toWidth: location.width)
                default: cell.text
                }
            let text = fitting.padded(toWidth: location.width, alignment: column.alignment)
            let isNew = flash?.columns.contains(column.id) == true
            grid.write(
                text,
                row: row,
                column: rect.column + location.start,
                role: cell.role,
                attributes: isNew ? .bold : [],
                in: rect
            )
            drawGraph(of: cell, row: row, column: rect.column + location.start, in: rect)
            if table.filter.isEmpty { continue }
            let matches = table.filter.highlights(in: text.string)
            highlight(matches, of: text, row: row, column: rect.column + location.start, in: rect)
        }
    }

    private mutating func drawGraph(of cell: CellText, row: Int, column: Int, in rect: Rect) {
        guard !cell.graph.isEmpty else { return }
        let role = cell.role == .text ? .progress : cell.role
        grid.write(cell.graph, row: row, column: column, role: role, in: rect)
    }

    private func title(of table: TablePage) -> Line {
        var line = Line(table.kind.title.localized, .title)
        if let scope = table.kind.scopeName(in: model.cluster) {
            line += Span(" of ", .dim)
            line += Span(scope, .accent)
        }
        let of =
            table.count == table.list.total
            ? "\(table.count)" : localized("\(table.count) of \(table.list.total)")
        line += Span(" [\(of)]".safe, .text)
        if case let nodes = model.unreachedNodes(in: table.kind), !nodes.isEmpty {
            line += Span(" cannot reach \(Amount.list(nodes, limit: 4))", .warn)
        }
        if let problem = table.filter.problem {
            line += Span(" /" + table.filter.text, .dim)
            line += Span(" not in effect: \(problem)", .warn)
        } else if !table.filter.isEmpty {
            line += Span(" /" + table.filter.text, .match)
        }
        if !table.marks.isEmpty { line += Span(" \(table.marks.count) marked", .mark) }
        if table.showsOnlyFaulty { line += Span(" problems only", .warn) }
        if let order = table.order {
            let title = table.kind.columns.first { $0.id == order.column }?.title.string
            let word = order.column.isUsage ? title?.lowercased() : order.column.rawValue
            let name = LocalizedText(word ?? "", foundBy: title ?? "")
            line += Span(order.isAscending ? " by \(name) ↑" : " by \(name) ↓", .dim)
        }
        if table.list.hidden > 0 {
            line += Span(" ·".safe, .dim)
            line += Span(" \(table.list.hidden) finished hidden", .dim)
        }
        if let text = model.cluster?.headText(of: table.kind), !text.isEmpty {
            line += Span(" · " + text.safe, .dim)
        }
        return line
    }
}
