import Basics
import ClusterSession
import Localization
import Operations
import Scheduling
import SwarmModel

/// Summarizes how many nodes each scheduler filter rejects for a task, and suggests a fix.
struct PlacementObstacles {
    /// The number of rejected nodes per filter, highest first.
    private let counts: [(filter: PlacementFilter, nodes: Int)]

    init(_ report: PlacementReport) {
        var nodes: [PlacementFilter: Int] = [:]
        for row in report.rows { if let filter = row.rejection { nodes[filter, default: 0] += 1 } }
        counts = PlacementFilter.allCases.compactMap { filter in
            nodes[filter].map { (filter, $0) }
        }.sorted { ($1.nodes, $0.filter.rawValue) < ($0.nodes, $1.filter.rawValue) }
    }

    /// The summary, such as `insufficient CPU or memory on 3 nodes and not ready or not active on
    /// 2`.
    var text: String {
        Amount.list(
            counts.enumerated().map { index, count in
                index == 0
                    ? localized(
                        "\(count.filter.obstacle) on \(Amount.count(count.nodes, "node"))"
                    )
                    : localized("\(count.filter.obstacle) on \(count.nodes)")
            }
        )
    }

    /// Returns the fixes for a service whose eligible nodes are full.
    static func fixes(for limit: FilterRejection?) -> [Fix] {
        let node = Fix("add a node", .addNode)
        return switch limit {
        case .insufficientResources: [Fix("lower the reservations"), node]
        case .hostPortInUse: [node, Fix("scale down, or use the routing mesh")]
        case .replicaLimit: [Fix("raise max replicas per node"), node]
        default: []
        }
    }
}

extension PlacementFilter {
    /// The reason that this filter rejects a node.
    fileprivate var obstacle: LocalizedText {
        switch self {
        case .ready: "not ready or not active"
        case .resources: "insufficient CPU or memory"
        case .plugins: "missing plugin"
        case .constraints: "constraints not satisfied"
        case .platform: "unsupported platform"
        case .hostPorts: "host port already in use"
        case .maxReplicas: "max replicas reached"
        }
    }
}
