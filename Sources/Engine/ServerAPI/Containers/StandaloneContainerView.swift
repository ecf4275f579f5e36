import Basics
import ClusterSession
import ContainerShell
package import Machines
package import SwarmModel
import SwarmStore

/// A standalone container as its machine's engine reports it.
package struct StandaloneContainerView: Sendable {
    package let container: StandaloneContainer
    let view: EngineView

    package init(_ container: StandaloneContainer, _ view: EngineView) {
        self.container = container
        self.view = view
    }

    private var now: WallTime { view.snapshot.wallTime(of: view.snapshot.now) }

    /// The status shown in a container list, such as `Up 3 minutes (healthy)`.
    var statusText: String {
        let run = container.run
        let ago = { (time: WallTime?) in
            CommandLineText.humanDuration(max(.zero, now - (time ?? now)))
        }
        switch run.phase {
        case .created: return "Created"
        case .exited: return "Exited (\(run.exitCode)) \(ago(run.endedAt)) ago"
        case .restarting: return "Restarting (\(run.exitCode)) \(ago(run.endedAt)) ago"
        case .dead: return "Dead"
        case .paused: return "Up \(ago(run.startedAt)) (Paused)"
        case .running:
            let health = (container.health?.status).map {
                $0 == "starting" ? " (health: starting)" : " (\($0))"
            }
            return "Up \(ago(run.startedAt))" + (health ?? "")
        }
    }

    /// The names shown in a container list: the container's own name and its link aliases.
    private var names: [String] {
        var names = ["/" + container.name]
        for other in view.own.listed {
            for link in other.host.texts("Links") {
                let parts = link.split(separator: ":").map(String.init)
                guard parts.count == 2, parts[0].drop(while: { $0 == "/" }) == container.name else {
                    continue
                }
                names.append("/\(other.name)/\(parts[1].split(separator: "/").last ?? "")")
            }
        }
        return names
    }

    private var commandLine: String {
        container.command.map { word in
            word.contains(" ") || word.isEmpty ? "'\(word)'" : word
        }.joined(separator: " ")
    }

    /// The image's name, or its ID if the name now refers to another image.
    private var imageName: String {
        guard let now = view.own.images.lookUp(container.image), now.id != container.imageID
        else { return container.image }
        return container.imageID
    }

    /// An entry of `GET /containers/json`.
    package func summary(withSize: Bool = false) -> JSONValue {
        let form: JSONValue = [
            "Id": .string(container.id.description),
            "Names": JSONValue(names),
            "Image": .string(imageName),
            "ImageID": .string(container.imageID),
            "Command": .string(commandLine),
            "Created": JSONValue(container.createdAt.nanoseconds / 1_000_000_000),
            "Ports": ports,
            "Labels": JSONValue(container.labels),
            "State": .string(container.run.phase.rawValue),
            "Status": .string(statusText),
            "HostConfig": ["NetworkMode": .string(container.networkMode)],
            "NetworkSettings": ["Networks": networks],
            "Mounts": .array(container.mounts.map(Self.mount)),
        ]
        guard withSize else { return form }
        return form.adding("SizeRw", JSONValue(container.writtenSize))
            .adding("SizeRootFs", JSONValue(rootSize))
    }

    private var rootSize: Int64 {
        (view.own.images[container.imageID]?.size ?? 0) + Int64(container.writtenSize)
    }

    /// `GET /containers/ID/json`.
    package func inspection(withSize: Bool = false) -> JSONValue {
        let command = container.command
        let main = container.endpoints.first { $0.network == "bridge" }
        var form: JSONValue = [
            "Id": .string(container.id.description),
            "Created": .string(container.createdAt.rfc3339),
            "Path": .string(command.first ?? ""),
            "Args": JSONValue(Array(command.dropFirst())),
            "State": state,
            "Image": .string(container.imageID),
            "ResolvConfPath": "", "HostnamePath": "", "HostsPath": "", "LogPath": "",
            "Name": .string("/" + container.name),
            "RestartCount": JSONValue(container.run.restarts),
            "Driver": "simulated", "Platform": "linux",
            "MountLabel": "", "ProcessLabel": "", "AppArmorProfile": "",
            "ExecIDs": .null,
            "HostConfig": hostConfig,
            "GraphDriver": ["Data": .null, "Name": "simulated"],
            "Mounts": .array(container.mounts.map(Self.mount)),
            "Config": container.config.value,
            "NetworkSettings": [
                "Bridge": "",
                "SandboxID": .string(
                    container.isRunning ? StableDigits.text(of: "\(container.id)/net") : ""
                ),
                "SandboxKey": "", "HairpinMode": false,
                "LinkLocalIPv6Address": "", "LinkLocalIPv6PrefixLen": 0,
                "SecondaryIPAddresses": .null, "SecondaryIPv6Addresses": .null,
                "Ports": portMap,
                "EndpointID": .string(main?.id ?? ""), "Gateway": .string(main?.gateway ?? ""),
                "GlobalIPv6Address": .string(main?.address6 ?? ""),
                "GlobalIPv6PrefixLen": JSONValue(main?.prefixLength6 ?? 0),
                "IPAddress": .string(main?.address ?? ""),
                "IPPrefixLen": JSONValue(main?.prefixLength ?? 0),
                "IPv6Gateway": .string(main?.gateway6 ?? ""),
                "MacAddress": .string(main?.hardwareAddress ?? ""),
                "Networks": networks,
            ],
        ]
        if withSize {
            form = form.adding("SizeRw", JSONValue(container.writtenSize))
                .adding("SizeRootFs", JSONValue(rootSize))
        }
        if view.form.keeps(until: 52) { return form }
        return form.changing("NetworkSettings") {
            $0.without(
                "Bridge",
                "EndpointID",
                "Gateway",
                "GlobalIPv6Address",
                "GlobalIPv6PrefixLen",
                "HairpinMode",
                "IPAddress",
                "IPPrefixLen",
                "IPv6Gateway",
                "LinkLocalIPv6Address",
                "LinkLocalIPv6PrefixLen",
                "MacAddress",
                "SecondaryIPAddresses",
                "SecondaryIPv6Addresses"
            )
        }
    }

    /// The host configuration, with links shown as full paths.
    private var hostConfig: JSONValue {
        let links = container.host.texts("Links")
        guard !links.isEmpty else { return container.host.value }
        let paths = links.map { link -> String in
            let parts = link.split(separator: ":").map(String.init)
            let alias = parts.last?.split(separator: "/").last.map(String.init) ?? ""
            return "/\(parts[0].drop { $0 == "/" }):/\(container.name)/\(alias)"
        }
        return container.host.value.replacing("Links", JSONValue(paths))
    }

    private var state: JSONValue {
        let run = container.run
        let form: JSONValue = [
            "Status": .string(run.phase.rawValue),
            "Running": .bool(container.isRunning || run.phase == .restarting),
            "Paused": .bool(run.phase == .paused),
            "Restarting": .bool(run.phase == .restarting),
            "OOMKilled": false, "Dead": .bool(run.phase == .dead),
            "Pid": JSONValue(run.process),
            "ExitCode": JSONValue(run.exitCode),
            "Error": .string(run.error),
            "StartedAt": .string(run.startedAt?.rfc3339 ?? WallTime.zeroText),
            "FinishedAt": .string(run.endedAt?.rfc3339 ?? WallTime.zeroText),
        ]
        return container.health.map { form.adding("Health", $0.json) } ?? form
    }

    // MARK: - Networks, ports and mounts

    private var networks: JSONValue {
        .object(
            container.endpoints.map { endpoint in
                .init(key: endpoint.network, value: form(of: endpoint))
            }
        )
    }

    private func form(of endpoint: ContainerEndpoint) -> JSONValue {
        let options = endpoint.wishes
        var aliases = endpoint.aliases
        let hasNames = !MachineNetwork.predefinedNames.contains(endpoint.network)
        // Since API 1.45, the short ID is in `DNSNames` instead. Engines before API 1.44 add it
        // only when the container starts (moby: daemon/container_operations.go).
        let hasShortID = view.form.has(44) || container.run.startedAt != nil
        if hasNames, hasShortID, view.form.keeps(until: 45) { aliases.append(container.id.short) }
        let value = { (key: String) in
            options[key] ?? .null
        }
        var form: JSONValue = [
            "IPAMConfig": value("IPAMConfig"),
            "Links": value("Links"),
            "Aliases": aliases.isEmpty ? .null : JSONValue(aliases),
            "NetworkID": .string(endpoint.networkID),
            "EndpointID": .string(endpoint.id),
            "Gateway": .string(endpoint.gateway),
            "IPAddress": .string(endpoint.address),
            "IPPrefixLen": JSONValue(endpoint.prefixLength),
            "IPv6Gateway": .string(endpoint.gateway6),
            "GlobalIPv6Address": .string(endpoint.address6),
            "GlobalIPv6PrefixLen": JSONValue(endpoint.prefixLength6),
            // Before a MAC address is assigned, report the MAC address that the user requested.
            "MacAddress": .string(
                endpoint.hardwareAddress.isEmpty
                    ? endpoint.wishes.text("MacAddress") : endpoint.hardwareAddress
            ),
            "DriverOpts": value("DriverOpts"),
        ]
        if view.form.has(45) {
            let names = hasNames ? MachineEngine.names(of: container, on: endpoint) : []
            form = form.adding("DNSNames", names.isEmpty ? .null : JSONValue(names))
        }
        return view.form.has(48) ? form.adding("GwPriority", 0) : form
    }

    private var exposed: [String] { (container.config["ExposedPorts"]?.members ?? []).map(\.key) }

    private var ports: JSONValue {
        guard container.isRunning else { return [] }
        var forms = container.ports.map { port -> JSONValue in
            [
                "IP": .string(port.address), "PrivatePort": JSONValue(port.port),
                "PublicPort": JSONValue(port.hostPort), "Type": .string(port.transport),
            ]
        }
        let published = Set(container.ports.map { "\($0.port)/\($0.transport)" })
        for name in exposed where !published.contains(name) {
            let parts = name.split(separator: "/")
            guard parts.count == 2, let number = Int(parts[0]) else { continue }
            forms.append(["PrivatePort": JSONValue(number), "Type": .string(String(parts[1]))])
        }
        return .array(forms)
    }

    private var portMap: JSONValue {
        guard container.isRunning else { return [:] }
        var order: [String] = []
        var bindings: [String: [JSONValue]] = [:]
        for port in container.ports {
            let key = "\(port.port)/\(port.transport)"
            if bindings[key] == nil { order.append(key) }
            bindings[key, default: []].append(
                ["HostIp": .string(port.address), "HostPort": .string("\(port.hostPort)")]
            )
        }
        var members = order.map { JSONValue.Member(key: $0, value: .array(bindings[$0] ?? [])) }
        for name in exposed where bindings[name] == nil {
            members.append(.init(key: name, value: .null))
        }
        return .object(members)
    }

    private static func mount(_ mount: MountPoint) -> JSONValue {
        var form: JSONValue = ["Type": .string(mount.kind.rawValue)]
        if mount.kind == .volume { form = form.adding("Name", .string(mount.name)) }
        form = form.adding("Source", .string(mount.source))
            .adding("Destination", .string(mount.destination))
        if mount.kind == .volume { form = form.adding("Driver", .string(mount.driver)) }
        return form.adding("Mode", .string(mount.mode))
            .adding("RW", .bool(mount.isWritable))
            .adding("Propagation", .string(mount.propagation))
    }

    /// `GET /containers/ID/top`, which lists the main process and any exec processes.
    ///
    /// - Throws: 409 if the container is not running.
    package func processes(_ others: [String] = []) throws(EngineError) -> JSONValue {
        guard container.isRunning else {
            throw EngineError(status: 409, message: "Container \(container.id) is not running")
        }
        let time =
            (container.run.startedAt ?? now).rfc3339.split(separator: "T").last?.prefix(5) ?? ""
        let user = container.config.text("User")
        let rows = ([commandLine] + others).enumerated().map { index, line -> JSONValue in
            [
                .string(user.isEmpty ? "root" : user),
                .string("\(Int(container.run.process) + index)"), "1", "0", .string(String(time)),
                "?", "00:00:00", .string(line),
            ]
        }
        return [
            "Titles": ["UID", "PID", "PPID", "C", "STIME", "TTY", "TIME", "CMD"],
            "Processes": .array(rows),
        ]
    }

    /// `GET /containers/ID/changes`, which is `null` if no file changed.
    package var changes: JSONValue {
        let changes = container.changes
        guard !changes.isEmpty else { return .null }
        return .array(
            changes.map { ["Path": .string($0.path), "Kind": JSONValue($0.kind.rawValue)] }
        )
    }
}
