import Basics
import Cells
import Localization
import NodeCalls
package import SwarmModel
import SwarmStore

/// Formats and sorts the resource usage of objects, for tables and for `skep top`.
package struct UsageCells {
    private let cluster: ClusterState
    private let usage: UsageHistory

    package init(_ cluster: ClusterState, _ usage: UsageHistory) {
        self.cluster = cluster
        self.usage = usage
    }

    package func cell(_ figure: UsageRanking.Figure, of reference: ObjectReference) -> CellText {
        guard let usage = usage.usage(of: reference, in: cluster.store) else {
            return figure == .cpu ? absence(of: reference) : .empty
        }
        switch figure {
        case .cpu: return processors(usage, of: reference)
        case .mem: return memory(usage, of: reference)
        case .net: return CellText(Self.pair(usage.received, usage.sent))
        case .io: return CellText(Self.pair(usage.read, usage.written))
        }
    }

    package func key(_ figure: UsageRanking.Figure, of reference: ObjectReference) -> SortKey {
        guard let usage = usage.usage(of: reference, in: cluster.store) else { return .text("") }
        return switch figure {
        case .cpu: .number(Int64(share(usage, of: reference) * 1_000_000))
        case .mem: .number(usage.memory)
        case .net: .number(Int64(usage.received + usage.sent))
        case .io: .number(Int64(usage.read + usage.written))
        }
    }

    /// Returns the cell for missing usage data.
    ///
    /// The object is not running, its node is unreachable, or the data is still loading.
    private func absence(of reference: ObjectReference) -> CellText {
        let node: NodeID?
        switch reference {
        case .task(let id):
            guard let task = cluster.store.task(id), task.state == .running else { return .empty }
            node = task.nodeID
        case .node(let id): node = id
        case .service(let id):
            return cluster.store.tally(of: id).running > 0 ? CellText("…", .dim) : .empty
        default: return CellText("…", .dim)
        }
        if let node, let rejection = usage.rejections[node] {
            if rejection == .managerOnly { return CellText("? manager-only", .dim) }
            return CellText("no data".localized, .unknown)
        }
        if case .node(let id) = reference, cluster.store.tally(on: id).running == 0 {
            return .empty
        }
        return CellText("…", .dim)
    }

    /// Returns the CPU usage as a fraction of a node's total.
    ///
    /// For other objects, 1 is one core, as in `docker stats`.
    private func share(_ usage: Usage, of reference: ObjectReference) -> Double {
        guard case .node(let id) = reference,
            let cores = cluster.store.node(id)?.description.resources.nanoCPUs, cores > 0
        else { return usage.processors }
        return usage.processors * 1_000_000_000 / Double(cores)
    }

    private func processors(_ usage: Usage, of reference: ObjectReference) -> CellText {
        let share = share(usage, of: reference)
        let text = least(usage, of: reference) + Self.percent(share)
        if case .node = reference { return Self.gauged(text, share) }
        var cell = CellText(text)
        if case .service(let id) = reference, let trend = self.usage.trends[id] {
            // The minimum scale keeps an idle service's noise flat.
            cell.graph = Graphs.sparkline(trend, least: 0.1).safe
                .padded(toWidth: UsageHistory.trendLength, alignment: .trailing)
        }
        return cell
    }

    private static func gauged(_ text: String, _ share: Double) -> CellText {
        var cell = CellText(text, role(share))
        cell.graph = Graphs.gauge(share, width: 5)
        return cell
    }

    private func memory(_ usage: Usage, of reference: ObjectReference) -> CellText {
        switch reference {
        case .node(let id):
            let all = cluster.store.node(id)?.description.resources.memoryBytes ?? 0
            guard all > 0 else { return CellText(Amount.bytes(usage.memory)) }
            let share = Double(usage.memory) / Double(all)
            return Self.gauged(least(usage, of: reference) + Self.percent(share), share)
        case .task(let id):
            let limit = cluster.store.task(id)?.spec.value.resources.limits.memoryBytes ?? 0
            guard limit > 0 else { return CellText(Amount.bytes(usage.memory)) }
            let text = "\(Amount.bytes(usage.memory))/\(Amount.bytes(limit))"
            return CellText(text, Self.role(Double(usage.memory) / Double(limit)))
        case .service(let id):
            let text = least(usage, of: reference) + Amount.bytes(usage.memory)
            let limit = cluster.store.service(id)?.spec.task.resources.limits.memoryBytes ?? 0
            guard limit > 0 else { return CellText(text) }
            return Self.gauged(
                text,
                Double(usage.memory) / Double(limit) / Double(usage.containers)
            )
        default:
            return CellText(least(usage, of: reference) + Amount.bytes(usage.memory))
        }
    }

    /// Returns `≥` as a prefix if the total covers only some of the running tasks, or else an empty
    /// string.
    private func least(_ usage: Usage, of reference: ObjectReference) -> String {
        let all =
            switch reference {
            case .service(let id): cluster.store.tally(of: id).running
            case .node(let id): cluster.store.tally(on: id).running
            case .stack(let name): cluster.stack(named: name)?.running ?? 0
            default: 1
            }
        return usage.containers < all ? "≥" : ""
    }

    private static func role(_ share: Double) -> StyleRole {
        share >= 0.95 ? .bad : share >= 0.8 ? .warn : .text
    }

    package static func percent(_ share: Double) -> String {
        let tenths = Int((share * 1_000).rounded())
        return tenths >= 1_000 ? "\(tenths / 10)%" : "\(tenths / 10).\(tenths % 10)%"
    }

    /// Formats a pair of per-second rates: in and out, or read and written.
    package static func pair(_ one: Double, _ other: Double) -> String {
        "\(Amount.bytes(Int64(one)))/\(Amount.bytes(Int64(other)))"
    }
}
