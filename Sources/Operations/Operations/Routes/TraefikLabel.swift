package import SwarmModel

/// A label that makes Traefik send requests to a service's virtual IP instead of its tasks.
///
/// - Source: traefik `pkg/provider/docker`, `extractSwarmLabels` and `parseService`.
package enum TraefikLabel: String, Sendable {
    case docker = "traefik.docker.lbswarm"
    case swarm = "traefik.swarm.lbswarm"

    /// Returns the label to suggest, or `nil` if the service needs none or the label would harm it.
    ///
    /// - Parameters:
    ///   - spec: The service's spec.
    ///   - isOldProxy: Whether the swarm runs a Traefik for which ``isOldProxy(_:)`` is true.
    package init?(missingIn spec: ServiceSpec, isOldProxy: Bool) {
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
        let usesDocker = has("traefik.docker.") || (isOldProxy && !has("traefik.swarm."))
        self = usesDocker ? .docker : .swarm
    }

    /// Whether the service is a Traefik from before 3.2.2, which ignores `traefik.swarm` labels.
    package static func isOldProxy(_ spec: ServiceSpec) -> Bool {
        let container = spec.task.container
        guard container.programName == "traefik",
            let digits = ImageReference(container.image)?.tag?.prefixMatch(of: /v?([\d.]+)/)?.1
        else { return false }
        // A tag such as 3.2 follows the latest patch release.
        let version = digits.split(separator: ".").compactMap { Int($0) } + [.max, .max]
        return version.lexicographicallyPrecedes([3, 2, 2])
    }
}
