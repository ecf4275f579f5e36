package import Basics
import SwarmModel

/// The first filter that rejected a node for a task.
///
/// The cases are in filter order.
///
/// - Source: SCH-30.
package enum FilterRejection: UInt8, Hashable, Codable, Sendable, CaseIterable {
    case notReady
    case insufficientResources
    case missingPlugin
    case unmetConstraints
    case unsupportedPlatform
    case hostPortInUse
    case replicaLimit

    /// The text in a task's error for `count` nodes that were rejected for this reason.
    package func explanation(nodes count: Int) -> String {
        let nodes = count == 1 ? "1 node" : "\(count) nodes"
        return switch self {
        case .notReady: "\(nodes) not available for new tasks"
        case .insufficientResources: "insufficient resources on \(nodes)"
        case .missingPlugin: "missing plugin on \(nodes)"
        case .unmetConstraints: "scheduling constraints not satisfied on \(nodes)"
        case .unsupportedPlatform: "unsupported platform on \(nodes)"
        case .hostPortInUse: "host-mode port already in use on \(nodes)"
        case .replicaLimit: "max replicas per node limit exceed"
        }
    }
}

/// The number of nodes that each filter rejected since a node last passed all filters.
///
/// - Source: SCH-30, SCH-31.
struct RejectionTally: Hashable, Sendable {
    private var counts: [Int] = []

    mutating func count(_ rejection: FilterRejection) {
        if counts.isEmpty { counts = Array(repeating: 0, count: FilterRejection.allCases.count) }
        counts[Int(rejection.rawValue)] += 1
    }

    mutating func reset() {
        if !counts.isEmpty { counts = [] }
    }

    /// The reasons, most frequent first.
    ///
    /// Ties are in filter order.
    var explanation: String {
        let counted = zip(FilterRejection.allCases, counts).filter { $0.1 > 0 }
        let sorted = counted.enumerated().sorted {
            ($1.element.1, $0.offset) < ($0.element.1, $1.offset)
        }
        return sorted.map { $0.element.0.explanation(nodes: $0.element.1) }.joined(separator: "; ")
    }

    /// The error for a task that has no suitable node (NSN-1).
    var error: String {
        let reasons = explanation
        return reasons.isEmpty ? "no suitable node" : "no suitable node (\(reasons))"
    }
}

/// The filter result and ranking inputs of one node for one task.
package struct NodeVerdict: Hashable, Sendable {
    package let node: NodeID
    /// The first filter that rejects the node, or `nil` if the node can run the task.
    package let rejection: FilterRejection?
    /// The failures of this service version on the node in the last five minutes (RNK-2).
    package let recentFailures: Int
    /// The active tasks of the same service on the node, excluding this task.
    package let serviceTasks: Int
    /// All active tasks on the node, excluding this task.
    package let activeTasks: Int
}
