import Basics
import Cells
import ClusterSession
import Localization
import Reports
import SwarmModel

extension RowReader {
    /// Returns a cell that describes a manager's Raft state.
    func managerCell(_ column: ColumnID, of node: Node) -> CellText {
        let members = cluster.snapshot.managers.members
        guard let member = members.first(where: { $0.node == node.id }) else {
            return unknownCell(column, of: node)
        }
        return switch column {
        case .standing: Self.condition(of: member)
        case .reachability:
            member.isReachable
                ? CellText("● " + localized("yes"), .ok) : CellText("✗ " + localized("no"), .bad)
        case .term: Self.number(member.term, newest: members.map(\.term).max())
        case .commit: Self.number(member.commitIndex, newest: members.map(\.commitIndex).max())
        case .applied: Self.number(member.appliedIndex, newest: member.commitIndex)
        case .log: Self.number(member.lastIndex, newest: members.map(\.lastIndex).max())
        default: .empty
        }
    }

    /// Returns a cell for a manager without Raft details.
    ///
    /// The Engine API reports only leadership and reachability.
    private func unknownCell(_ column: ColumnID, of node: Node) -> CellText {
        guard let manager = node.manager else { return .empty }
        switch column {
        case .standing:
            if manager.isLeader { return CellText("★ leader", .leader) }
            return manager.reachability == .reachable
                ? CellText("follower", .manager) : CellText("?", .unknown)
        case .reachability:
            switch manager.reachability {
            case .reachable: return CellText("● " + localized("yes"), .ok)
            case .unreachable: return CellText("✗ " + localized("no"), .bad)
            case .unknown: return CellText("?", .unknown)
            }
        default: return CellText("?", .dim)
        }
    }

    private static func condition(of member: RaftMember) -> CellText {
        switch member.standing {
        case .leader: CellText("★ leader", .leader)
        case .follower: CellText("follower", .manager)
        case .candidate: CellText("candidate", .warn)
        case .down: CellText("✗ down", .bad)
        case .locked: CellText("locked", .warn)
        }
    }

    /// Returns a number cell that is highlighted if it lags behind `newest`.
    private static func number(_ number: UInt64, newest: UInt64?) -> CellText {
        CellText("\(number)", number < newest ?? 0 ? .warn : .text)
    }
}

extension TableKind {
    static let managerColumns = [
        Column(.name, "NAME", rank: 0),
        Column(.standing, "ROLE", rank: 0),
        Column(.reachability, "REACHABLE", rank: 0),
        Column(.zone, "ZONE", maximum: 16, rank: 2),
        Column(.term, "TERM", alignment: .trailing, rank: 1),
        Column(.commit, "COMMIT", alignment: .trailing, rank: 1),
        Column(.applied, "APPLIED", alignment: .trailing, rank: 3),
        Column(.log, "LOG", alignment: .trailing, rank: 4),
        Column(.status, "NODE", rank: 5),
        Column(.availability, "AVAILABILITY", rank: 6),
        Column(.tasks, "TASKS", alignment: .trailing, rank: 7),
        Column(.address, "ADDRESS", rank: 8),
        id,
        age,
    ]
}
