import Basics
import Cells
import Localization
import Operations
import Reports
import SwarmModel
import SwarmStore

extension RowReader {
    func cell(_ column: ColumnID, of stack: StackSummary) -> CellText {
        switch column {
        case .name: CellText(stack.name)
        case .services: CellText("\(stack.members.services.count)")
        case .tasks:
            CellText(
                "\(stack.running)/\(stack.desired)",
                Self.role(running: stack.running, isMissing: stack.isMissing)
            )
        case .status: status(of: stack)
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

    /// Returns the status of the stack's least healthy service, worded as in that service's row.
    private func status(of stack: StackSummary) -> CellText {
        let services = stack.members.services.compactMap { cluster.store.service($0) }
        if services.isEmpty { return CellText("- no services", .off) }
        let statuses = services.map { ($0, diagnosis(of: $0).status) }
        for role in [StyleRole.bad, .warn, .progress] {
            let alike = statuses.filter { $1.role == role }
            guard let (service, status) = alike.first else { continue }
            if role == .progress, alike.contains(where: { $0.0.updateStatus?.state == .updating }) {
                return Self.status("updating", role)
            }
            let name = service.name.trimmingPrefix(stack.name + "_")
            let more = alike.count > 1 ? " +\(alike.count - 1)" : ""
            return Self.status("\(name): \(status.word)\(more)", role)
        }
        if let stop = StoppedStack(of: services, in: cluster.store) {
            return Self.status(stop.isComplete ? "stopped" : "\(stop.stopped.count) stopped", .off)
        }
        for word in ["complete", "scaled to 0"] where statuses.allSatisfy({ $1.word == word }) {
            return Self.status(word, statuses[0].1.role)
        }
        return Self.status("running", .ok)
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
