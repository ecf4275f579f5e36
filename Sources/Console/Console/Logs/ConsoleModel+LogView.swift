import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

extension ConsoleModel {
    func logWindow(on buffer: LogBuffer, _ view: LogView) -> LogWindow {
        LogWindow(buffer: buffer, view: view, area: layout.logArea, prefix: logPrefix)
    }

    /// The current names of the tasks and nodes in the log.
    var logNames: LogNames { LogNames(cluster: cluster) }

    mutating func openLogFilter() {
        let text = logBuffer?.scan.filter.text ?? ""
        // The level comes from a key, so the user is about to add a term instead of editing it.
        let isLevel = text.split(separator: " ").last?.hasPrefix(LogFilter.lowestLevel) == true
        openPrompt(.logFilter(before: text), text: isLevel ? text + " " : text)
    }

    /// How to reach the lines that the log has not loaded, or `nil` if it has all of them.
    var olderLinesNotice: LocalizedText? {
        guard case .logs(let page) = pages.top.body, let buffer = logBuffer,
            page.lacksOlderLines(in: buffer)
        else { return nil }
        if buffer.dropped > 0 { return "older lines were dropped; skep logs --grep searches all" }
        let key = settings.keymap.text(for: "logs.since.\(LogSpan.all)")
        return "older lines may be missing; press \(key) to load the full log"
    }

    /// Reports that a search has found nothing, until the next key, which can load more lines.
    mutating func remarkOnLog(_ result: LocalizedText) {
        remark(olderLinesNotice.map { "\(result): \($0)" } ?? result)
    }

    /// Shows only the lines that match a filter.
    mutating func applyLogFilter(_ text: String) {
        guard case .logs(var page) = pages.top.body, let stream = page.stream else { return }
        guard logs.buffers[stream]?.scan.filter.text != text else { return }
        let names = logNames
        let seen = page.view.numbers(in: logs.buffers[stream], rows: layout.logArea.rows)
        page.filter = LogFilter(text)
        logs.filter(stream, by: page.filter, names: names)
        page.view.topRow = 0
        if page.filter.isEmpty {
            // After the filter is cleared, keep the previously visible lines on screen with their
            // context.
            page.view.top = seen.top
            page.view.found = seen.found
        } else {
            page.view.top = nil
            page.view.found = nil
        }
        if page.view.pausedAt == nil, page.view.top == nil { page.view.follows = true }
        pages.top.body = .logs(page)
    }

    /// Cycles the filter through each node in the log, and then clears the node filter.
    mutating func turnLogNode() -> [ConsoleEffect] {
        guard let buffer = logBuffer, let cluster else { return [] }
        let seen = Set(buffer.numbers.suffix(Self.nodeSample).compactMap { buffer[$0].line.node })
        let names = cluster.nodeOrder.filter { seen.contains($0) }.map {
            cluster.nodeName($0).string
        }
        guard !names.isEmpty else {
            toast("these log lines have no node information", .information)
            return []
        }
        let filter = buffer.scan.filter
        let index = filter.value(after: "node:").flatMap(names.firstIndex).map { $0 + 1 } ?? 0
        applyLogFilter(filter.text(setting: "node:", to: names.dropFirst(index).first))
        return []
    }

    /// Shows only warnings and errors, or all levels again.
    mutating func toggleLogLevel() -> [ConsoleEffect] {
        guard let filter = logBuffer?.scan.filter else { return [] }
        let isOn = filter.value(after: LogFilter.lowestLevel) != nil
        applyLogFilter(filter.text(setting: LogFilter.lowestLevel, to: isOn ? nil : "warning"))
        return []
    }

    mutating func goToLogError(forward: Bool) -> [ConsoleEffect] {
        guard case .logs(let page) = pages.top.body, let buffer = logBuffer else { return [] }
        guard let next = logWindow(on: buffer, page.view).atError(forward: forward) else {
            remarkOnLog("no errors")
            return []
        }
        if let from = page.view.found, let to = next.found, forward ? to <= from : to >= from {
            remark(
                forward
                    ? "wrapped around to the oldest error" : "wrapped around to the newest error"
            )
        }
        return changeLogs { $1 = next }
    }

    /// The number of recent lines to scan for node names.
    private static let nodeSample = 10_000

    /// Cycles the JSON display through pretty-printed, selected fields (if any) and formatted.
    mutating func turnLogJSON() -> [ConsoleEffect] {
        let fields = logs.fields
        let rows = layout.logArea.rows
        return changeLogs { _, view in
            view.json =
                switch view.json {
                case .formatted, .raw: .pretty
                case .pretty: fields.isEmpty ? .formatted : .fields(fields)
                case .fields: .formatted
                }
            // Expanded lines above the selected one would push it off the screen.
            if let found = view.found, let top = view.top, (top..<top + rows).contains(found) {
                view.top = found
            }
            view.topRow = 0
        }
    }

    /// Selects the JSON fields to show.
    ///
    /// An empty list shows whole objects.
    mutating func chooseLogFields(_ names: [String]) throws(PromptError) {
        guard case .logs = pages.top.body else { throw PromptError("open a log first") }
        logs.show(fields: names)
        _ = changeLogs { _, view in
            view.json = names.isEmpty ? .pretty : .fields(names)
            view.topRow = 0
        }
    }

    /// Reloads the log with a different time range.
    mutating func openLogs(from span: LogSpan) -> [ConsoleEffect] {
        guard case .logs(var page) = pages.top.body, page.span != span || page.since != nil else {
            return []
        }
        page.span = span
        page.since = nil
        page.stream = nil
        page.view.follows = true
        page.view.pausedAt = nil
        page.view.top = nil
        page.view.found = nil
        pages.top.body = .logs(page)
        return []
    }

    /// Returns the displayed lines as file contents, with timestamps and task names.
    func logText(_ page: LogsPage, _ buffer: LogBuffer) -> String {
        let end = page.view.until.map { buffer.end(of: buffer.indices, at: $0) }
        let indices = buffer.indices.lowerBound..<(end ?? buffer.indices.upperBound)
        var file = LogFile(of: page.target, in: cluster, capacity: indices.count * 96)
        for index in indices { file.append(buffer.entry(at: index).line) }
        return file.text
    }
}

extension ConsoleModel {
    /// Toggles between following the log and staying at the current position.
    mutating func toggleLogFollowing() -> [ConsoleEffect] {
        guard case .logs(var page) = pages.top.body, let buffer = logBuffer else { return [] }
        if page.view.follows {
            let window = logWindow(on: buffer, page.view)
            page.view.top = window.start.index
            page.view.topRow = window.start.row
        }
        page.view.follows.toggle()
        page.view.pausedAt = nil
        pages.top.body = .logs(page)
        return []
    }
}

extension LogView {
    /// Returns the line numbers of the selected match and, unless following, of the top line.
    ///
    /// If the match is visible, the top line keeps its current distance from the match.
    fileprivate func numbers(in buffer: LogBuffer?, rows: Int) -> (top: Int?, found: Int?) {
        guard let buffer else { return (nil, nil) }
        let number = { (index: Int) in
            buffer.indices.contains(index) ? buffer.number(at: index) : nil
        }
        let match = found.flatMap(number)
        guard !follows, let top else { return (nil, match) }
        if let found, let match, (top..<top + rows).contains(found) {
            return (max(buffer.dropped, match - (found - top)), match)
        }
        return (number(top), match)
    }

    mutating func togglePause(in buffer: LogBuffer) {
        pausedAt = pausedAt == nil ? buffer.endNumber : nil
        if pausedAt == nil { follows = true }
    }
}
