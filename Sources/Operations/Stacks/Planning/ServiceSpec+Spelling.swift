import ClusterSession
import SwarmModel

extension ServiceSpec {
    /// Keeps the live spec's form of the fields that mean the same, because Swarm would replace the tasks.
    ///
    /// docker CLI 29 sorts equal published ports, omits an empty `dns`, and normalizes IPv6 addresses.
    /// `docker service update` sorts the lists that it changes.
    func spelled(like live: ServiceSpec) -> ServiceSpec {
        var spec = self
        if let ports = endpoint?.ports, let livePorts = live.endpoint?.ports,
            ports.counted == livePorts.counted
        {
            spec.endpoint?.ports = livePorts
        }
        if task.container.dns.normalized == live.task.container.dns.normalized {
            spec.task.container.dns = live.task.container.dns
            spec.task.container.emptyBlocks = live.task.container.emptyBlocks
        }
        if task.placement.platforms.allowsSameNodes(as: live.task.placement.platforms) {
            spec.task.placement.platforms = live.task.placement.platforms
        }
        let constraints = Set(task.placement.parsedConstraints)
        if !constraints.isEmpty, constraints == Set(live.task.placement.parsedConstraints) {
            spec.task.placement.constraints = live.task.placement.constraints
        }
        spec.keepOrder(of: \.task.container.environment, in: live)
        spec.keepOrder(of: \.task.container.mounts, in: live)
        spec.keepOrder(of: \.task.container.secrets, in: live)
        spec.keepOrder(of: \.task.container.configs, in: live)
        return spec
    }

    private mutating func keepOrder<Element: Hashable>(
        of list: WritableKeyPath<ServiceSpec, [Element]>,
        in live: ServiceSpec
    ) {
        if self[keyPath: list].counted == live[keyPath: list].counted {
            self[keyPath: list] = live[keyPath: list]
        }
    }
}

extension Array where Element: Hashable {
    fileprivate var counted: [Element: Int] { Dictionary(map { ($0, 1) }, uniquingKeysWith: +) }
}

extension DNSConfig {
    fileprivate var normalized: DNSConfig {
        var config = self
        config.nameservers = nameservers.map { InternetAddress($0)?.description ?? $0 }
        return config
    }
}
