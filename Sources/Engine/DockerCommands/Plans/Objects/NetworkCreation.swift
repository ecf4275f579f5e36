import Basics
import ClusterSession
import SwarmModel
import SwarmStore

/// Plans `docker network create`.
///
/// - Source: docker/cli `cli/command/network/create.go`.
struct NetworkCreation {
    private let flags: LineFlags
    private let name: String
    private let store: Store

    init(_ line: Invocation, _ caller: CallerEnvironment) {
        store = caller.store
        flags = LineFlags(line)
        name = line.arguments.first ?? ""
    }

    func plan() throws(DockerCommandError) -> CommandPlan {
        let labels = FilterRules.labels(try flags.all("label", KeyValueFlag.label))
        let subnets = try subnets()
        try check(subnets)
        var spec = NetworkSpec(
            name: name,
            labels: labels,
            driver: DriverSpec(
                name: flags.text("driver") ?? "bridge",
                options: FilterRules.labels(flags.texts("opt"))
            ),
            attachable: flags.isOn("attachable"),
            ingress: flags.isOn("ingress"),
            isInternal: flags.isOn("internal"),
            ipv6: flags.isOn("ipv6"),
            subnets: subnets
        )
        spec.addressDriver = addressDriver
        return CommandPlan(
            [CommandStep(.createNetwork(spec), reply: .created)],
            changes: [PlannedChange(.create, "network", name, differences: Self.fields(of: spec))]
        )
    }

    /// The IPAM driver, or `nil` for the default driver.
    private var addressDriver: DriverSpec? {
        let driver = flags.text("ipam-driver") ?? "default"
        let options = FilterRules.labels(flags.texts("ipam-opt"))
        let isUsual = ["", "default"].contains(driver) && options.isEmpty
        return isUsual ? nil : DriverSpec(name: driver, options: options)
    }

    /// Checks for options that the engine rejects or that skep does not support for swarm networks.
    private func check(_ subnets: [Subnet]) throws(DockerCommandError) {
        for flag in ["aux-address", "config-only", "config-from"] where flags.has(flag) {
            throw DockerCommandError("skep does not support --\(flag)")
        }
        if flags.has("ipv4"), !flags.isOn("ipv4") {
            throw DockerCommandError("skep does not support --ipv4=false")
        }
        let driver = flags.text("driver") ?? "bridge"
        let scope = flags.text("scope") ?? ""
        if !["", "swarm"].contains(scope) {
            throw DockerCommandError(
                "skep only creates swarm networks and does not support --scope \(scope)"
            )
        }
        if scope.isEmpty {
            if ["", "bridge", "macvlan", "ipvlan"].contains(driver) {
                throw DockerCommandError(
                    "skep only creates swarm networks: use docker network create --driver overlay "
                        + name
                )
            }
            let known = store.nodes.flatMap(\.description.plugins).filter { $0.type == "Network" }
            if driver != "overlay", !known.isEmpty, !known.contains(where: { $0.name == driver }) {
                throw refused(404, "plugin \(goQuoted(driver)) not found")
            }
        }
        if PredefinedNetwork.names.contains(name) {
            throw refused(409, "network with name \(name) already exists")
        }
        for subnet in subnets.map(\.subnet) where InternetSubnet(subnet) == nil {
            throw refused(400, "Invalid subnet \(subnet) : invalid CIDR address: \(subnet)")
        }
    }

    private func refused(_ status: Int, _ message: String) -> DockerCommandError {
        DockerCommandError(fromDaemon: EngineError(status: status, message: message))
    }

    // MARK: - Addresses

    private func list(_ flag: String) throws(DockerCommandError) -> [String] {
        try flags.all(flag) { text throws(InvalidValue) in
            text.isEmpty ? [] : try CommaFields.read(text)
        }.flatMap { $0 }
    }

    /// Builds the subnets, assigning each range and gateway to the subnet that contains it.
    private func subnets() throws(DockerCommandError) -> [Subnet] {
        let typed = try list("subnet")
        let ranges = try list("ip-range")
        let gateways = try list("gateway")
        if typed.count < max(ranges.count, gateways.count) {
            throw DockerCommandError("every ip-range or gateway must have a corresponding subnet")
        }
        var subnets: [Subnet] = []
        for text in typed {
            for other in subnets {
                let isAround = try Self.contains(text, other.subnet)
                let isInside = try Self.contains(other.subnet, text)
                guard isAround || isInside else { continue }
                throw DockerCommandError(
                    "multiple overlapping subnet configuration is not supported"
                )
            }
            subnets.append(Subnet(subnet: text))
        }
        for range in ranges {
            if InternetSubnet(range) == nil {
                throw DockerCommandError("invalid CIDR address: \(range)")
            }
            let index = try Self.position(of: range, "range", in: subnets)
            if !subnets[index].range.isEmpty {
                throw DockerCommandError(
                    "cannot configure multiple ranges (\(range), \(subnets[index].range)) on the "
                        + "same subnet (\(subnets[index].subnet))"
                )
            }
            subnets[index].range = range
        }
        for gateway in gateways {
            let index = try Self.position(of: gateway, "gateway", in: subnets)
            if !subnets[index].gateway.isEmpty {
                throw DockerCommandError(
                    "cannot configure multiple gateways (\(gateway), \(subnets[index].gateway)) "
                        + "for the same subnet (\(subnets[index].subnet))"
                )
            }
            subnets[index].gateway = gateway
        }
        return subnets
    }

    private static func position(
        of text: String,
        _ kind: String,
        in subnets: [Subnet]
    ) throws(DockerCommandError) -> Int {
        for (index, subnet) in subnets.enumerated() where try contains(subnet.subnet, text) {
            return index
        }
        throw DockerCommandError("no matching subnet for \(kind) \(text)")
    }

    /// Returns whether a subnet contains an address, or the address part of a CIDR.
    private static func contains(
        _ subnet: String,
        _ text: String
    ) throws(DockerCommandError) -> Bool {
        guard let outer = InternetSubnet(subnet) else {
            throw DockerCommandError("invalid subnet: invalid CIDR address: \(subnet)")
        }
        if text.contains("/"), InternetSubnet(text) == nil {
            throw DockerCommandError("invalid CIDR address: \(text)")
        }
        let address = String(text.prefix { $0 != "/" })
        return InternetAddress(address).map(outer.contains) ?? false
    }

    private static func fields(of spec: NetworkSpec) -> [SpecDifference] {
        let flags = [
            ("attachable", spec.attachable), ("ingress", spec.ingress),
            ("internal", spec.isInternal), ("ipv6", spec.ipv6),
        ]
        return [SpecDifference("driver", "", spec.driver.name)]
            + flags.filter(\.1).map { SpecDifference($0.0, "", "true") }
            + spec.subnets.flatMap { subnet in
                [
                    ("subnet", subnet.subnet), ("ip-range", subnet.range),
                    ("gateway", subnet.gateway),
                ]
                .filter { !$0.1.isEmpty }
                .map { SpecDifference($0.0, "", $0.1) }
            }
            + spec.driver.options.sorted { $0.key < $1.key }
            .map { SpecDifference("option \($0.key)", "", $0.value) }
            + SpecDifference.labels(spec.labels)
    }
}
