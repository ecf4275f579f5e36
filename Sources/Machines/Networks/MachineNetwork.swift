package import Basics
import SwarmModel

/// A network of one machine: one that every engine has by itself, or one that a user made there.
package struct MachineNetwork: Codable, Hashable, Sendable {
    package let id: String
    package let name: String
    /// `bridge`, `host`, `null` and what else needs no swarm.
    package let driver: String
    package let createdAt: WallTime
    package var pools: [NetworkPool] = []
    package var isInternal = false
    package var isAttachable = false
    package var hasIPv6 = false
    package var labels: [String: String] = [:]
    package var options: [String: String] = [:]
    package var addressDriver = "default"
    package var addressOptions: [String: String]?

    /// The networks that every engine has by itself, and that nobody can remove.
    package static let predefinedNames = ["bridge", "docker_gwbridge", "host", "none"]

    package var isPredefined: Bool { Self.predefinedNames.contains(name) }
    /// Whether containers on it find each other by name.
    package var hasNames: Bool { !isPredefined }

    static func predefined(on machine: String, at now: WallTime) -> [MachineNetwork] {
        predefinedNames.map { name in
            let driver = name == "host" ? "host" : name == "none" ? "null" : "bridge"
            var network = MachineNetwork(
                id: StableDigits.text(of: machine + "/" + name),
                name: name,
                driver: driver,
                createdAt: now
            )
            if driver == "bridge" {
                let prefix = name == "bridge" ? "172.17" : "172.18"
                network.pools = [NetworkPool(subnet: prefix + ".0.0/16", gateway: prefix + ".0.1")]
            }
            return network
        }
    }
}

/// A subnet of a network with what is known of its addresses.
package struct NetworkPool: Codable, Hashable, Sendable {
    package var subnet: String
    package var range = ""
    package var gateway = ""
    /// Addresses that are others', by their names.
    package var reserved: [String: String] = [:]

    /// The gateway; the subnet's first address where nobody named another one.
    package var actualGateway: String {
        if !gateway.isEmpty { return gateway }
        guard let subnet = InternetSubnet(subnet) else { return "" }
        return InternetAddress(bits: subnet.base.bits + 1).description
    }
}

/// A container's place on a network.
package struct ContainerEndpoint: Codable, Hashable, Sendable {
    /// The network's name, or what the user called it until the container starts.
    package internal(set) var network: String
    package internal(set) var networkID = ""
    /// What the user asked for: `IPAMConfig`, `Links`, `Aliases`, `DriverOpts`, `MacAddress`.
    package internal(set) var wishes: StoredJSON
    /// Empty while the container does not run, like all that follows.
    package internal(set) var id = ""
    package internal(set) var address = ""
    package internal(set) var prefixLength = 0
    package internal(set) var gateway = ""
    package internal(set) var address6 = ""
    package internal(set) var prefixLength6 = 0
    package internal(set) var gateway6 = ""
    package internal(set) var hardwareAddress = ""
    /// The swarm's side of it, on a network of the swarm.
    package internal(set) var attachment: TaskID?

    package var aliases: [String] { wishes.texts("Aliases") }

    mutating func release() {
        let kept = self
        self = ContainerEndpoint(
            network: kept.network,
            networkID: kept.networkID,
            wishes: kept.wishes
        )
    }
}

/// What a swarm gave a container that it did not start: a place on one of its networks.
package struct SwarmPlace: Hashable, Sendable {
    package let network: String
    package let networkID: String
    package let attachment: TaskID
    /// With the length of its prefix.
    package let address: String

    package init(network: String, networkID: String, attachment: TaskID, address: String) {
        self.network = network
        self.networkID = networkID
        self.attachment = attachment
        self.address = address
    }
}
