import Basics
import Machines
import SwarmModel

/// A predefined network that exists on every engine.
struct PredefinedNetwork {
    let name: String
    let id: String
    let driver: String
    /// The first two bytes of the subnet; `nil` for a network without addresses.
    private let prefix: String?

    private static let known: [(name: String, driver: String, prefix: String?)] = [
        ("bridge", "bridge", "172.17"), ("docker_gwbridge", "bridge", "172.18"),
        ("host", "host", nil), ("none", "null", nil),
    ]
    /// The names of the networks that users cannot create or remove.
    static let names = Set(known.map(\.name))

    /// Returns the predefined networks of a simulated host.
    ///
    /// skep does not load these networks from a real engine.
    static func all(on machine: String) -> [Self] {
        known.map { name, driver, prefix in
            Self(
                name: name,
                id: StableDigits.text(of: "\(machine)/\(name)"),
                driver: driver,
                prefix: prefix
            )
        }
    }

    /// Returns the network in the Engine API format.
    func json(created: String) -> JSONValue {
        var subnets: [JSONValue] = []
        if let prefix {
            subnets = [
                ["Subnet": .string("\(prefix).0.0/16"), "Gateway": .string("\(prefix).0.1")]
            ]
        }
        return [
            "Name": .string(name), "Id": .string(id), "Created": .string(created),
            "Scope": "local", "Driver": .string(driver), "EnableIPv4": true, "EnableIPv6": false,
            "IPAM": ["Driver": "default", "Options": .null, "Config": .array(subnets)],
            "Internal": false, "Attachable": false, "Ingress": false,
            "ConfigFrom": ["Network": ""], "ConfigOnly": false, "Containers": [:],
            "Options": [:], "Labels": [:],
        ]
    }
}
