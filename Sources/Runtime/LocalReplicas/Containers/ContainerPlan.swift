import Basics
import Replicas
import SwarmModel

/// The objects that an engine must create for a replica.
///
/// - Source: moby: daemon/cluster/executor/container/container.go.
struct ContainerPlan {
    /// An engine bridge that represents one of the cluster's networks.
    struct Bridge: Hashable {
        var name: String
        var isInternal = false
        var aliases: [String] = []

        var endpoint: JSONValue { ["Aliases": JSONValue(aliases)] }
    }

    let replica: Replica
    let mark: String
    let traits: ContainerEngine.Traits

    var name: String { Self.name(mark, replica.name) }

    /// Joins parts into a name that every engine accepts.
    static func name(_ parts: String...) -> String {
        let symbols = parts.joined(separator: "_").utf8.map { byte in
            let symbol = Character(Unicode.Scalar(byte))
            let isTaken =
                symbol.isASCII && (symbol.isLetter || symbol.isNumber || "_.-".contains(symbol))
            return isTaken ? String(symbol) : "-" + String(byte, radix: 16)
        }
        return symbols.joined()
    }

    // MARK: - Networks

    var usesHostNetwork: Bool { replica.networks.contains { $0.spec.driver.name == "host" } }

    var bridges: [Bridge] {
        if usesHostNetwork { return [] }
        let own = replica.networks.map { network in
            // Include the ID, because a network with the same name may be created while the first
            // is being removed.
            let name = Self.name(mark, network.spec.name, String(network.id.description.prefix(6)))
            return Bridge(name: name, isInternal: network.spec.isInternal, aliases: network.names)
        }
        let needsEntryNetwork =
            own.allSatisfy(\.isInternal) && (own.isEmpty || !replica.ports.isEmpty)
        let outer =
            needsEntryNetwork
            ? [Bridge(name: Self.name(mark, "ingress"))] : own.filter { !$0.isInternal }
        return outer + own.filter(\.isInternal)
    }

    private var ports: [String] {
        replica.ports.map { "\($0)/tcp" } + replica.datagramPorts.sorted().map { "\($0)/udp" }
    }

    // MARK: - Volumes

    /// The replica's mounts, with each named volume renamed so that it is local to its node.
    ///
    /// The name gets the cluster's and the node's prefix.
    var mounts: [Mount] {
        replica.container.mounts.map { mount in
            guard mount.kind == .volume, !mount.source.isEmpty else { return mount }
            var mount = mount
            mount.source = Self.name(mark, replica.node, mount.source)
            mount.volumeLabels[ContainerEngine.Label.cluster] = mark
            return mount
        }
    }

    // MARK: - Container

    /// Builds the body of `POST /containers/create`, mounting the secrets and configs from a
    /// directory.
    func request(filesIn directory: String) -> JSONValue {
        let spec = replica.container
        let own = [
            ContainerEngine.Label.cluster: mark,
            ContainerEngine.Label.task: replica.task.description,
            ContainerEngine.Label.node: replica.node,
        ]
        // Older engines accept only one network at creation.
        let first = bridges.prefix(1).map { JSONValue.Member(key: $0.name, value: $0.endpoint) }
        return Self.given([
            "Image": .string(spec.image),
            "Labels": JSONValue(spec.labels.merging(own) { $1 }),
            "Entrypoint": JSONValue(spec.command),
            "Cmd": JSONValue(spec.args),
            "Env": JSONValue(spec.environment),
            "Hostname": .string(spec.hostname),
            "User": .string(spec.user),
            "WorkingDir": .string(spec.directory),
            "StopSignal": .string(spec.stopSignal),
            "Tty": .bool(spec.tty),
            "OpenStdin": .bool(spec.openStdin),
            "Healthcheck": traits.checksHealth ? Self.json(spec.healthCheck) : .null,
            "ExposedPorts": .object(ports.map { .init(key: $0, value: [:]) }),
            "NetworkingConfig": ["EndpointsConfig": .object(first)],
            "HostConfig": host(filesIn: directory),
        ])
    }

    private func host(filesIn directory: String) -> JSONValue {
        let (spec, limits) = (replica.container, replica.resources.limits)
        let published = traits.hidesAddresses && !usesHostNetwork ? ports : []
        let anyPort: JSONValue = [["HostIp": "127.0.0.1", "HostPort": ""]]
        let hosts = spec.hosts.map { $0.split(whereSeparator: \.isWhitespace) }.filter {
            $0.count > 1
        }
        let files = replica.files.enumerated().map { "\(directory)/\($0):\($1.path):ro,z" }
        let log = replica.logDriver ?? DriverSpec(name: "json-file", options: ["max-size": "10m"])
        return Self.given([
            "NetworkMode": .string(bridges.first?.name ?? "host"),
            "PortBindings": .object(published.map { .init(key: $0, value: anyPort) }),
            "Mounts": Self.json(mounts),
            "Binds": JSONValue(files),
            "ReadonlyRootfs": .bool(spec.readOnly),
            "Init": Self.json(spec.initProcess),
            "GroupAdd": JSONValue(spec.groups),
            "Sysctls": JSONValue(spec.sysctls),
            "CapAdd": JSONValue(spec.capabilitiesAdded),
            "CapDrop": JSONValue(spec.capabilitiesDropped),
            "Ulimits": Self.json(spec.ulimits),
            "OomScoreAdj": JSONValue(spec.oomScoreAdjustment),
            "SecurityOpt": JSONValue(security),
            "Dns": JSONValue(spec.dns.nameservers),
            "DnsSearch": JSONValue(spec.dns.search),
            "DnsOptions": JSONValue(spec.dns.options),
            "ExtraHosts": JSONValue(hosts.map { "\($0[1]):\($0[0])" }),
            "LogConfig": ["Type": .string(log.name), "Config": JSONValue(log.options)],
            "Memory": JSONValue(limits.memoryBytes),
            "MemorySwap": JSONValue(swap),
            "PidsLimit": JSONValue(limits.pids),
            // Limit CPU with a quota, because a simulated node may have more CPUs than this host.
            "CpuPeriod": limits.nanoCPUs > 0 ? 100_000 : .null,
            "CpuQuota": limits.nanoCPUs > 0
                ? JSONValue(max(1_000, limits.nanoCPUs / 10_000)) : .null,
        ])
    }

    /// The engine's swap limit, which covers memory and swap together.
    private var swap: Int64 {
        let memory = replica.resources.limits.memoryBytes
        guard memory > 0, let swap = replica.resources.swapBytes else { return 0 }
        return swap < 0 || swap > .max - memory ? -1 : memory + swap
    }

    private var security: [String] {
        guard let privileges = replica.container.privileges else { return [] }
        var options = privileges.noNewPrivileges ? ["no-new-privileges"] : []
        if let context = privileges.seLinux {
            let parts = [
                ("user", context.user), ("role", context.role), ("level", context.level),
                ("type", context.type),
            ]
            options +=
                context.isDisabled
                ? ["label=disable"] : parts.filter { !$1.isEmpty }.map { "label=\($0):\($1)" }
        }
        if let seccomp = privileges.seccomp, seccomp.mode != .standard {
            let profile = String(decoding: seccomp.profile, as: UTF8.self)
            options.append("seccomp=" + (seccomp.mode == .custom ? profile : "unconfined"))
        }
        if privileges.appArmor == .disabled { options.append("apparmor=unconfined") }
        return options
    }

    private static func json(_ value: (some Encodable)?) -> JSONValue {
        value.flatMap { try? JSONValue(encoding: $0) } ?? .null
    }

    /// Removes empty values, because an empty list would override the image's default.
    private static func given(_ object: JSONValue) -> JSONValue {
        let nothing: [JSONValue] = [.null, "", 0, [], [:]]
        return .object(object.members.filter { !nothing.contains($0.value) })
    }
}
