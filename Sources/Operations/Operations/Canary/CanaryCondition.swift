import Basics
import SwarmModel
import SwarmStore

/// A condition that each step of a canary must meet after its bake time.
///
/// A condition that is added to a running canary is stored in a label of the service's
/// ``ReleaseRecord``, because changing the service would make Swarm replace another task.
package enum CanaryCondition: String, Hashable, Sendable {
    case gates, probe, promotion

    static let label = "skep.releases.conditions"

    /// Returns the conditions that were added to the service's current canary.
    static func added(to member: ServiceCanary, in store: Store) -> Set<CanaryCondition> {
        let record = ReleaseRecord.configs(of: member.service.id, in: store).last
        let words = (record?.spec.labels[label] ?? "").split(separator: " ").map(String.init)
        return words.first == "\(member.state.since)" ? Set(words.compactMap(Self.init)) : []
    }

    /// Returns the command that adds conditions, or `nil` if the service has no record.
    static func adding(
        _ conditions: Set<CanaryCondition>,
        to member: ServiceCanary,
        in store: Store
    ) -> ClusterCommand? {
        guard let record = ReleaseRecord.configs(of: member.service.id, in: store).last else {
            return nil
        }
        let words = conditions.union(added(to: member, in: store)).map(\.rawValue).sorted()
        var labels = record.spec.labels
        labels[label] = (["\(member.state.since)"] + words).joined(separator: " ")
        return .updateConfig(record.id, version: record.meta.version, labels: labels)
    }
}
