import Basics
import Localization
import Operations
import SwarmModel
import SwarmStore

/// The entry that a machine leaves behind when it leaves the swarm and joins again.
///
/// Swarm gives the machine a new ID and an empty spec, and keeps the old entry under the same name.
struct StaleNode {
    let old: Node
    /// The machine's current entry.
    let new: Node
    private let store: Store

    /// Swarm marks a node that left as down only after its heartbeats time out.
    private static let detectionTime = Duration.seconds(60)

    init?(_ node: Node, in store: Store) {
        guard node.status.state == .down, let new = store.node(atHost: node.displayName),
            new.meta.createdAt > node.meta.createdAt,
            // Two machines that ran side by side at different addresses only share a hostname.
            new.status.address == node.status.address
                || node.meta.updatedAt <= new.meta.createdAt + Self.detectionTime
        else { return nil }
        old = node
        self.new = new
        self.store = store
    }

    /// The labels that only the old entry has, without skep's own.
    private var lostLabels: [KeyEdit] {
        old.spec.labels.filter { new.spec.labels[$0.key] == nil && !$0.key.hasPrefix("skep.") }
            .sorted { $0.key < $1.key }.map { KeyEdit(name: $0.key, value: $0.value) }
    }

    var finding: Finding {
        let labels = lostLabels
        let names = labels.map(\.argument).joined(separator: ", ")
        let removal = [Fix.Step].removing(old, in: store)
        let copy = Fix.Step.label(node: new.id.description, labels)
        return Finding(
            .node,
            // A stale manager still counts toward the quorum.
            old.manager == nil ? .warning : .failure,
            .of(old),
            "stale entry \(old.id)",
            cause: labels.isEmpty
                ? "the node rejoined as \(new.id)"
                : "the node rejoined as \(new.id), which lacks the labels \(names)",
            fixes: [
                labels.isEmpty
                    ? Fix("remove the old entry", removal)
                    : Fix("copy the labels, and remove the old entry", [copy] + removal)
            ]
        )
    }
}
