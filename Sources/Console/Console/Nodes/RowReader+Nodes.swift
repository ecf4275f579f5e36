import Basics
import Cells
import ClusterSession
import Localization
import NodeCalls
import Reports
import SwarmModel
import SwarmStore

extension RowReader {
    func cell(_ column: ColumnID, of node: Node) -> CellText {
        switch column {
        case .name: CellText(node.displayName)
        case .status: Self.status(of: node)
        case .availability: Self.availability(of: node)
        case .manager: Self.manager(of: node)
        case .tasks: tasks(of: node)
        case .cpus: CellText(Amount.cores(node.description.resources.nanoCPUs))
        case .memory: CellText(Amount.bytes(node.description.resources.memoryBytes))
        case .free:
            cluster.disks[node.id]?.space.map { CellText(Amount.bytes($0.free), $0.role) }
                ?? CellText(
                    cluster.disks[node.id]?.isExcluded == true ? "? manager-only" : "?",
                    .dim
                )
        case .labels: Self.labels(node.spec.labels)
        case .address: CellText(node.status.address)
        case .engine: CellText(node.description.engineVersion)
        case .zone: CellText(cluster.zone(of: node.id))
        case .standing, .reachability, .term, .commit, .applied, .log:
            managerCell(column, of: node)
        case .id: CellText(node.id.short, .dim)
        case .age: age(since: node.meta.createdAt)
        default: .empty
        }
    }

    func sortKey(_ column: ColumnID, of node: Node) -> SortKey {
        switch column {
        case .tasks: .number(Int64(cluster.servingTasks(on: node.id)))
        case .cpus: .number(node.description.resources.nanoCPUs)
        case .memory: .number(node.description.resources.memoryBytes)
        case .free: cluster.disks[node.id]?.space.map { .number($0.free) } ?? .text("")
        case .age: .number(node.meta.createdAt.nanoseconds)
        default: .text(cell(column, of: node).text.string)
        }
    }

    static func status(of node: Node) -> CellText {
        switch node.status.state {
        case .ready: CellText("● ready", .ok)
        case .down: CellText("✗ down", .bad)
        case .unknown: CellText("? unknown", .unknown)
        case .disconnected: CellText("? disconnected", .unknown)
        }
    }

    static func availability(of node: Node) -> CellText {
        switch node.spec.availability {
        case .active: CellText("active")
        case .pause: CellText("paused", .off)
        case .drain: CellText("drained", .off)
        }
    }

    /// Returns the manager status (LIF-64), or the role change that is in progress.
    static func manager(of node: Node) -> CellText {
        if node.spec.role != node.role {
            return CellText(node.spec.role == .manager ? "promoting" : "demoting", .progress)
        }
        guard let manager = node.manager else { return .empty }
        let text = CommandLineText.managerStatus(of: node).lowercased()
        if manager.isLeader { return CellText(text, .leader) }
        switch manager.reachability {
        case .reachable: return CellText(text, .manager)
        case .unreachable: return CellText(text, .bad)
        case .unknown: return CellText(text, .unknown)
        }
    }

    private func tasks(of node: Node) -> CellText {
        let tally = cluster.store.tally(on: node.id)
        if node.status.state == .down, !countsLostTasks {
            return CellText("0/\(tally.desired)", .bad)
        }
        let role: StyleRole = tally.running == tally.desired ? .text : .progress
        if tally.running > tally.desired, !countsLostTasks {
            return CellText(
                "\(tally.desired)/\(tally.desired) +\(tally.running - tally.desired)",
                role
            )
        }
        return CellText("\(tally.running)/\(tally.desired)", role)
    }
}

extension TableKind {
    static let nodeColumns = nodeStateColumns + [diskColumn] + nodeUsageColumns + nodeFactColumns

    private static let diskColumn = Column(
        .free,
        "FREE",
        alignment: .trailing,
        rank: 2,
        isAge: true,
        label: "DISK FREE"
    )

    private static let nodeStateColumns = [
        Column(.name, "NAME", rank: 0),
        Column(.status, "STATUS", rank: 0),
        Column(.availability, "AVAILABILITY", rank: 1, usualValue: "active"),
        Column(.manager, "MANAGER", rank: 1),
        Column(.tasks, "TASKS", alignment: .trailing, rank: 2),
    ]

    private static let nodeFactColumns = [
        Column(.cpus, "CPU", alignment: .trailing, rank: 6, label: "CPUS"),
        Column(.memory, "MEM", alignment: .trailing, rank: 6, label: "TOTAL MEM"),
        labels,
        Column(.zone, "ZONE", maximum: 16, rank: 7, isWide: true),
        Column(.address, "ADDRESS", rank: 7, isWide: true),
        Column(.engine, "ENGINE", rank: 7, isWide: true),
        id,
        age,
    ]
}
