import Basics
import Cells
import SwarmModel

extension RowReader {
    func cell(_ column: ColumnID, of stack: StackSummary) -> CellText {
        switch column {
        case .name: CellText(stack.name)
        case .services: CellText("\(stack.members.services.count)")
        case .tasks:
            CellText(
                "\(stack.running)/\(stack.wanted)",
                stack.running < stack.wanted ? .warn : .text
            )
        case .status: Self.status(of: stack)
        case .networks: CellText("\(stack.members.networks.count)")
        case .configs: CellText("\(stack.members.configs.count)")
        case .secrets: CellText("\(stack.members.secrets.count)")
        default: .empty
        }
    }

    func sortKey(_ column: ColumnID, of stack: StackSummary) -> SortKey {
        switch column {
        case .services: .number(Int64(stack.members.services.count))
        case .tasks: .number(Int64(stack.running))
        case .networks: .number(Int64(stack.members.networks.count))
        case .configs: .number(Int64(stack.members.configs.count))
        case .secrets: .number(Int64(stack.members.secrets.count))
        default: .text(cell(column, of: stack).text.string)
        }
    }

    static func status(of stack: StackSummary) -> CellText {
        if stack.members.services.isEmpty { return CellText("- no services", .off) }
        if stack.isPaused { return CellText("✗ an update is paused", .bad) }
        if stack.isUpdating { return CellText("◐ updating", .progress) }
        if stack.running < stack.wanted {
            return CellText("▲ \(stack.wanted - stack.running) missing", .warn)
        }
        return CellText("● running", .ok)
    }
}

extension TableKind {
    static let stackColumns = stackStateColumns + usageColumns + stackPartColumns

    private static let stackStateColumns = [
        Column(.name, "NAME", rank: 0),
        Column(.services, "SERVICES", alignment: .trailing, rank: 1),
        Column(.tasks, "TASKS", alignment: .trailing, rank: 0),
        Column(.status, "STATUS", rank: 1, isFlexible: true),
    ]

    private static let stackPartColumns = [
        Column(.networks, "NETWORKS", alignment: .trailing, rank: 3),
        Column(.configs, "CONFIGS", alignment: .trailing, rank: 3),
        Column(.secrets, "SECRETS", alignment: .trailing, rank: 3),
    ]
}
