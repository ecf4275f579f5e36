import Basics
import SwarmModel

/// What a rebalance writes into a service's spec while one of its tasks moves, and how it takes it
/// out again.
///
/// A label remembers what there was, so that whoever finds the mark can take it back, also after
/// the console has ended.
enum RebalanceMark {
    static let label = "skep.rebalance"
    private static let replicas = "replicas="
    private static let node = "node="

    static func marks(_ spec: ServiceSpec) -> Bool { spec.labels[label] != nil }

    /// The spec that makes a task move; as it is where a service has no number of replicas.
    static func marked(_ spec: ServiceSpec, for move: RebalancePlan.Move) -> ServiceSpec {
        guard !marks(spec), let count = spec.mode.replicas else { return spec }
        var marked = spec
        switch move.way {
        case .exchange:
            marked.mode = .replicated(replicas: count + 1)
            marked.labels[label] = "\(replicas)\(count)"
        case .departure:
            marked = DrainMark(node: move.from, parallelism: 1).marked(spec)
            marked.labels[label] = "\(node)\(move.from)"
        }
        return marked
    }

    /// The spec as it was before.
    static func unmarked(_ spec: ServiceSpec) -> ServiceSpec {
        guard let words = spec.labels[label] else { return spec }
        var spec = spec
        spec.labels[label] = nil
        if words.hasPrefix(replicas), let count = UInt64(words.dropFirst(replicas.count)) {
            // Another number is somebody's wish.
            if let replicas = spec.mode.replicas, replicas > 0, replicas - 1 == count {
                spec.mode = .replicated(replicas: count)
            }
        } else if words.hasPrefix(node), let id = NodeID(String(words.dropFirst(node.count))) {
            spec = DrainMark(node: id, parallelism: 1).unmarked(spec)
        }
        return spec
    }
}
