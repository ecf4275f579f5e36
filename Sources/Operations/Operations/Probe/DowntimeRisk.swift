package import SwarmModel

/// A setting that loses requests during an update, as far as the spec alone shows it.
package enum DowntimeRisk: Hashable, CaseIterable, Sendable {
    case singleReplica, noHealthCheck
    /// Setting the label to `true` makes Traefik use the service's virtual IP.
    case traefikBypass(TraefikLabel)

    package static let allCases: [Self] =
        [.singleReplica, .noHealthCheck] + TraefikLabel.allCases.map(traefikBypass)

    package func applies(to spec: ServiceSpec) -> Bool {
        guard !spec.mode.isJob else { return false }
        switch self {
        case .singleReplica:
            // Two tasks must not write to the same data, so stop-first is right for a database.
            return spec.mode.replicas == 1 && spec.update?.order != .startFirst
                && spec.task.container.mounts.allSatisfy(\.readOnly)
        case .noHealthCheck:
            return spec.endpoint?.ports.isEmpty == false && !spec.task.container.hasHealthCheck
        case .traefikBypass(let label): return TraefikLabel(missingIn: spec) == label
        }
    }
}
