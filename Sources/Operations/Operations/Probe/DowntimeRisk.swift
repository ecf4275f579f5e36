package import SwarmModel

/// A setting that loses requests during an update, as far as the spec alone shows it.
package enum DowntimeRisk: Hashable, CaseIterable, Sendable {
    case singleReplica, noHealthCheck, traefikBypass

    package func applies(to spec: ServiceSpec) -> Bool {
        guard !spec.mode.isJob else { return false }
        switch self {
        case .singleReplica:
            // Two tasks must not write to the same data, so stop-first is right for a database.
            return spec.mode.replicas == 1 && spec.update?.order != .startFirst
                && spec.task.container.mounts.allSatisfy(\.readOnly)
        case .noHealthCheck:
            return spec.endpoint?.ports.isEmpty == false && !spec.task.container.hasHealthCheck
        case .traefikBypass:
            // The name of the label depends on the version of Traefik.
            let usesVirtualIP = ["traefik.docker.lbswarm", "traefik.swarm.lbswarm"].contains {
                spec.labels[$0] == "true"
            }
            return !usesVirtualIP && spec.labels["traefik.enable"] != "false"
                && spec.labels.keys.contains {
                    $0.hasPrefix("traefik.") && $0.contains(".loadbalancer.")
                }
        }
    }
}
