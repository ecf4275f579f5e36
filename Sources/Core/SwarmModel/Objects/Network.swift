package import Basics

package import Basics

/// A network of the swarm.
///
/// - Source: OBJ-40.
package struct Network: Hashable, Codable, Sendable {
    package let id: NetworkID
    package var meta = ObjectMeta()
    package var spec: NetworkSpec
    /// The allocated subnets.
    ///
    /// Empty before allocation and for node-local drivers.
    package var subnets: [Subnet]
    package var vxlanID: UInt32?

    package init(id: NetworkID, spec: NetworkSpec, subnets: [Subnet] = [], vxlanID: UInt32? = nil) {
        self.id = id
        self.spec = spec
        self.subnets = subnets
        self.vxlanID = vxlanID
    }

    package var name: String { spec.name }
    package var stack: String? { spec.labels[StackLabel.namespace] }
}

/// A subnet in CIDR notation, with its gateway address.
package struct Subnet: Hashable, Sendable {
    package var subnet: String
    package var range: String
    package var gateway: String
    package init(subnet: String, range: String = "", gateway: String = "") {
        self.subnet = subnet
        self.range = range
        self.gateway = gateway
    }
}

package struct NetworkSpec: Hashable, Sendable {
    package var name: String
    package var labels: [String: String]
    /// An empty name means `overlay`.
    package var driver: DriverSpec
    package var attachable: Bool
    package var ingress: Bool
    package var isInternal: Bool
    package var ipv6: Bool
    /// The requested subnets.
    ///
    /// If empty, a subnet is allocated from the cluster's pool.
    package var subnets: [Subnet]
    /// The IPAM driver, or `nil` for Swarm's built-in driver.
    package var addressDriver: DriverSpec?

    package init(
        name: String,
        labels: [String: String] = [:],
        driver: DriverSpec = DriverSpec(name: "overlay"),
        attachable: Bool = false,
        ingress: Bool = false,
        isInternal: Bool = false,
        ipv6: Bool = false,
        subnets: [Subnet] = []
    ) {
        self.name = name
        self.labels = labels
        self.driver = driver
        self.attachable = attachable
        self.ingress = ingress
        self.isInternal = isInternal
        self.ipv6 = ipv6
        self.subnets = subnets
    }

    /// The effective driver name.
    ///
    /// A swarm's initial ingress network names no driver.
    package var driverName: String { driver.name.isEmpty ? "overlay" : driver.name }

    /// Whether the driver's networks are local to each node (ALC-23).
    package var isNodeLocal: Bool {
        ["bridge", "host", "macvlan", "ipvlan", "null", "none"].contains(driver.name)
    }
}
