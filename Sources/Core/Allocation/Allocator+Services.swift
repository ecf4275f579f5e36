import Basics
import SwarmModel
import SwarmStore

extension Allocator {
    /// Allocates ports and virtual IPs to pending services.
    mutating func allocateServices(in store: inout Store, _ retries: Bool) {
        for id in waitingServices.take(withFailed: retries) {
            guard var service = store.service(id) else { continue }
            if needsAllocation(service) {
                guard allocate(&service) else {
                    waitingServices.fail(id)
                    continue
                }
            } else if needsHostPorts(service) {
                takeOverHostPorts(&service)
            }
            store.put(service)
            waitingTasks.retry(id)
        }
    }

    /// Whether the service's allocated ports or virtual IPs differ from those that its spec
    /// requests (ALC-9).
    func needsAllocation(_ service: Service) -> Bool {
        let desired = service.spec.endpoint?.ports ?? []
        let current = service.endpoint?.ports ?? []
        return !hasVirtualIPs(service) || !PortPlan.isMet(desired, by: current)
    }

    func needsHostPorts(_ service: Service) -> Bool {
        PortPlan.needsHostPorts(
            service.spec.endpoint?.ports ?? [],
            in: service.endpoint?.ports ?? []
        )
    }

    /// Copies host-mode ports from the spec.
    ///
    /// They need no allocation (ALC-40).
    private func takeOverHostPorts(_ service: inout Service) {
        let spec = service.spec.endpoint
        service.endpoint = Endpoint(
            spec: spec,
            ports: PortPlan.withHostPorts(spec?.ports ?? [], in: service.endpoint?.ports ?? []),
            virtualIPs: service.endpoint?.virtualIPs ?? []
        )
    }

    /// Allocates a service's endpoint atomically.
    ///
    /// On failure, the service keeps its current allocation (ALC-45).
    private mutating func allocate(_ service: inout Service) -> Bool {
        let spec = service.spec.endpoint
        guard let targets = virtualIPTargets(of: service) else { return false }
        var spaces = ports
        for port in service.endpoint?.ports ?? [] { spaces.release(port) }
        let plan = PortPlan.reconcile(spec?.ports ?? [], with: service.endpoint?.ports)
        guard let taken = spaces.reserve(plan),
            let addresses = takeVirtualIPs(targets, keeping: service.endpoint?.virtualIPs ?? [])
        else { return false }
        if service.endpoint != nil { wasFreed = true }
        ports = spaces
        service.endpoint = Endpoint(spec: spec, ports: taken, virtualIPs: addresses)
        return true
    }
}

// MARK: - Virtual IPs (ALC-30 to ALC-33)

extension Allocator {
    /// The networks on which the service needs a virtual IP.
    ///
    /// - Returns: `nil` if any of the networks is not allocated yet.
    private func virtualIPTargets(of service: Service) -> [NetworkID]? {
        let isIngress = service.spec.endpoint?.usesIngress ?? false
        if isIngress, ingress == nil { return nil }
        if service.spec.endpoint?.mode == .dnsrr { return [] }
        var targets = isIngress ? [ingress].compactMap(\.self) : []
        for network in service.spec.task.networks.map(\.target) where !targets.contains(network) {
            guard networks[network] != nil else { return nil }
            targets.append(network)
        }
        return targets
    }

    /// Whether the endpoint has exactly the virtual IPs that it needs.
    private func hasVirtualIPs(_ service: Service) -> Bool {
        guard let targets = virtualIPTargets(of: service) else { return false }
        let current = service.endpoint?.virtualIPs ?? []
        return current.count == targets.count
            && targets.allSatisfy { target in current.contains { $0.network == target } }
    }

    /// Keeps the virtual IPs on target networks, allocates the missing ones and releases the rest.
    private mutating func takeVirtualIPs(
        _ targets: [NetworkID],
        keeping current: [Endpoint.VirtualIP]
    ) -> [Endpoint.VirtualIP]? {
        var addresses = current.filter { targets.contains($0.network) }
        let kept = addresses.count
        for network in targets where !addresses.contains(where: { $0.network == network }) {
            guard let address = takeVirtualIP(on: network) else {
                for taken in addresses[kept...] { networks[taken.network]?.release(taken.address) }
                return nil
            }
            addresses.append(Endpoint.VirtualIP(network: network, address: address))
        }
        for gone in current where !targets.contains(gone.network) {
            networks[gone.network]?.release(gone.address)
        }
        return addresses
    }

    /// Allocates a virtual IP.
    ///
    /// On a node-local network the result is empty, because the engine lists such networks without
    /// an address (ALC-23).
    private mutating func takeVirtualIP(on network: NetworkID) -> String? {
        networks[network]?.isNodeLocal == true ? "" : networks[network]?.takeNext()
    }
}
