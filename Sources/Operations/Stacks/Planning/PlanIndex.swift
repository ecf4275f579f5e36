import Basics
import SwarmModel
package import SwarmStore

/// A fingerprint of a stack's specs, used to detect concurrent changes.
///
/// It changes whenever any client changes a spec, but not while the swarm converges. A value of 0
/// means that the stack does not exist.
package struct PlanIndex: Hashable, Sendable, CustomStringConvertible {
    package let value: UInt64

    package init(_ value: UInt64) { self.value = value }

    package init(of stack: String, in store: Store) {
        let contents = StackContents(of: stack, in: store)
        let objects =
            contents.services.map { "\($0.id) \(Self.text(of: $0.spec))" }
            + contents.networks.map { "\($0.id)" }
            + contents.secrets.map { "\($0.id) \(Self.text(of: $0.spec.labels))" }
            + contents.ownConfigs.map { "\($0.id) \(Self.text(of: $0.spec.labels))" }
        guard !objects.isEmpty else {
            value = 0
            return
        }
        let hash = FNV.hash(objects.sorted().joined(separator: "\n").utf8)
        // Keep 40 bits, because JSON parsers keep only 53 and a shorter number is easier to copy.
        value = max(1, hash >> 24)
    }

    private static func text(of value: some Encodable) -> String {
        (try? OrderedJSON.compact(value)) ?? ""
    }

    package var description: String { "\(value)" }
}
