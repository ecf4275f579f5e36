import Basics
import ClusterSession
import Localization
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

    /// Returns the fix for a service whose eligible nodes are full.
    static func help(for limit: FilterRejection?) -> LocalizedText {
        switch limit {
        case .insufficientResources:
            "to fix: lower the reservations (E on the service), or add a node"
        case .hostPortInUse: "to fix: add a node, scale down (s), or use the routing mesh (E)"
        case .replicaLimit: "to fix: add a node, or raise max replicas per node (E on the service)"
        default: ""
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
