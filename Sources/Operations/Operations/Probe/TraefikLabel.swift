package import SwarmModel

/// A label that makes Traefik send requests to a service's virtual IP instead of its tasks.
///
/// - Source: traefik `pkg/provider/docker`, `extractSwarmLabels` and `parseService`.
package enum TraefikLabel: String, Sendable {
    case docker = "traefik.docker.lbswarm"
    case swarm = "traefik.swarm.lbswarm"

    /// Returns the label to suggest, or `nil` if the service needs none or the label would harm it.
    package init?(missingIn spec: ServiceSpec) {
        let keys = spec.labels.keys.map { $0.lowercased() }.filter { $0.hasPrefix("traefik.") }
        func has(_ part: String) -> Bool { keys.contains { $0.contains(part) } }
        guard !spec.mode.isJob, has(".loadbalancer."), !has(".lbswarm"),
            spec.labels["traefik.enable"]?.lowercased() != "false",
            // With the label, Traefik drops the route of a service that has no virtual IP.
            spec.endpoint?.mode == .vip,
            // These settings do not work through a virtual IP.
            !["sticky", "healthcheck", "server.url"].contains(where: { has(".loadbalancer." + $0) })
        else { return nil }
        // Traefik 3 drops the route of a service that has labels with both prefixes.
        self = keys.contains { $0.hasPrefix("traefik.docker.") } ? .docker : .swarm
    }
}
