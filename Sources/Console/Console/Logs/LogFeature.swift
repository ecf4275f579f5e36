import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel
import SwarmStore

/// The open log streams and their lines.
struct LogFeature: ConsoleFeature {
    fileprivate(set) var buffers: [LogStreamID: LogBuffer] = [:]
    fileprivate(set) var merged = MergedLogs()
    /// The streams of the rollout screen.
    fileprivate(set) var rollout: RolloutStreams?
    /// The stream and service of the dashboard's log pane.
    fileprivate(set) var dashboardStream: (id: LogStreamID, service: ServiceID)?
    /// The fields to show from JSON log lines.
    fileprivate(set) var fields: [String] = []

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.logLines(let stream, let lines, let ended)):
            let (names, now) = (model.logNames, model.now)
            let merged = model.logs.merged.buffer(of: stream)
            model.logs.buffers[merged ?? stream]?.add(
                lines,
                ended: ended && merged == nil,
                at: now,
                names: names
            )
        case .handled(.time):
            let (names, now) = (model.logNames, model.now)
            for id in model.logs.buffers.keys.sorted() {
                model.logs.buffers[id]?.release(at: now, names: names)
            }
            model.goOnScanning()
        case .sync:
            defer { model.updateLogMarks() }
            return model.syncStreams()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? {
        let buffers = model.logs.buffers.values
        if buffers.contains(where: \.isScanning) { return model.now }
        return (buffers.map(\.nextRelease) + [model.nextDashboardLogChange]).compactMap(\.self)
            .min()
    }

    mutating func filter(_ stream: LogStreamID, by filter: LogFilter, names: LogNames) {
        buffers[stream]?.keep(filter, names: names)
    }

    mutating func show(fields: [String]) { self.fields = fields }
}

/// The logs that the rollout screen shows.
struct RolloutStreams: Sendable {
    let subject: ObjectReference
    /// The start of the rollout, because the next rollout starts with an empty log.
    let start: Moment?
    let newTasks: LogStreamID
    var failure: (task: TaskID, stream: LogStreamID)?
}

extension ConsoleModel {
    /// The time that a service must stay selected before the dashboard loads its log.
    private static let dashboardLogRest = Duration.milliseconds(300)
    private static let dashboardTail = 50

    /// Opens and closes streams so that each log in the page stack has exactly one.
    fileprivate mutating func syncStreams() -> [ConsoleEffect] {
        var effects: [ConsoleEffect] = []
        var desired: Set<LogStreamID> = []
        for index in pages.path.indices {
            guard case .logs(var page) = pages.path[index].body else { continue }
            if let stream = page.stream, logs.buffers[stream] != nil {
                desired.insert(stream)
                effects += follow(page.target, into: stream, page.span, since: page.since)
                continue
            }
            let (stream, opened) = openStream(page.target, page.span, since: page.since)
            let names = logNames
            if !page.filter.isEmpty { logs.buffers[stream]?.keep(page.filter, names: names) }
            if !page.view.search.isEmpty {
                logs.buffers[stream]?.find(page.view.search, names: names)
            }
            page.stream = stream
            pages.path[index].body = .logs(page)
            desired.insert(stream)
            effects += opened
        }
        effects += syncDashboardStream(&desired) + syncRolloutStreams()
        desired.formUnion(
            [logs.rollout?.newTasks, logs.rollout?.failure?.stream].compactMap(\.self)
        )
        for id in logs.buffers.keys.sorted() where !desired.contains(id) {
            logs.buffers[id] = nil
            effects += logs.merged.close(id) ?? [.closeLogs(id)]
        }
        return effects
    }

    private mutating func openStream(
        _ target: LogTarget,
        _ span: LogSpan,
        since: Moment? = nil,
        tail: Int? = nil
    ) -> (LogStreamID, [ConsoleEffect]) {
        let id = takeStreamID()
        switch target {
        case .task(let task):
            logs.buffers[id] = LogBuffer(merges: false)
            return (id, [.openLogs(request(.task(task), span, since: since, tail: tail), id)])
        case .service(let service):
            logs.buffers[id] = LogBuffer(merges: true)
            return (id, [.openLogs(request(.service(service), span, since: since, tail: tail), id)])
        case .node, .merged:
            logs.buffers[id] = LogBuffer(merges: true)
            logs.merged.begin(id)
            return (id, follow(target, into: id, span, since: since, tail: tail))
        }
    }

    private func request(
        _ target: LogRequest.Target,
        _ span: LogSpan,
        since: Moment? = nil,
        tail: Int? = nil
    ) -> LogRequest {
        LogRequest(
            target: target,
            follow: true,
            tail: tail ?? (span == .tail ? LogSpan.tailLines : nil),
            since: span.duration.map { clusterNow - $0 } ?? since
        )
    }

    /// Returns the number of followed sources of a merged log, and the total number of sources.
    func followedSources(of page: LogsPage) -> (followed: Int, all: Int)? {
        guard let stream = page.stream, let present = history.past?.present ?? cluster,
            case let count = logs.merged.count(in: stream), count == MergedLogs.limit
        else { return nil }
        return (count, page.target.sources(in: present.store).count)
    }

    /// Opens a stream for each source of a merged log that does not have one yet.
    private mutating func follow(
        _ target: LogTarget,
        into buffer: LogStreamID,
        _ span: LogSpan,
        since: Moment? = nil,
        tail: Int? = nil
    ) -> [ConsoleEffect] {
        guard let present = history.past?.present ?? cluster,
            logs.merged.count(in: buffer) < MergedLogs.limit
        else { return [] }
        var effects: [ConsoleEffect] = []
        for source in target.sources(in: present.store) where logs.merged.wants(source, in: buffer)
        {
            let stream = takeStreamID()
            logs.merged.add(stream, of: source, to: buffer)
            effects.append(.openLogs(request(source, span, since: since, tail: tail), stream))
        }
        return effects
    }

    /// Streams the logs of the new tasks and of the failed task that the rollout screen shows.
    private mutating func syncRolloutStreams() -> [ConsoleEffect] {
        guard updateList.settlesAt == nil, let (page, area) = shownRollout,
            let view = rolloutView(of: page, in: area)
        else {
            logs.rollout = nil
            return []
        }
        var effects: [ConsoleEffect] = []
        if logs.rollout?.subject != page.subject || logs.rollout?.start != view.start {
            let (id, _) = openStream(.merged([]), .tail)
            logs.rollout = RolloutStreams(subject: page.subject, start: view.start, newTasks: id)
        }
        if logs.rollout?.failure?.task != view.failure?.task.id {
            logs.rollout?.failure = nil
            if let task = view.failure?.task.id {
                let (id, opened) = openStream(.task(task), .tail, tail: RolloutView.failureLines)
                logs.rollout?.failure = (task, id)
                effects += opened
            }
        }
        guard let buffer = logs.rollout?.newTasks, !view.layout.logs.isEmpty else { return effects }
        effects += follow(.merged(view.newTasks.map { .task($0) }), into: buffer, .tail, tail: 20)
        return effects + logs.merged.trim(buffer, to: RolloutView.followedTasks)
    }

    /// Streams the selected service's log to the dashboard pane after the selection stops moving.
    private mutating func syncDashboardStream(_ desired: inout Set<LogStreamID>) -> [ConsoleEffect]
    {
        guard case .dashboard(var dashboard) = pages.top.body,
            DashboardLayout(dashboard, in: layout.content).isVisible(.logs),
            let service = dashboardLogTarget(dashboard)
        else {
            logs.dashboardStream = nil
            return []
        }
        if let dashboardStream = logs.dashboardStream, dashboardStream.service == service {
            dashboard.logRequestedSince = nil
            pages.top.body = .dashboard(dashboard)
            desired.insert(dashboardStream.id)
            return []
        }
        if let dashboardStream = logs.dashboardStream {
            let since = dashboard.logService == service ? dashboard.logRequestedSince ?? now : now
            dashboard.logService = service
            dashboard.logRequestedSince = since
            pages.top.body = .dashboard(dashboard)
            if now - since < Self.dashboardLogRest {
                desired.insert(dashboardStream.id)
                return []
            }
        }
        let (id, effects) = openStream(.service(service), .tail, tail: Self.dashboardTail)
        logs.dashboardStream = (id, service)
        desired.insert(id)
        return effects
    }

    private func dashboardLogTarget(_ dashboard: DashboardPage) -> ServiceID? {
        if case .service(let id)? = dashboard.services.selection { return id }
        return cluster?.serviceOrder.first
    }

    fileprivate var nextDashboardLogChange: WallTime? {
        guard case .dashboard(let dashboard) = pages.top.body,
            let since = dashboard.logRequestedSince
        else {
            return nil
        }
        return since + Self.dashboardLogRest
    }

    // MARK: - Log screen

    var logBuffer: LogBuffer? {
        guard case .logs(let page) = pages.top.body else { return nil }
        return page.stream.flatMap { logs.buffers[$0] }
    }

    mutating func changeLogs(_ change: (LogBuffer, inout LogView) -> Void) -> [ConsoleEffect] {
        guard case .logs(var page) = pages.top.body, let buffer = logBuffer else { return [] }
        change(buffer, &page.view)
        pages.top.body = .logs(page)
        return []
    }

    fileprivate mutating func updateLogMarks() {
        guard case .logs(let page) = pages.top.body, let present = history.past?.present ?? cluster
        else { return }
        _ = changeLogs { $1.marks.update(for: page, $0, in: present) }
    }

    mutating func moveInLogs(_ movement: Movement) {
        guard case .logs(var page) = pages.top.body, let buffer = logBuffer else { return }
        let window = logWindow(on: buffer, page.view)
        switch movement {
        case .rows(let rows): page.view = window.scrolled(by: rows)
        case .pages(let pages):
            page.view = window.scrolled(by: pages * max(1, layout.logArea.rows - 1))
        case .top: page.view = window.atTop()
        case .bottom: page.view.follows = true
        }
        pages.top.body = .logs(page)
    }

    // MARK: - Searching

    mutating func search(_ text: String) {
        if surface == .help, !text.isEmpty, !text.hasPrefix("-r ") { openHelp(.search(text)) }
        switch pages.top.body {
        case .logs(var page):
            page.view.searchText = text
            page.view.search = TextSearch(typed: text)
            page.view.found = nil
            pages.top.body = .logs(page)
            let names = logNames
            if let stream = page.stream {
                logs.buffers[stream]?.find(page.view.search, names: names)
            }
            if let problem = page.view.search.problem { toast(problem.safe, .warning) }
            if !text.isEmpty { _ = goToMatch(forward: false) }
        case .text(var page):
            page.searchText = text
            page.search = TextSearch(typed: text)
            page.found = nil
            pages.top.body = .text(page)
            if !text.isEmpty { _ = goToMatch(forward: true) }
        case .dashboard, .table, .rollout: break
        }
    }

    mutating func goToMatch(forward: Bool) -> [ConsoleEffect] {
        var isFound = false
        switch pages.top.body {
        case .logs(var page):
            guard let buffer = logBuffer else { return [] }
            let window = logWindow(on: buffer, page.view)
            if let view = window.atMatch(forward: forward) {
                page.view = view
                isFound = true
            }
            pages.top.body = .logs(page)
        case .text(var page):
            isFound = page.goToMatch(forward: forward, height: layout.textHeight)
            pages.top.body = .text(page)
        case .dashboard, .table, .rollout: return []
        }
        if !isFound, logBuffer?.isScanning == false {
            remarkOnLog("not found")
        } else if !isFound {
            toast(logBuffer?.isScanning == true ? "still searching" : "not found", .information)
        }
        return []
    }

    mutating func openLogs(_ target: LogTarget, since: Moment? = nil, times: LogTimes = .none)
        -> [ConsoleEffect]
    {
        var page = LogsPage(target: target)
        page.view.times = times
        page.since = since
        page.view.until = history.past?.moment
        return open(.logs(page))
    }

    mutating func openLogsOfSelection() -> [ConsoleEffect] {
        let marked = table?.markedInOrder ?? []
        let subjects = marked.isEmpty ? [selection].compactMap(\.self) : marked
        return LogTarget(subjects).map { openLogs($0) } ?? []
    }

    mutating func openPreviousLogs() -> [ConsoleEffect] {
        guard let cluster, let task = situation.task, let old = cluster.predecessor(of: task) else {
            toast("this slot has no previous task", .warning)
            return []
        }
        return openLogs(.task(old.id))
    }

    /// Filters and searches the next chunk of each open log.
    fileprivate mutating func goOnScanning() {
        let names = logNames
        for id in logs.buffers.keys.sorted() where logs.buffers[id]?.isScanning == true {
            logs.buffers[id]?.proceed(names: names)
        }
    }
}
