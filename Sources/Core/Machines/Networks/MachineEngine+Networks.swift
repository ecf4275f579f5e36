package import Basics
package import SwarmModel

// Local networks and their containers.
extension MachineEngine {
    private static let drivers = ["bridge", "macvlan", "ipvlan"]

    /// Finds a network by name, ID or ID prefix.
    package func network(_ reference: String) -> MachineNetwork? {
        if let found = networks.first(where: { $0.name == reference || $0.id == reference }) {
            return found
        }
        let found = networks.filter { !reference.isEmpty && $0.id.hasPrefix(reference) }
        return found.count == 1 ? found[0] : nil
    }

    /// Returns the containers that have an address on a network, with their endpoints.
    package func members(of networkID: String) -> [(
        container: StandaloneContainer, endpoint: ContainerEndpoint
    )] {
        listed.flatMap { container in
            container.endpoints.filter { $0.networkID == networkID && !$0.id.isEmpty }
                .map { (container, $0) }
        }
    }

    /// Creates a local network from the body of `POST /networks/create`.
    ///
    /// - Throws: Docker's errors.
    package mutating func createNetwork(
        _ body: JSONValue,
        at now: WallTime
    ) throws(EngineError) -> MachineNetwork {
        let form = StoredJSON(body)
        let name = form.text("Name")
        let driver = form.text("Driver").isEmpty ? "bridge" : form.text("Driver")
        if ["host", "null"].contains(driver) {
            throw EngineError(
                status: 403,
                message: "only one instance of \"\(driver)\" network is allowed"
            )
        }
        guard Self.drivers.contains(driver) else {
            throw EngineError(status: 404, message: "plugin \"\(driver)\" not found")
        }
        if networks.contains(where: { $0.name == name }) {
            throw .conflict("network with name \(name) already exists")
        }
        let addresses = StoredJSON(form["IPAM"] ?? [:])
        let hasIPv6 = form.flag("EnableIPv6")
        var network = MachineNetwork(
            id: ContainerID(using: &random).description,
            name: name,
            driver: driver,
            createdAt: now,
            pools: try pools(addresses["Config"]?.elements ?? [], hasIPv6: hasIPv6),
            isInternal: form.flag("Internal"),
            isAttachable: form.flag("Attachable"),
            hasIPv6: hasIPv6,
            labels: form.map("Labels"),
            options: form.map("Options")
        )
        if !addresses.text("Driver").isEmpty { network.addressDriver = addresses.text("Driver") }
        if let options = addresses["Options"], options != .null {
            network.addressOptions = options.texts
        }
        networks.append(network)
        report("create", of: network, at: now)
        return network
    }

    /// Removes a network that has no active endpoints.
    package mutating func removeNetwork(_ id: String, at now: WallTime) throws(EngineError) {
        guard let network = networks.first(where: { $0.id == id }) else {
            throw .notFound("network", id)
        }
        if network.isPredefined {
            throw EngineError(
                status: 403,
                message: "\(network.name) is a pre-defined network and cannot be removed"
            )
        }
        let members = members(of: id)
        if let first = members.first {
            throw EngineError(
                status: 403,
                message: "error while removing network: network \(network.name) id \(id) has "
                    + "active endpoints (name:\"\(first.container.name)\" id:\""
                    + "\(first.endpoint.id.prefix(12))\")"
            )
        }
        networks.removeAll { $0.id == id }
        report("destroy", of: network, at: now)
    }

    func tellable(_ action: String, _ network: MachineNetwork, at now: WallTime) -> EngineEvent {
        EngineEvent(
            type: "network",
            action: action,
            id: network.id,
            attributes: ["name": network.name, "type": network.driver],
            time: now
        )
    }

    private mutating func report(_ action: String, of network: MachineNetwork, at now: WallTime) {
        report(tellable(action, network, at: now))
    }

    // MARK: - Subnets

    private func pools(
        _ forms: [JSONValue],
        hasIPv6: Bool
    ) throws(EngineError) -> [NetworkPool] {
        let used = networks.flatMap(\.pools).compactMap { InternetSubnet($0.subnet) }
        var pools: [NetworkPool] = []
        for form in forms {
            let form = StoredJSON(form)
            var pool = NetworkPool(
                subnet: form.text("Subnet"),
                range: form.text("IPRange"),
                gateway: form.text("Gateway"),
                reserved: form.map("AuxiliaryAddresses")
            )
            if pool.reserved.isEmpty { pool.reserved = form.map("AuxAddress") }
            if pool.subnet.isEmpty { continue }
            guard let subnet = InternetSubnet(pool.subnet) else {
                throw .wrong("invalid subnet \(pool.subnet): invalid CIDR block notation")
            }
            if used.contains(where: { $0.overlaps(subnet) }) {
                throw EngineError(
                    status: 403,
                    message:
                        "invalid pool request: Pool overlaps with other one on this address space"
                )
            }
            if !pool.gateway.isEmpty {
                guard let gateway = InternetAddress(pool.gateway), subnet.contains(gateway) else {
                    throw .wrong(
                        "invalid gateway \(pool.gateway): parent subnet \(subnet) doesn't contain "
                            + "this address"
                    )
                }
            }
            pools.append(pool)
        }
        let subnets = pools.compactMap { InternetSubnet($0.subnet) }
        if !subnets.contains(where: { $0.base.v4 != nil }) {
            pools.insert(try freePool(used), at: 0)
        }
        if hasIPv6, !subnets.contains(where: { $0.base.v4 == nil }) {
            let taken = Set(networks.flatMap(\.pools).map(\.subnet))
            var number = networks.count
            while taken.contains("\(Self.prefix6(number))::/64") { number += 1 }
            let prefix = Self.prefix6(number)
            pools.append(NetworkPool(subnet: prefix + "::/64", gateway: prefix + "::1"))
        }
        return pools
    }

    private static func prefix6(_ number: Int) -> String {
        "fd5e:c0de:" + String(number, radix: 16)
    }

    /// Returns the first unused subnet from Docker's default pools.
    private func freePool(_ used: [InternetSubnet]) throws(EngineError) -> NetworkPool {
        let wide = (17...31).map { "172.\($0).0.0/16" }
        let narrow = stride(from: 0, to: 256, by: 16).map { "192.168.\($0).0/20" }
        for text in wide + narrow {
            guard let subnet = InternetSubnet(text), !used.contains(where: { $0.overlaps(subnet) })
            else { continue }
            return NetworkPool(
                subnet: text,
                gateway: InternetAddress(bits: subnet.base.bits + 1).description
            )
        }
        throw EngineError(
            status: 400,
            message: "all predefined address pools have been fully subnetted"
        )
    }
}

// MARK: - Containers on networks

extension MachineEngine {
    /// Returns the endpoints that a new container requests.
    ///
    /// - Source: moby daemon/container_operations.go, `updateContainerNetworkSettings`.
    func endpoints(
        of container: StandaloneContainer,
        _ form: JSONValue?
    ) throws(EngineError) -> [ContainerEndpoint] {
        let mode = container.networkMode
        if mode.hasPrefix("container:") || container.config.flag("NetworkDisabled") { return [] }
        let main = ["", "default"].contains(mode) ? "bridge" : network(mode)?.name ?? mode
        var endpoints: [ContainerEndpoint] = []
        for member in form?["EndpointsConfig"]?.members ?? [] {
            let name = member.key == "default" ? main : network(member.key)?.name ?? member.key
            endpoints.append(ContainerEndpoint(network: name, wishes: StoredJSON(member.value)))
        }
        if !endpoints.contains(where: { $0.network == main }) {
            endpoints.insert(ContainerEndpoint(network: main, wishes: StoredJSON([:])), at: 0)
        }
        let hardware = container.config.text("MacAddress")
        if !hardware.isEmpty, endpoints[0].wishes.text("MacAddress").isEmpty {
            var form = endpoints[0].wishes.value
            if form == .null { form = [:] }
            form["MacAddress"] = .string(hardware)
            endpoints[0].wishes = StoredJSON(form)
        }
        for endpoint in endpoints { try check(endpoint) }
        return endpoints
    }

    private func check(_ endpoint: ContainerEndpoint) throws(EngineError) {
        guard MachineNetwork.predefinedNames.contains(endpoint.network) else { return }
        let options = endpoint.wishes["IPAMConfig"]
        if !(options?["IPv4Address"]?.isVoid ?? true) || !(options?["IPv6Address"]?.isVoid ?? true)
        {
            throw .wrong("user specified IP address is supported on user defined networks only")
        }
        if !endpoint.aliases.isEmpty {
            throw .wrong(
                "network-scoped alias is supported only for containers in user defined networks"
            )
        }
    }

    /// Returns the container's networks that are not local and may be swarm networks.
    package func foreignNetworks(of id: ContainerID) -> [String] {
        (containers[id]?.endpoints ?? []).map(\.network).filter { network($0) == nil }
    }

    /// Assigns a container an address on each of its networks.
    mutating func connect(
        _ id: ContainerID,
        _ slots: [SwarmSlot],
        at now: WallTime
    ) throws(EngineError) {
        guard var endpoints = containers[id]?.endpoints else { return }
        for index in endpoints.indices where endpoints[index].id.isEmpty {
            endpoints[index] = try placed(endpoints[index], of: id, slots)
            // Store the endpoint now so that the next endpoint does not get the same address.
            containers[id]?.endpoints = endpoints
            reportMoves("connect", id, endpoints[index], at: now)
        }
    }

    private mutating func placed(
        _ endpoint: ContainerEndpoint,
        of id: ContainerID,
        _ slots: [SwarmSlot]
    ) throws(EngineError) -> ContainerEndpoint {
        var endpoint = endpoint
        let number = ContainerID(using: &random).description
        if let slot = slots.first(where: {
            [$0.network, $0.networkID].contains(endpoint.network)
        }) {
            let parts = slot.address.split(separator: "/").map(String.init)
            endpoint.network = slot.network
            endpoint.networkID = slot.networkID
            endpoint.attachment = slot.attachment
            endpoint.address = parts.first ?? ""
            endpoint.prefixLength = parts.count > 1 ? Int(parts[1]) ?? 0 : 0
        } else {
            guard let network = network(endpoint.network) else {
                throw .notFound("network", endpoint.network)
            }
            endpoint.network = network.name
            endpoint.networkID = network.id
            let options = endpoint.wishes["IPAMConfig"]
            let isV4 = { (pool: NetworkPool) in InternetSubnet(pool.subnet)?.base.v4 != nil }
            if let free = try address(on: network, options?["IPv4Address"]?.text ?? "", isV4) {
                (endpoint.address, endpoint.prefixLength, endpoint.gateway) = free
            }
            if let free = try address(
                on: network,
                options?["IPv6Address"]?.text ?? "",
                { !isV4($0) }
            ) {
                (endpoint.address6, endpoint.prefixLength6, endpoint.gateway6) = free
            }
        }
        endpoint.id = number
        let hardware = endpoint.wishes.text("MacAddress")
        endpoint.hardwareAddress =
            hardware.isEmpty ? HardwareAddress.text(of: endpoint.address) : hardware
        return endpoint
    }

    /// Returns the requested address or a free one, or `nil` if the network has no matching pool.
    private func address(
        on network: MachineNetwork,
        _ requested: String,
        _ isFitting: (NetworkPool) -> Bool
    ) throws(EngineError) -> (String, Int, String)? {
        let pools = network.pools.filter(isFitting)
        let used = Set(
            members(of: network.id).flatMap { [$0.endpoint.address, $0.endpoint.address6] }
                .compactMap { InternetAddress($0) }
        )
        if !requested.isEmpty {
            guard let address = InternetAddress(requested) else {
                throw .wrong("invalid IP address: \(requested)")
            }
            for pool in pools {
                guard let subnet = InternetSubnet(pool.subnet), subnet.contains(address) else {
                    continue
                }
                if used.contains(address) || pool.actualGateway == requested {
                    throw EngineError(status: 403, message: "Address already in use")
                }
                return (address.description, subnet.prefixLength, pool.actualGateway)
            }
            throw .wrong(
                "Invalid address \(requested): It does not belong to any of this network's subnets"
            )
        }
        for pool in pools {
            guard let subnet = InternetSubnet(pool.subnet) else { continue }
            let range = InternetSubnet(pool.range) ?? subnet
            let closed = Set(
                ([pool.actualGateway] + pool.reserved.values).compactMap { InternetAddress($0) }
                    + [subnet.base, subnet.last]
            )
            var next = range.base
            while range.contains(next) {
                if !used.contains(next), !closed.contains(next) {
                    return (next.description, subnet.prefixLength, pool.actualGateway)
                }
                next = InternetAddress(bits: next.bits + 1)
            }
            throw EngineError(
                status: 500,
                message:
                    "no available IPv4 addresses on this network's address pools: \(network.name) (\(network.id))"
            )
        }
        return nil
    }

    /// Connects a container to another network.
    ///
    /// A running container gets its address immediately.
    package mutating func join(
        _ id: ContainerID,
        _ network: String,
        _ options: JSONValue?,
        _ slots: [SwarmSlot],
        at now: WallTime
    ) throws(EngineError) {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        let name = self.network(network)?.name ?? slots.first?.network ?? network
        if container.networkMode.hasPrefix("container:") || container.networkMode == "host" {
            throw .wrong(
                "container sharing network namespace with another container or host cannot be "
                    + "connected to any other network"
            )
        }
        if container.endpoints.contains(where: {
            $0.network == name && (!$0.id.isEmpty || !container.isRunning)
        }) {
            throw EngineError(
                status: 403,
                message: "endpoint with name \(container.name) already exists in network \(name)"
            )
        }
        if name == "none" || container.endpoints.contains(where: { $0.network == "none" }) {
            throw .wrong(
                "container cannot be connected to multiple networks with one of the networks in "
                    + "private (none) mode"
            )
        }
        let form = options.flatMap { $0 == .null ? nil : $0 } ?? [:]
        let endpoint = ContainerEndpoint(network: name, wishes: StoredJSON(form))
        try check(endpoint)
        containers[id]?.endpoints.append(endpoint)
        guard container.isRunning else { return }
        do throws(EngineError) {
            try connect(id, slots, at: now)
        } catch {
            containers[id]?.endpoints.removeLast()
            throw error
        }
        writeEngineFiles(id, at: now)
    }

    /// Disconnects a container from a network.
    ///
    /// - Returns: the removed endpoint, so that the caller can notify the swarm.
    @discardableResult
    package mutating func leave(
        _ id: ContainerID,
        _ network: String,
        at now: WallTime
    ) throws(EngineError) -> ContainerEndpoint {
        guard let container = containers[id] else { throw .noContainer("\(id)") }
        let known = self.network(network)
        let index = container.endpoints.firstIndex {
            $0.network == known?.name ?? network || $0.networkID == network
        }
        guard let index else {
            throw EngineError(
                status: 403,
                message: "container \(id) is not connected to network \(known?.name ?? network)"
            )
        }
        let endpoint = container.endpoints[index]
        containers[id]?.endpoints.remove(at: index)
        reportMoves("disconnect", id, endpoint, at: now)
        return endpoint
    }

    mutating func reportMoves(
        _ action: String,
        _ id: ContainerID,
        _ endpoint: ContainerEndpoint,
        at now: WallTime
    ) {
        guard let network = network(endpoint.network) else { return }
        var event = tellable(action, network, at: now)
        event.attributes["container"] = id.description
        report(event)
    }
}

/// The MAC address of an interface, which is derived from its IP address.
package enum HardwareAddress {
    /// Returns `02:42:0a:00:01:05` for `10.0.1.5/24`, or an empty string if the address is not
    /// IPv4.
    package static func text(of address: String) -> String {
        let numbers = address.prefix { $0 != "/" }.split(separator: ".").compactMap { UInt8($0) }
        guard numbers.count == 4 else { return "" }
        return ([0x02, 0x42] + numbers).map { $0.hexadecimal(width: 2) }.joined(separator: ":")
    }
}
