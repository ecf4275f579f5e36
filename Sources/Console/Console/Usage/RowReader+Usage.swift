import Basics
import Cells
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

extension ColumnID {
    /// Whether the column shows resource usage, which must be requested from the nodes.
    var isUsage: Bool { Self.usage.contains(self) }

    /// Whether only the nodes' own engines can fill the column.
    var isMeasured: Bool { isUsage || self == .free }

    static let usage: [ColumnID] = [.cpuUsed, .memoryUsed, .traffic, .disk]
}

extension TableKind {
    /// The usage columns for tables that have no capacity columns with the same titles.
    static let usageColumns = usageColumns("CPU", "MEM")
    /// The usage columns for the node table, which also shows CPU and memory capacity.
    static let nodeUsageColumns = usageColumns("CPU%", "MEM%")

    private static func usageColumns(_ processors: SafeText, _ memory: SafeText) -> [Column] {
        [
            Column(.cpuUsed, processors, alignment: .trailing, rank: 2, isAge: true),
            Column(.memoryUsed, memory, alignment: .trailing, rank: 3, isAge: true),
            Column(.traffic, "NET", alignment: .trailing, rank: 3, isAge: true),
            Column(.disk, "I/O", alignment: .trailing, rank: 4, isAge: true),
        ]
    }

    /// Whether the table shows CPU and memory usage without being asked.
    var hasGauges: Bool {
        switch self {
        case .nodes, .services: true
        default: false
        }
    }

    var hasUsage: Bool { columns.contains { $0.id.isUsage } }
}

extension RowReader {
    func usageCell(_ column: ColumnID, of reference: ObjectReference) -> CellText {
        column.figure.map { UsageCells(cluster, usage).cell($0, of: reference) } ?? .empty
    }

    func usageKey(_ column: ColumnID, of reference: ObjectReference) -> SortKey {
        UsageCells(cluster, usage).key(column.figure ?? .io, of: reference)
    }
}

extension ColumnID {
    fileprivate var figure: UsageRanking.Figure? {
        UsageRanking.Figure.allCases.first { $0.column == self }
    }
}

extension UsageRanking.Figure {
    var column: ColumnID {
        switch self {
        case .cpu: .cpuUsed
        case .mem: .memoryUsed
        case .net: .traffic
        case .io: .disk
        }
    }
}

extension RowSubject {
    /// The object whose usage the row shows, or `nil` if the object has no usage.
    var user: ObjectReference? {
        switch self {
        case .node(let node): .node(node.id)
        case .service(let service): .service(service.id)
        case .task(let task): .task(task.id)
        case .stack(let stack): .stack(stack.name)
        case .network, .config, .secret, .volume, .image, .container: nil
        }
    }
}
