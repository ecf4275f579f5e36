import Basics
import SwarmModel

// Reads the plain-text marker labels that skep's first release (4989208d) left in a swarm.
extension ServiceMarker {
    init?(legacyLabel label: String, of spec: ServiceSpec) {
        let move = spec.labels[Kind.rebalance.label] ?? ""
        if move.hasPrefix("replicas="), let count = UInt64(move.trimmingPrefix("replicas=")) {
            self.init(.rebalance)
            savedReplicas = count
            return
        }
        guard let saved = spec.labels[Kind.drain.label] else { return nil }
        let config = Self.updateConfig(saved)
        guard config != nil || saved == "none" else { return nil }
        // A drain's label does not name the node, but the drain's constraint was appended last.
        let avoided = spec.task.placement.constraints.compactMap {
            NodeID(String($0.trimmingPrefix("node.id != ")))
        }
        let node = NodeID(String(move.trimmingPrefix("node="))) ?? avoided.last
        self.init(
            label == Kind.rebalance.label ? .rebalance : .drain,
            node: node,
            constraints: node.map { [Self.constraint(avoiding: $0)] } ?? []
        )
        savedUpdate = config
        appliedUpdate = spec.update
    }

    /// Parses `parallelism,delay,action,monitor,ratio,order`, with durations in nanoseconds.
    private static func updateConfig(_ text: String) -> UpdateConfig? {
        let parts = text.split(separator: ",").map(String.init)
        guard parts.count == 6, let parallelism = UInt64(parts[0]), let delay = Int64(parts[1]),
            let action = UpdateConfig.FailureAction(rawValue: parts[2]),
            let ratio = Float(parts[4]), let order = UpdateConfig.Order(rawValue: parts[5])
        else { return nil }
        return UpdateConfig(
            parallelism: parallelism,
            delay: .nanoseconds(delay),
            failureAction: action,
            monitor: Int64(parts[3]).map { .nanoseconds($0) },
            maxFailureRatio: ratio,
            order: order
        )
    }
}
