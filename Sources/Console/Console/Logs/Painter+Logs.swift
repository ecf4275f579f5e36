import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    fileprivate static let logNameLimit = 24

    private var nodeNameWidth: Int {
        cluster?.nodeNames.values.prefix(64).reduce(0) { max($0, $1.width) } ?? 0
    }

    /// The line prefix for the visible log.
    var logPrefix: LogPrefix {
        guard case .logs(let page) = pages.top.body else { return LogPrefix(nameWidth: 0) }
        return logPrefix(of: page.target)
    }

    func logPrefix(of target: LogTarget) -> LogPrefix {
        if case .node(let id) = target { return logPrefix(ofTasksOn: id) }
        if case .merged = target { return logPrefix(merging: target) }
        guard case .service(let id) = target, let service = cluster?.store.service(id) else {
            return LogPrefix(nameWidth: 0)
        }
        guard let replicas = service.spec.mode.replicas else {
            return LogPrefix(nameWidth: min(Self.logNameLimit, nodeNameWidth))
        }
        let stack = service.stack.map { $0 + "_" } ?? ""
        let name = service.name.safe.width - (service.name.hasPrefix(stack) ? stack.count : 0)
        return LogPrefix(nameWidth: min(Self.logNameLimit, name + "\(replicas)".count + 1))
    }
}

extension ConsoleModel {
    private func logPrefix(merging target: LogTarget) -> LogPrefix {
        guard let cluster else { return LogPrefix(nameWidth: 0) }
        let isStack = target.reference != nil
        let tasks = target.sources(in: cluster.store).prefix(MergedLogs.limit).flatMap { source in
            switch source {
            case .task(let id): [cluster.store.task(id)].compactMap(\.self)
            case .service(let id): Array(cluster.store.tasks(of: id).suffix(8))
            }
        }
        var prefix = LogPrefix(nameWidth: 0, naming: isStack ? .inStack : .full)
        prefix.nameWidth = min(32, tasks.map { prefix.name(of: $0, in: cluster).width }.max() ?? 1)
        return prefix
    }

    private func logPrefix(ofTasksOn node: NodeID) -> LogPrefix {
        let widths = cluster?.store.tasks(on: node).prefix(Self.logNameLimit * 8).map {
            cluster?.nameOnNode(of: $0).width ?? 0
        }
        let width = max(1, min(Self.logNameLimit, widths?.max() ?? 0))
        return LogPrefix(nameWidth: width, naming: .onNode)
    }
}

extension Painter {
    mutating func drawLogs(_ page: LogsPage, in rect: Rect) {
        let buffer = page.stream.flatMap { model.logs.buffers[$0] } ?? LogBuffer(merges: false)
        let pane = drawFrame(rect, title: title(of: page, buffer), isFocused: true)
        drawLines(buffer, page.view, prefix: model.logPrefix(of: page.target), in: pane.inner)
        let isSearched = !buffer.scan.filter.isEmpty || !page.view.search.isEmpty
        if pane.isFramed, isSearched, let notice = model.olderLinesNotice {
            drawTitle(Line(notice, .warn), on: rect.splitBottom(1).bottom)
        }
    }

    /// Draws a buffer's lines with the given view settings.
    mutating func drawLines(_ buffer: LogBuffer, _ view: LogView, prefix: LogPrefix, in area: Rect)
    {
        guard !area.isEmpty else { return }
        guard !buffer.indices.isEmpty else {
            // The first lines have arrived but are still held for sorting.
            if buffer.count == 0, buffer.nextRelease != nil { return }
            let message: LocalizedText =
                buffer.count > 0
                ? "no lines match the filter; press f to change it"
                : model.replay != nil
                    ? "no lines recorded yet: a recording has only the lines that were displayed"
                    : buffer.isEnded ? "no lines; press 1 to load the full log" : "no lines yet"
            grid.write(message.safe, row: area.row, column: area.column + 1, role: .dim, in: area)
            // A task that fails before its first line still has an exit.
            let marks = view.marks.between(.zero, view.until ?? model.clusterNow)
            for (index, mark) in marks.suffix(buffer.count == 0 ? area.rows - 1 : 0).enumerated() {
                draw(mark, indent: prefix.width(view.times), in: area.rows(index + 1..<index + 2))
            }
            return
        }
        let window = LogWindow(buffer: buffer, view: view, area: area, prefix: prefix)
        var position = window.start
        var row = area.row
        while row < area.endRow, position.index < window.indices.upperBound {
            let entry = buffer.entry(at: position.index)
            let isFound = view.found == position.index
            let parts = window.rows(at: position.index)
            let first = parts.firstIndex { if case .mark = $0.row { false } else { true } }
            for (index, part) in parts.enumerated().dropFirst(position.row) where row < area.endRow
            {
                defer { row += 1 }
                let strip = area.rows(row - area.row..<row - area.row + 1)
                if case .mark(let mark) = part.row {
                    draw(mark, indent: prefix.width(view.times), in: strip)
                    continue
                }
                let column = drawPrefix(entry, view, prefix, isFirst: index == first, in: strip)
                if isFound, index == first {
                    grid.write(">", row: row, column: column - 1, role: .cursor, in: strip)
                }
                let body = strip.splitLeft(column - strip.column).rest
                let width = min(body.columns, part.columns.count)
                let clip = body.columns(0..<width)
                let shift = column - part.columns.lowerBound - view.left
                switch part.row {
                case .styled(let text, let role):
                    grid.write(text, row: row, column: shift, role: role, in: clip)
                case .line(let line): grid.write(line, row: row, column: shift, in: clip)
                case .mark: break
                }
                highlight(
                    view.search.ranges(in: part.row.text.string),
                    of: part.row.text,
                    row: row,
                    column: shift,
                    in: clip,
                    isCurrent: isFound
                )
                if !view.wraps, shift + part.row.text.width > body.endColumn {
                    grid.write("…", row: row, column: body.endColumn - 1, role: .accent, in: body)
                }
            }
            position = LogWindow.Position(index: position.index + 1, row: 0)
        }
    }

    private mutating func draw(_ mark: LogMark, indent: Int, in strip: Rect) {
        grid.rule(row: strip.row, in: strip)
        let text = (" " + mark.text + " ").truncated(toWidth: max(0, strip.columns - indent))
        let column = strip.column + max(2, indent - 1)
        grid.write(text, row: strip.row, column: column, role: mark.role, in: strip)
    }

    /// Draws a line's timestamp and task name, and returns the column where its text starts.
    private mutating func drawPrefix(
        _ entry: LogEntry,
        _ view: LogView,
        _ prefix: LogPrefix,
        isFirst: Bool,
        in strip: Rect
    ) -> Int {
        let width = prefix.width(view.times)
        guard isFirst else { return strip.column + width }
        var column = strip.column
        if view.times != .none {
            let time = model.timeText(of: entry.line.moment, view.times).safe
            grid.write(time, row: strip.row, column: column, role: .dim, in: strip)
            column += view.times.width
        }
        if prefix.nameWidth > 0 {
            let (name, role) = taskLabel(entry.line, view, prefix)
            let text = name.padded(toWidth: prefix.nameWidth)
            grid.write(text, row: strip.row, column: column, role: role, in: strip)
            column += prefix.nameWidth + 1
        }
        if entry.isLate {
            grid.write("~", row: strip.row, column: column, role: .warn, in: strip)
        } else if entry.line.stream == .stderr {
            grid.write("!", row: strip.row, column: column, role: .dim, in: strip)
        }
        return strip.column + width
    }

    private func taskLabel(_ line: LogLine, _ view: LogView, _ prefix: LogPrefix) -> (
        SafeText, StyleRole
    ) {
        guard let cluster = model.cluster,
            let task = cluster.store.task(line.task) ?? view.marks.tasks[line.task]
        else {
            let isEngine = model.cluster?.store.service(ServiceID(digits: line.task.digits)) != nil
            return isEngine ? ("engine", .warn) : (line.task.short.safe, .dim)
        }
        let hue =
            switch task.slotKey {
            case .slot(let slot): slot
            case .node(let node): node.description.utf8.reduce(0) { $0 &+ Int($1) }
            }
        // In a log of several services, `web.1` and `db.1` need different colors.
        let offset =
            prefix.naming == .inService ? 0 : task.serviceName.utf8.reduce(0) { $0 + Int($1) }
        let role = StyleRole.logHues[abs(hue &+ offset) % StyleRole.logHues.count]
        return (prefix.name(of: task, in: cluster), role)
    }

    func name(ofLog target: LogTarget) -> SafeText {
        Amount.list(target.references.map { name(of: $0).string }, limit: 3).safe
    }

    private func title(of page: LogsPage, _ buffer: LogBuffer) -> Line {
        var line: Line = [
            Span("logs ", .title), Span(name(ofLog: page.target), .accent),
        ]
        let count = Amount.count(buffer.count, "line")
        line += Span(
            buffer.scan.filter.isEmpty ? " \(count)" : " \(buffer.indices.count) of \(count)",
            .text
        )
        // A filter or a search needs the room.
        if buffer.scan.filter.isEmpty, page.view.search.isEmpty {
            let errors = buffer.records.errors
            let warnings = buffer.records.warnings
            if errors > 0 { line += Span(", " + Amount.count(errors, "error"), .bad) }
            if warnings > 0 { line += Span(", " + Amount.count(warnings, "warning"), .warn) }
        }
        if let (followed, all) = model.followedSources(of: page), followed < all {
            line += Span(" · \(followed) of \(all) sources", .warn)
        }
        if buffer.scan.filter.hasReachedLimit || page.view.search.hasReachedLimit {
            line += Span(" · pattern too complex, lines may be missing", .warn)
        }
        if !buffer.scan.filter.text.isEmpty {
            line += Span(" filter: \(buffer.scan.filter.text)", .match)
            if let problem = buffer.scan.filter.problem {
                line += Span(" ignored: \(problem)", .warn)
            }
        }
        if !page.view.searchText.isEmpty {
            line += Span(" /" + page.view.searchText, .match)
            line += Span(" \(matchText(page.view, buffer))", .dim)
        }
        if buffer.isScanning { line += Span(" \(buffer.scannedShare)% scanned", .progress) }
        if buffer.dropped > 0 { line += Span(" · \(buffer.dropped) dropped", .warn) }
        if let until = page.view.until {
            let wall = model.cluster?.snapshot.wallTime(of: until) ?? model.now
            let time = Age.timeOfDay(nanoseconds: wall.nanoseconds)
            line += Span(" · REWIND: lines until \(time)", .warn)
        } else if let paused = page.view.pausedAt {
            line += Span(" · FROZEN, \(max(0, buffer.endNumber - paused)) newer", .warn)
        } else if buffer.isEnded, page.view.follows {
            line += Span(" · ended", .dim)
        } else {
            line += Span(page.view.follows ? " · following" : " · not following", .dim)
        }
        if page.view.wraps { line += Span(" · wrap", .dim) }
        if page.span != .tail { line += Span(" · " + page.span.text.localized, .dim) }
        if page.view.times != .none { line += Span(" · " + page.view.times.text.localized, .dim) }
        switch page.view.json {
        case .formatted: break
        case .raw: line += Span(" · raw", .dim)
        case .pretty: line += Span(" · JSON", .dim)
        case .fields(let names): line += Span(" · fields \(names.joined(separator: ","))", .dim)
        }
        return line
    }

    /// Returns the match count, such as `3 of 12 matches` if a match is selected.
    private func matchText(_ view: LogView, _ buffer: LogBuffer) -> String {
        let count = Amount.count(buffer.matches.count, "match", "matches")
        guard let found = view.found else { return count }
        let index = buffer.matches.partitioningIndex { $0 >= found }
        guard buffer.matches.indices.contains(index) else { return count }
        return localized("\(index + 1) of \(count)")
    }
}

extension ConsoleModel {
    /// Formats the timestamp of a log line.
    func timeText(of moment: Moment, _ times: LogTimes) -> String {
        let wall = cluster?.snapshot.wallTime(of: moment).nanoseconds ?? moment.nanoseconds
        switch times {
        case .none: return ""
        case .relative:
            let age = Age.text(clusterNow - moment)
            return String(repeating: " ", count: max(0, 4 - age.count)) + age
        case .utc: return Age.preciseTimeOfDay(nanoseconds: wall)
        case .local:
            return Age.preciseTimeOfDay(
                nanoseconds: wall + Int64(settings.secondsFromGMT) * 1_000_000_000
            )
        }
    }
}

extension SafeText {
    /// Returns the display width of the text before a UTF-8 offset.
    func utf8Width(upTo offset: Int) -> Int {
        let index = string.utf8.index(string.utf8.startIndex, offsetBy: offset)
        return string[..<index].reduce(0) { $0 + DisplayWidth.of($1) }
    }
}
