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
        case .state:
            failingSlot(of: task)?.state
                ?? TaskAppearance(task, in: cluster, isAsReported: countsLostTasks).cell
        case .since: age(since: task.status.timestamp)
        case .desired: CellText(task.desiredState.word, .dim)
        case .node: node(of: task)
        case .image: CellText(Self.shortImage(task.image), image(of: task))
        case .ports: CellText(task.status.hostPorts.map(\.arguments).joined(separator: ", "), .dim)
        case .address: CellText(task.addressText(on: network), .accent)
        case .error: error(of: task)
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

    /// Returns the slot that a task's row stands for, if it is failing.
    func failingSlot(of task: SwarmTask) -> FailingSlot? {
        guard failingSlots?.contains(ServiceSlot(task)) == true else { return nil }
        return FailingSlot(task, in: cluster, now: now)
    }

    private func error(of task: SwarmTask) -> CellText {
        if let slot = failingSlot(of: task) { return slot.error }
        if failingSlots != nil, cluster.isLost(task), let error = cluster.briefError(of: task) {
            return CellText(error.safe, .unknown)
        }
        let text = WaitReason.reason(task, in: cluster.store) ?? task.shownError
        if task.isDead { return CellText(text, .bad) }
        return CellText(
            text,
            task.state == .pending && cluster.waitsForOldTask(task) ? .dim : .warn
        )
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

extension Column {
    /// This column in a list with a failing slot, whose error matters more than its image and age.
    var favoringErrors: Column {
        var column = self
        if id == .error { column.rank = 1 }
        if id == .image || id == .since { column.rank = ColumnLayout.optionalRank }
        return column
    }
}
