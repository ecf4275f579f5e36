import SwarmModel

extension ServiceSpec {
    /// Keeps the live spec's form of the fields that mean the same, because Swarm would replace the tasks.
    ///
    /// docker CLI 29 sorts equal published ports, omits an empty `dns`, and normalizes IPv6 addresses.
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
        return spec
    }
}

extension [PortConfig] {
    fileprivate var counted: [PortConfig: Int] { Dictionary(map { ($0, 1) }, uniquingKeysWith: +) }
}

extension DNSConfig {
    fileprivate var normalized: DNSConfig {
        var config = self
        config.nameservers = nameservers.map { InternetAddress($0)?.description ?? $0 }
        return config
    }
}
