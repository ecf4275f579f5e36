import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

/// The resource usage of containers, and the nodes that are polled for it.
struct UsageFeature: ConsoleFeature {
    fileprivate(set) var history = UsageHistory()
    fileprivate(set) var watch = UsageWatch()

    static func update(_ event: FeatureEvent, in model: inout ConsoleModel) -> [ConsoleEffect] {
        switch event {
        case .received(.nodes(let id, .usage(let reply))): return model.handle(id, reply)
        case .sync: return model.syncUsage()
        default: break
        }
        return []
    }

    static func nextWake(in model: ConsoleModel) -> WallTime? { model.nextUsageCall }
}

extension ConsoleModel {
    // MARK: - Requests

    /// Requests usage data for the visible objects only.
    mutating func syncUsage() -> [ConsoleEffect] {
        let request = usageRequest
        let showsGauges = usage.history.hasData && request?.isBackground == true
        if ofVisibleTables({ $0.showsGauges != showsGauges }).contains(true) {
            forEachVisibleTable { table, _ in table.showsGauges = showsGauges }
        }
        guard request != usage.watch.asked?.call else {
            usage.watch.next = nil
            return []
        }
        if let request, usage.watch.asked != nil {
            // Debounce, so that rows that only scroll past cause no request.
            guard let next = usage.watch.next, next.call == request else {
                usage.watch.next = (request, now)
                return []
            }
            guard now - next.since >= UsageWatch.rest else { return [] }
        }
        usage.watch.next = nil
        var effects: [ConsoleEffect] = []
        if let asked = usage.watch.asked { effects.append(.stopAsking(asked.id)) }
        if let request {
            usage.watch.asked = (takeNodeCallID(), request, now)
        } else {
            usage.watch.asked = nil
        }
        if let asked = usage.watch.asked { effects.append(.askNodes(.usage(asked.call), asked.id)) }
        return effects
    }

    /// The time at which the debounced request is due.
    fileprivate var nextUsageCall: WallTime? { usage.watch.next.map { $0.since + UsageWatch.rest } }

    private var usageRequest: UsageCall? {
        // Usage is requested only for a visible, live display.
        guard isSeen, history.past == nil, replay == nil, history.frozen == nil, cluster != nil
        else { return nil }
        let compared = comparedServices
        if !compared.isEmpty { return UsageCall(compared.map { .service($0) }) }
        switch pages.top.body {
        case .table(let table):
            guard table.asksForUsage else {
                return table.kind.hasGauges && table.columnChoice == nil ? gaugeRequest : nil
            }
            let rows = table.visibleEntries(height: layout.tableHeight)
            let subjects = rows.filter { !$0.isHistory }.map(\.reference)
            guard table.order?.column.isUsage == true else {
                return subjects.isEmpty ? nil : UsageCall(subjects)
            }
            return search(for: subjects, in: table.kind.usageSurroundings)
        case .text(let page):
            guard case .describe(let reference) = page.content else { return nil }
            switch reference {
            case .task(let id):
                guard cluster?.store.task(id)?.state == .running else { return nil }
            case .service, .stack, .node: break
            default: return nil
            }
            return UsageCall([reference])
        case .dashboard(let dashboard):
            let tables = [dashboard.services, dashboard.nodes]
            return tables.contains { $0.columnChoice == nil || $0.asksForUsage }
                ? gaugeRequest : nil
        case .rollout, .logs: return nil
        }
    }

    /// The request for the gauges, or `nil` if the cluster is too large to sample without being
    /// asked.
    private var gaugeRequest: UsageCall? {
        guard settings.showsGauges, let running = cluster?.store.taskTally.running,
            (1...UsageCall.mostInBackground).contains(running)
        else { return nil }
        var call = UsageCall([], surroundings: .everything)
        call.isBackground = true
        return call
    }

    /// Returns a request that finds the objects with the highest usage.
    ///
    /// A large cluster is sampled one part at a time. The top objects found so far are always
    /// included.
    private func search(
        for subjects: [ObjectReference],
        in surroundings: UsageCall.ExtraSamples
    ) -> UsageCall {
        let isSmall = (cluster?.store.taskTally.running ?? 0) <= UsageCall.most
        if isSmall { return UsageCall([], surroundings: surroundings) }
        guard let asked = usage.watch.asked, asked.call.surroundings == surroundings else {
            return UsageCall(subjects, surroundings: surroundings)
        }
        guard now - asked.since >= UsageWatch.turnTime else { return asked.call }
        return UsageCall(subjects, surroundings: surroundings, turn: asked.call.turn + 1)
    }

    // MARK: - Responses

    fileprivate mutating func handle(_ id: NodeCallID, _ reply: UsageReply) -> [ConsoleEffect] {
        guard usage.watch.asked?.id == id, let store = cluster?.store else { return [] }
        usage.history.add(reply, in: store, at: now)
        if usage.watch.asked?.call.isBackground != true { report(reply.rejections) }
        usage.watch.reported.subtract(reply.measured.map(\.node))
        let tasks = reply.measured.compactMap { store.task($0.task) }
        forEachVisibleTable { table, _ in table.recordUse(of: tasks) }
        if case .text(let page) = pages.top.body, case .describe(let reference) = page.content {
            usage.watch.follow(reference, usage.history.usage(of: reference, in: store))
            refreshText()
        }
        return []
    }

    /// Shows a toast, once per node, that explains why its usage cells are empty.
    private mutating func report(_ rejections: [NodeID: EngineError]) {
        let fresh = rejections.keys.filter { !usage.watch.reported.contains($0) }.sorted()
        guard let first = fresh.first, let cluster, let rejection = rejections[first] else {
            return
        }
        usage.watch.reported.formUnion(fresh)
        let name = cluster.nodeName(first).string
        toast(
            fresh.count == 1
                ? "cannot load resource usage from \(name): \(rejection.message)"
                : "cannot load resource usage from \(fresh.count) nodes; \(name): \(rejection.message)",
            .warning
        )
    }

    // MARK: - Display

    /// Inserts an object's resource usage after the first section of its description.
    func withUsage(_ lines: [Line], of reference: ObjectReference) -> [Line] {
        guard history.past == nil, let cluster = shownCluster else { return lines }
        let trail = usage.watch.trail.flatMap { $0.of == reference ? $0.usages : nil } ?? []
        let usage = UsageText(
            reference: reference,
            cluster: cluster,
            history: usage.history,
            trail: trail
        )
        .lines()
        guard !usage.isEmpty else { return lines }
        let end = lines.firstIndex { $0.text.isEmpty } ?? lines.count
        return lines[..<end] + [Line()] + usage + lines[end...]
    }

    /// Shows or hides the usage columns.
    mutating func toggleUsage() -> [ConsoleEffect] {
        guard let table, table.kind.hasUsage else {
            remark("this screen has no resource usage to show")
            return []
        }
        if case .dashboard = pages.top.body {
            let effects = openTable(table.kind)
            if self.table?.asksForUsage == false { showUsage(true) }
            return effects
        }
        showUsage(!table.asksForUsage)
        return []
    }

    private mutating func showUsage(_ isShown: Bool) {
        guard let table else { return }
        let kind = table.kind
        let usual = TablePage(kind).columns.map(\.id)
        var chosen = table.columnChoice ?? usual
        chosen.removeAll(where: \.isUsage)
        if isShown {
            // Insert the usage columns at their position in the table's default order.
            let all = kind.columns.map(\.id)
            let before = all.prefix { !$0.isUsage }
            let index = chosen.lastIndex(where: before.contains).map { $0 + 1 } ?? chosen.count
            chosen.insert(contentsOf: ColumnID.usage, at: index)
        }
        let choice = chosen == usual ? nil : chosen
        columnChoices[kind.noun] = choice
        memory.columns[kind.noun] = choice
        changeTable { table in
            table.columnChoice = choice
            if !isShown, table.order?.column.isUsage == true { table.order = nil }
        }
    }

    /// Sorts by a usage column, highest first, and shows the usage columns if necessary.
    mutating func sortByUsage(_ column: ColumnID) -> [ConsoleEffect] {
        let isShown = table?.columns.contains { $0.id == column } == true
        if !isShown, table?.asksForUsage == true { showUsage(true) }
        let effects = isShown || table?.asksForUsage == true ? [] : toggleUsage()
        changeTable { table in
            let isAscending = table.order == SortOrder(column: column, isAscending: false)
            table.chosenColumn = column
            table.order = SortOrder(column: column, isAscending: isAscending)
        }
        return effects
    }

    /// Opens a table sorted by usage, highest first.
    mutating func openTop(_ kind: TableKind, by column: ColumnID) -> [ConsoleEffect] {
        let effects = openTable(kind, fromRoot: true)
        changeTable { table in
            let columns = table.kind.columns.map(\.id)
            let names: [ColumnID] = [.name, .node, .replicas, .tasks, .status, .state]
            table.columnChoice = columns.filter { names.contains($0) || $0.isUsage }
            table.order = SortOrder(column: column, isAscending: false)
        }
        return effects
    }
}

extension TableKind {
    /// The tasks to sample when this table is sorted by usage.
    fileprivate var usageSurroundings: UsageCall.ExtraSamples {
        switch owner {
        case .service(let id): .tasks(of: .service(id))
        case .node(let id): .tasks(of: .node(id))
        default: .everything
        }
    }
}

extension TablePage {
    /// Records that the rows of these tasks may move because their usage changed.
    mutating func recordUse(of tasks: [SwarmTask]) {
        guard order?.column.isUsage == true, !tasks.isEmpty else { return }
        guard case .tasks(let scope) = kind, scope.isBySlot else {
            isStale = true
            return
        }
        var changes = SlotChanges()
        switch pendingWork {
        case .everything: return
        case .slots(let known): changes = known
        case .nothing: break
        }
        pendingWork = .nothing
        for task in tasks where scope.contains(task) { changes.record(task) }
        pendingWork = changes.isEmpty ? .nothing : .slots(changes)
    }
}
