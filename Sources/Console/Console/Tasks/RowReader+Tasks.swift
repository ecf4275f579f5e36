import Operations
import Basics
import Cells
import Localization
import Reports
import SwarmModel
import SwarmStore

extension RowReader {
    func cell(_ column: ColumnID, of task: SwarmTask, isHistory: Bool) -> CellText {
        switch column {
        case .name:
            isHistory
                ? CellText(" \\_ " + cluster.slotName(of: task), .dim)
                : CellText(cluster.slotName(of: task))
        case .state: Self.state(TaskAppearance(task, in: cluster))
        case .since: age(since: task.status.timestamp)
        case .desired: CellText(task.desiredState.word, .dim)
        case .node: node(of: task)
        case .image: CellText(Self.shortImage(task.image), image(of: task))
        case .ports: CellText(task.status.hostPorts.map(\.arguments).joined(separator: ", "), .dim)
        case .address: CellText(task.addressText(on: network), .accent)
        case .error:
            CellText(
                WaitReason.reason(task, in: cluster.store) ?? task.shownError,
                task.isDead
                    ? .bad
                    : (task.state == .pending && cluster.waitsForOldTask(task) ? .dim : .warn)
            )
        case .id: CellText(task.id.short, .dim)
        case .age: age(since: task.meta.createdAt)
        case .service: CellText(task.serviceName)
        default: .empty
        }
    }

    func sortKey(_ column: ColumnID, of task: SwarmTask) -> SortKey {
        switch column {
        case .since: .number(task.status.timestamp.nanoseconds)
        case .age: .number(task.meta.createdAt.nanoseconds)
        case .state: .number(Int64(task.state.rawValue))
        case .desired: .number(Int64(task.desiredState.rawValue))
        case .cpuUsed, .memoryUsed, .traffic, .disk: usageKey(column, of: .task(task.id))
        default: .text(cell(column, of: task, isHistory: false).text.string)
        }
    }

    static func state(of task: SwarmTask) -> CellText { state(TaskAppearance(task)) }

    private static func state(_ look: TaskAppearance) -> CellText {
        CellText(look.symbol + " " + look.word.safe, look.role)
    }

    private func node(of task: SwarmTask) -> CellText {
        guard let id = task.nodeID else { return .empty }
        guard let node = cluster.store.node(id) else { return CellText(id.short, .unknown) }
        return CellText(cluster.nodeName(id), node.status.state == .ready ? .text : .unknown)
    }

    private func image(of task: SwarmTask) -> StyleRole {
        task.isDead ? .dim : (cluster.isOutdated(task) ? .oldVersion : .text)
    }
}

extension TableKind {
    static func taskColumns(_ scope: TaskScope) -> [Column] {
        var columns = [
            Column(.name, "NAME", rank: 0),
            Column(.state, "STATE", rank: 0),
            Column(.since, "SINCE", alignment: .trailing, rank: 2, isAge: true),
            Column(.desired, "DESIRED", rank: 5),
            Column(.node, "NODE", maximum: 24, rank: 1),
        ]
        columns += usageColumns
        columns += [
            Column(.image, "IMAGE", rank: 2, isFlexible: true),
            Column(.address, "ADDRESS", maximum: 48, rank: 7, isWide: true),
            Column(.ports, "PORTS", maximum: 30, rank: 8, isWide: true),
            Column(.error, "ERROR", maximum: 200, rank: 3, isFlexible: true),
            id,
            age,
        ]
        if case .node = scope { columns.removeAll { $0.id == .node } }
        if case .network = scope {
            columns.removeAll { $0.id == .address }
            columns.insert(Column(.address, "ADDRESS", rank: 0), at: 2)
        }
        return columns
    }
}
