import Basics
import Machines
import SwarmModel

extension MachineNetwork {
    /// Returns the network as JSON, including its attached containers.
    func wireForm(
        _ members: [(container: StandaloneContainer, endpoint: ContainerEndpoint)],
        _ form: ResponseVersion
    ) -> JSONValue {
        let all: JSONValue = [
            "Name": .string(name),
            "Id": .string(id),
            "Created": .string(createdAt.rfc3339),
            "Scope": "local",
            "Driver": .string(driver),
            "EnableIPv6": .bool(hasIPv6),
            "IPAM": [
                "Driver": .string(addressDriver),
                "Options": addressOptions.map { JSONValue($0) } ?? .null,
                "Config": .array(pools.map(\.wireForm)),
            ],
            "Internal": .bool(isInternal),
            "Attachable": .bool(isAttachable),
            "Ingress": false,
            "ConfigFrom": ["Network": ""],
            "ConfigOnly": false,
            "Containers": .object(members.map(Self.member)),
            "Options": JSONValue(options),
            "Labels": JSONValue(labels),
        ]
        return all.withFamilies(form)
    }

    /// Returns the entry for an attached container, keyed by its ID.
    static func member(
        _ container: StandaloneContainer,
        _ endpoint: ContainerEndpoint
    ) -> JSONValue.Member {
        let location = { (address: String, length: Int) in
            JSONValue.string(address.isEmpty ? "" : "\(address)/\(length)")
        }
        return .init(
            key: container.id.description,
            value: [
                "Name": .string(container.name),
                "EndpointID": .string(endpoint.id),
                "MacAddress": .string(endpoint.hardwareAddress),
                "IPv4Address": location(endpoint.address, endpoint.prefixLength),
                "IPv6Address": location(endpoint.address6, endpoint.prefixLength6),
            ]
        )
    }

    /// Returns the number of addresses in use: the containers' plus the network, gateway and
    /// broadcast addresses.
    func status(_ count: Int) -> JSONValue {
        guard let pool = pools.first, let subnet = InternetSubnet(pool.subnet) else {
            return ["IPAM": [:]]
        }
        let room = subnet.hostBits < 63 ? 1 << subnet.hostBits : Int.max
        return NetworkStatus.form(of: pool.subnet, inUse: 3 + count, of: room)
    }
}

extension NetworkPool {
    fileprivate var wireForm: JSONValue {
        var form: JSONValue = ["Subnet": .string(subnet)]
        if !range.isEmpty { form = form.adding("IPRange", .string(range)) }
        if !gateway.isEmpty { form = form.adding("Gateway", .string(gateway)) }
        return reserved.isEmpty ? form : form.adding("AuxiliaryAddresses", JSONValue(reserved))
    }
}
