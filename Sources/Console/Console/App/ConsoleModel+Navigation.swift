import Basics
import ClusterSession
import Localization
import Operations
import Reports
import SwarmModel

extension ConsoleModel {
    /// The kind of the current screen, which determines the key bindings.
    var surface: ScreenKind { surface(of: pages.top) }

    /// Returns the kind of screen that a page is.
    ///
    /// A stack plan that is deployed or empty has different keys from one that awaits confirmation.
    func surface(of page: Page) -> ScreenKind {
        if case .text(let text) = page.body, text.content == .updates,
            case .stack? = updateList.item(on: text)?.subject
        {
            return .stackUpdates
        }
        guard page.surface == .plan, case .text(let text) = page.body,
            case .plan(let id) = text.content, let plan = stacks.plans[id]
        else { return page.surface }
        return plan.hasBegun || plan.plan?.isEmpty == true ? .deployed : .plan
    }
}

extension Page {
    /// The kind of this page, which determines the key bindings.
    var surface: ScreenKind {
        switch body {
        case .table(let table): table.kind.surface
        case .rollout(let page): page.subject.service == nil ? .stackRollout : .rollout
        case .logs: .logs
        case .text(let text): text.content.surface
        case .dashboard(let dashboard):
            switch dashboard.focus {
            case .services: .dashboardServices
            case .nodes: .dashboardNodes
            case .map: .dashboardMap
            case .events: .dashboardEvents
            case .logs: .dashboardLogs
            }
        }
    }
}

extension ConsoleModel {
    /// The object that actions apply to.
    var selection: ObjectReference? {
        switch pages.top.body {
        case .table, .dashboard: return table?.selection
        case .rollout(let rollout): return rollout.subject
        case .logs(let page):
            return page.target.reference
        case .text(let text) where text.content == .updates:
            return updateList.item(on: text)?.subject
        case .text(let text) where text.content == .checks:
            return selectedProblem?.object?.service.map { .service($0) }
        case .text(let text): return text.content.reference
        }
    }

    mutating func goBack() -> [ConsoleEffect] {
        if case .table(let table) = pages.top.body, table.filter.isShown {
            applyFilter("")
            return []
        }
        if case .dashboard = pages.top.body, let table, table.filter.isShown {
            applyFilter("")
            return []
        }
        if case .logs(let page) = pages.top.body, !page.filter.text.isEmpty {
            applyLogFilter("")
            return []
        }
        if !pages.pop() { remark("to quit, type :q and press Enter") }
        arrive()
        return []
    }

    mutating func travel(_ step: (inout PageStack) -> Bool) -> [ConsoleEffect] {
        if step(&pages) { arrive() } else { toast("no more views", .information) }
        return []
    }

    /// Refreshes the screen that has just become visible.
    mutating func arrive() {
        forEachVisibleTable { table, _ in
            table.isStale = true
            table.builtAt = WallTime(nanoseconds: .min)
        }
        refreshText()
    }

    mutating func open(_ body: PageBody, fromRoot: Bool = false) -> [ConsoleEffect] {
        if fromRoot { pages.open(body) } else { pages.push(body) }
        arrive()
        return []
    }

    mutating func openTable(_ kind: TableKind, fromRoot: Bool = false) -> [ConsoleEffect] {
        open(.table(tablePage(kind)), fromRoot: fromRoot)
    }

    /// Creates a table with the user's sort order and columns for its kind.
    func tablePage(_ kind: TableKind) -> TablePage {
        var page = TablePage(kind)
        page.columnChoice = columnChoices[kind.noun]
        if let order = memory.orders[kind.noun],
            kind.columns.contains(where: { $0.id == order.column })
        {
            page.order = order
        }
        return page
    }

    /// Opens a table with one row selected.
    mutating func openTable(_ kind: TableKind, at row: ObjectReference) -> [ConsoleEffect] {
        var page = tablePage(kind)
        page.select(row, height: layout.tableHeight)
        return open(.table(page))
    }

    // MARK: - Navigation from the selection

    mutating func openTasksOfNode() -> [ConsoleEffect] {
        guard let node = situation.node else { return [] }
        return openTable(.tasks(.node(node.id)))
    }

    mutating func openTasksOfService() -> [ConsoleEffect] {
        guard let service = situation.service else { return [] }
        return openTable(.tasks(.service(service.id)))
    }

    mutating func openNodeOfTask() -> [ConsoleEffect] {
        guard let node = situation.task?.nodeID else { return [] }
        return openTable(.nodes, at: .node(node))
    }

    mutating func openServiceOfTask() -> [ConsoleEffect] {
        guard let service = situation.task?.serviceID else { return [] }
        return openTable(.services(.all), at: .service(service))
    }

    // MARK: - Cursor movement

    mutating func move(_ movement: Movement) -> [ConsoleEffect] {
        let layout = layout
        switch pages.top.body {
        case .table: moveInTable(movement)
        case .dashboard(let dashboard):
            switch dashboard.focus {
            case .services, .nodes: moveInTable(movement)
            case .map: moveInMap(movement, of: dashboard)
            case .events: moveInEvents(movement)
            case .logs: break
            }
        case .rollout: moveInRollout(movement)
        case .logs: moveInLogs(movement)
        case .text(var text):
            let height = layout.textHeight
            if let rows = text.rows {
                text.move(movement, among: rows, height: height)
                pages.top.body = .text(text)
                refreshText()
                break
            }
            let from = text.cursor ?? text.top
            let target = movement.target(from: from, count: text.lines.count, height: height)
            if text.cursor == nil {
                text.top = target
                text.scroll(by: 0, height: height)
            } else {
                text.moveCursor(to: target, height: height)
            }
            pages.top.body = .text(text)
        }
        return []
    }

    private mutating func moveInTable(_ movement: Movement) {
        withTable { table, height in
            let target = movement.target(from: table.index, count: table.count, height: height)
            table.select(row: target, height: height)
        }
    }
}

extension TableKind {
    var surface: ScreenKind {
        switch self {
        case .nodes: .nodes
        case .managers: .managers
        case .services: .services
        case .tasks: .tasks
        case .stacks: .stacks
        case .networks: .networks
        case .configs: .configs
        case .secrets: .secrets
        case .volumes: .volumes
        case .images: .images
        }
    }
}

extension TextPage.Content {
    var surface: ScreenKind {
        switch self {
        case .describe: .describe
        case .json, .raw: .json
        case .help: .help
        case .operations: .operations
        case .history: .history
        case .plan: .plan
        case .lookup: .lookup
        case .requests: .requests
        case .zones: .zones
        case .joinToken, .unlockKey: .secretText
        case .swarm: .swarm
        case .events: .eventPage
        case .aliases: .aliases
        case .lessons: .lessons
        case .messages, .copy: .messages
        case .docker: .docker
        case .plugin: .output
        case .whatIf: .whatIf
        case .why: .why
        case .safeDrain: .safeDrain
        case .rebalance: .rebalance
        case .updates: .updates
        case .checks, .diagnostics: .checks
        case .access: .access
        case .forwards: .forwards
        case .storage: .disks
        case .releases: .releases
        case .maintenance: .maintenance
        case .subcommand: .subcommand
        }
    }

    var reference: ObjectReference? {
        switch self {
        case .describe(let reference), .json(let reference), .releases(let reference): reference
        case .why(let question):
            switch question {
            case .task(let id): .task(id)
            case .next(let id): .service(id)
            }
        case .safeDrain(let id), .access(.node(let id)): .node(id)
        case .help, .operations, .plan, .lookup, .requests, .zones, .joinToken, .unlockKey,
            .swarm, .events, .aliases, .messages, .docker, .plugin, .whatIf, .raw, .rebalance,
            .checks, .updates, .diagnostics, .forwards, .lessons, .copy, .access, .storage(.pull),
            .storage(.prune),
            .maintenance, .subcommand, .history:
            nil
        case .storage(.disks(let node)): node.map { .node($0) }
        }
    }
}
