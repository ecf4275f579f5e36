import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// A retirement that has begun, and whose node is still in the swarm.
package struct UnfinishedRetirement: Sendable {
    package let entry: ChangeEntry
    /// Says how to continue.
    package let advice: LocalizedText

    /// Returns the latest attempt for each node.
    package static func all(among entries: [ChangeEntry], in store: Store) -> [Self] {
        store.nodes.compactMap { node in
            entries.last { $0.retiredNode == node.id && $0.result != .done }.map {
                Self(entry: $0, advice: advice(for: node, in: store))
            }
        }
    }

    package static func advice(for node: Node, in store: Store) -> LocalizedText {
        let name = QuotedCommand.quoted(store.argument(for: node.id))
        return "\(node.displayName) is not retired yet. To continue, run: skep retire \(name)"
    }

    /// Whether the operation is a step of this retirement, and not of a later change.
    package func includes(_ claim: Claim, among entries: [ChangeEntry], in store: Store) -> Bool {
        entries.last { claim.concerns($0.subjects, in: store) }?.id == entry.id
    }
}
