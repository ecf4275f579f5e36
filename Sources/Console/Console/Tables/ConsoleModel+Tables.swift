import Basics
import Localization

extension ConsoleModel {
    /// The focused table, if any.
    var table: TablePage? {
        switch pages.top.body {
        case .table(let table): table
        case .dashboard(let dashboard) where dashboard.focus == .services: dashboard.services
        case .dashboard(let dashboard) where dashboard.focus == .nodes: dashboard.nodes
        default: nil
        }
    }

    /// Modifies the focused table.
    mutating func withTable(_ change: (inout TablePage, Int) -> Void) {
        let focused = table?.kind
        forEachVisibleTable { table, height in
            if table.kind == focused { change(&table, height) }
        }
    }

    /// Calls `change` with each visible table and its height.
    mutating func forEachVisibleTable(_ change: (inout TablePage, Int) -> Void) {
        let layout = layout
        switch pages.top.body {
        case .table(var table):
            change(&table, layout.tableHeight)
            pages.top.body = .table(table)
        case .dashboard(var dashboard):
            let dashboardLayout = DashboardLayout(dashboard, in: layout.content)
            change(&dashboard.services, dashboardLayout.height(of: .services))
            change(&dashboard.nodes, dashboardLayout.height(of: .nodes))
            pages.top.body = .dashboard(dashboard)
        default: break
        }
    }

    mutating func forEachTable(_ change: (inout TablePage) -> Void) { pages.forEachTable(change) }

    /// Modifies the focused table and marks its rows for an immediate rebuild.
    mutating func changeTable(_ change: (inout TablePage) -> Void) {
        withTable { table, _ in
            change(&table)
            table.isStale = true
            table.builtAt = WallTime(nanoseconds: .min)
        }
    }

    mutating func applyFilter(_ text: String) { changeTable { $0.filter = RowFilter(text) } }

    // MARK: - Sorting

    mutating func sort(by column: ColumnID) {
        changeTable { table in
            let columns = table.kind.columns.map(\.id)
            let desired = column == .status && !columns.contains(.status) ? .state : column
            guard columns.contains(desired) else { return }
            table.chosenColumn = desired
            table.turnOrder(for: desired)
        }
        rememberOrder()
    }

    /// Saves the sort order for tables of this kind, including in future sessions.
    private mutating func rememberOrder() {
        guard let table else { return }
        memory.orders[table.kind.noun] = table.order
    }

    mutating func chooseColumn(by step: Int) {
        changeTable { table in
            let columns = table.columns.map(\.id)
            let current = table.chosenColumn ?? table.order?.column
            let index = current.flatMap { columns.firstIndex(of: $0) } ?? (step > 0 ? -1 : 0)
            table.chosenColumn = columns[(index + step + columns.count) % columns.count]
        }
    }

    mutating func sortByChosenColumn() {
        changeTable { table in
            guard let column = table.chosenColumn ?? table.order?.column else { return }
            table.turnOrder(for: column)
        }
        rememberOrder()
    }

    // MARK: - Refreshing rows

    /// Rebuilds the rows of visible tables that are stale.
    ///
    /// Rebuilds of large tables are rate-limited.
    mutating func refreshLists() {
        guard ofVisibleTables({ $0.isStale }).contains(true), let cluster = shownCluster else {
            return
        }
        let reader = RowReader(
            cluster: cluster,
            rollouts: shownRollouts,
            now: clusterNow,
            usage: usage.history
        )
        let now = now
        var builds: [RowList] = []
        var lost = 0
        forEachVisibleTable { table, height in
            guard table.isStale, table.nextBuild <= now else { return }
            let list = RowListBuilder(table, reader: reader.reading(table.kind))
                .list(from: table.list, table.pendingWork)
            table.show(list, height: height)
            lost += table.takeLostMarks()
            table.isStale = false
            table.builtAt = now
            builds.append(list)
        }
        for list in builds { countBuild(of: list) }
        // Warn the user, because the next action would apply to different objects than expected.
        if lost > 0 {
            toast(
                "\(Amount.count(lost, "mark")) cleared because the rows are no longer listed",
                .warning
            )
        }
    }

    mutating func keepSelectionsInSight() {
        forEachVisibleTable { table, height in table.scroll(height: height) }
    }
}

extension TablePage {
    /// Cycles a column through ascending, descending and default order.
    fileprivate mutating func turnOrder(for column: ColumnID) {
        guard let order, order.column == column else {
            order = SortOrder(column: column, isAscending: true)
            return
        }
        self.order = order.isAscending ? SortOrder(column: column, isAscending: false) : nil
    }

    /// The earliest time at which the rows may be rebuilt.
    var nextBuild: WallTime { builtAt.nanoseconds == .min ? builtAt : builtAt + pause }

    /// The minimum interval between rebuilds, which grows with their cost.
    private var pause: Duration {
        switch list.total + list.hidden {
        case ...200: return .zero
        case ...2_000: return isPlain ? .zero : .milliseconds(250)
        case ...20_000: return .milliseconds(isPlain ? 200 : 500)
        default: return .milliseconds(isPlain ? 1_000 : 2_000)
        }
    }
}

extension RowListBuilder {
    init(_ table: TablePage, reader: RowReader) {
        var reader = reader
        reader.failingSlots = table.urgent?.slots
        self.init(
            kind: table.kind,
            reader: reader,
            filter: table.filter,
            order: table.order,
            showsFinished: table.showsFinished,
            showsOnlyFaulty: table.showsOnlyFaulty,
            urgent: table.urgent ?? UrgentRows()
        )
    }
}

extension PageStack {
    mutating func forEachTable(_ change: (inout TablePage) -> Void) {
        for index in path.indices { Self.change(&path[index].body, change) }
    }

    private static func change(_ body: inout PageBody, _ change: (inout TablePage) -> Void) {
        switch body {
        case .table(var table):
            change(&table)
            body = .table(table)
        case .dashboard(var dashboard):
            change(&dashboard.services)
            change(&dashboard.nodes)
            body = .dashboard(dashboard)
        case .rollout, .logs, .text: break
        }
    }
}
