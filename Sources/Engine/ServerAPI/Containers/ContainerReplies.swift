import Basics
package import ClusterSession
import Machines
package import SwarmModel

extension ContainerView {
    /// An entry of `GET /containers/json`.
    package func summary(image: ImageInfo?) -> JSONValue {
        [
            "Id": .string(id.description),
            "Names": [.string("/" + task.name)],
            "Image": .string(task.image),
            "ImageID": .string(imageID),
            "Command": .string(commandLine),
            "Created": JSONValue(wall(createdAt).nanoseconds / 1_000_000_000),
            "Ports": ports(image),
            "Labels": JSONValue(labels),
            "State": .string(state.rawValue),
            "Status": .string(statusText),
            "HostConfig": ["NetworkMode": "default"],
            "NetworkSettings": ["Networks": networkForms],
            "Mounts": .array(spec.mounts.map(mountForm)),
        ]
    }

    /// `GET /containers/ID/json`.
    package func inspection(image: ImageInfo?) -> JSONValue {
        let whole = wholeInspection(image: image)
        if view.form.keeps(until: 52) { return whole }
        return whole.changing("Config") { $0.withoutEmpty("OnBuild") }
            .changing("NetworkSettings") {
                $0.without(
                    "Bridge",
                    "EndpointID",
                    "Gateway",
                    "GlobalIPv6Address",
                    "GlobalIPv6PrefixLen",
                    "IPAddress",
                    "IPPrefixLen",
                    "IPv6Gateway",
                    "MacAddress"
                )
            }
    }

    /// Adds the recorded probes to a real engine's inspection, if the engine has none itself.
    ///
    /// On Podman, skep runs the health checks.
    package func addingHealth(to inspection: JSONValue) -> JSONValue {
        guard let healthRecord, HealthRecord(inspection["State"]?["Health"])?.log.isEmpty ?? true
        else { return inspection }
        var inspection = inspection
        inspection["State"]?["Health"] = healthRecord.json
        inspection["Config"]?["Healthcheck"] = healthCheckForm(nil)
        return inspection
    }

    private func wholeInspection(image: ImageInfo?) -> JSONValue {
        let arguments = spec.command + spec.args
        return [
            "Id": .string(id.description),
            "Created": .string(wall(createdAt).rfc3339),
            "Path": .string(arguments.first ?? ""),
            "Args": JSONValue(Array(arguments.dropFirst())),
            "State": stateForm,
            "Image": .string(imageID),
            "ResolvConfPath": "", "HostnamePath": "", "HostsPath": "", "LogPath": "",
            "Name": .string("/" + task.name),
            "RestartCount": 0,
            "Driver": "simulated", "Platform": "linux",
            "MountLabel": "", "ProcessLabel": "", "AppArmorProfile": "",
            "ExecIDs": .null,
            "HostConfig": hostConfig,
            "Mounts": .array(spec.mounts.map(mountForm)),
            "Config": config(image),
            "NetworkSettings": [
                "Bridge": "", "SandboxID": "", "SandboxKey": "",
                "Ports": portMap(image),
                "EndpointID": "", "Gateway": "", "GlobalIPv6Address": "",
                "GlobalIPv6PrefixLen": 0, "IPAddress": "", "IPPrefixLen": 0, "IPv6Gateway": "",
                "MacAddress": "",
                "Networks": networkForms,
            ],
        ]
    }

    private func wall(_ moment: Moment) -> WallTime { view.snapshot.wallTime(of: moment) }

    private var stateForm: JSONValue {
        let form: JSONValue = [
            "Status": .string(state.rawValue),
            "Running": .bool(isRunning),
            "Paused": false, "Restarting": false, "OOMKilled": false, "Dead": false,
            "Pid": JSONValue(isRunning ? max(task.status.container?.pid ?? 0, 0) : 0),
            "ExitCode": JSONValue(exitCode),
            "Error": "",
            "StartedAt": .string(startedAt.map { wall($0).rfc3339 } ?? WallTime.zeroText),
            "FinishedAt": .string(endedAt.map { wall($0).rfc3339 } ?? WallTime.zeroText),
        ]
        let record =
            healthRecord
            ?? info?.health.map {
                HealthRecord(status: $0, failingStreak: info?.failingStreak ?? 0, log: [])
            }
        return record.map { form.adding("Health", $0.json) } ?? form
    }

    private var hostConfig: JSONValue {
        let resources = task.spec.value.resources
        return [
            "NetworkMode": "default",
            "PortBindings": [:],
            "RestartPolicy": ["Name": "", "MaximumRetryCount": 0],
            "AutoRemove": false,
            "LogConfig": [
                "Type": .string(task.spec.value.logDriver?.name ?? "json-file"),
                "Config": JSONValue(task.spec.value.logDriver?.options ?? [:]),
            ],
            "Memory": JSONValue(resources.limits.memoryBytes),
            "NanoCpus": JSONValue(resources.limits.nanoCPUs),
            "ReadonlyRootfs": .bool(spec.readOnly),
            "Init": spec.initProcess.map { .bool($0) } ?? .null,
            "CapAdd": JSONValue(spec.capabilitiesAdded),
            "CapDrop": JSONValue(spec.capabilitiesDropped),
            "Dns": JSONValue(spec.dns.nameservers),
            "ExtraHosts": JSONValue(spec.hosts),
            "Isolation": .string(spec.isolation),
        ]
    }

    /// The container's health check, or `nil` if it has none.
    private func healthCheckForm(_ image: ImageInfo?) -> JSONValue? {
        var check = spec.healthCheck ?? HealthConfig()
        if check.test.isEmpty { check.test = image?.healthTest ?? [] }
        // A container becomes unhealthy when its streak reaches the retries, which its image may set.
        if check.retries == 0, let healthRecord, healthRecord.isHealthy == false {
            check.retries = healthRecord.failingStreak
        }
        return check == HealthConfig() ? nil : try? JSONValue(encoding: check)
    }

    private func config(_ image: ImageInfo?) -> JSONValue {
        let form: JSONValue = [
            "Hostname": .string(hostname), "Domainname": "", "User": .string(spec.user),
            "AttachStdin": false, "AttachStdout": false, "AttachStderr": false,
            "ExposedPorts": exposedForm(image),
            "Tty": .bool(spec.tty), "OpenStdin": .bool(spec.openStdin), "StdinOnce": false,
            "Env": JSONValue(environment(image)),
            "Cmd": spec.args.isEmpty ? .null : JSONValue(spec.args),
            "Image": .string(task.image),
            "Volumes": .null,
            "WorkingDir": .string(spec.directory),
            "Entrypoint": spec.command.isEmpty ? .null : JSONValue(spec.command),
            "OnBuild": .null,
            "Labels": JSONValue(labels),
        ]
        return healthCheckForm(image).map { form.adding("Healthcheck", $0) } ?? form
    }

    /// Returns the environment as `KEY=value` entries.
    ///
    /// The service's values override the image's.
    package func environment(_ image: ImageInfo?) -> [String] {
        let own = Set(spec.environment.map { $0.prefix { $0 != "=" } })
        return spec.environment.map { template.filled(in: $0) }
            + (image?.environment ?? []).filter { !own.contains($0.prefix { $0 != "=" }) }
    }

    // MARK: - Networks, ports and mounts

    private var networkForms: JSONValue {
        let forms = networks.map { network, address -> JSONValue.Member in
            let parts = address.split(separator: "/")
            let plain = parts.first.map(String.init) ?? ""
            let names = [task.name, id.short, hostname]
            var value: JSONValue = [
                "IPAMConfig": ["IPv4Address": .string(plain)],
                "Links": .null,
                // Since API 1.45, the short ID is in `DNSNames` instead.
                "Aliases": view.form.keeps(until: 45) ? [.string(id.short)] : .null,
                "NetworkID": .string(network.id.description),
                "EndpointID": .string(StableDigits.text(of: "\(task.id)/\(network.id)")),
                "Gateway": "",
                "IPAddress": .string(plain),
                "IPPrefixLen": JSONValue(parts.count > 1 ? Int(parts[1]) ?? 0 : 0),
                "IPv6Gateway": "", "GlobalIPv6Address": "", "GlobalIPv6PrefixLen": 0,
                "MacAddress": .string(HardwareAddress.text(of: address)),
                "DriverOpts": .null,
            ]
            if view.form.has(45) {
                var seen: Set<String> = []
                let own = names.filter { !$0.isEmpty && seen.insert($0).inserted }
                value = value.adding("DNSNames", JSONValue(own))
            }
            if view.form.has(48) { value = value.adding("GwPriority", 0) }
            return .init(key: network.name, value: value)
        }
        return .object(forms)
    }

    /// A host port listens on both IPv4 and IPv6.
    private static let anyAddress = ["0.0.0.0", "::"]

    private func ports(_ image: ImageInfo?) -> JSONValue {
        guard isRunning else { return [] }
        var forms = hostPorts.flatMap { port in
            Self.anyAddress.map { address -> JSONValue in
                [
                    "IP": .string(address), "PrivatePort": JSONValue(port.targetPort),
                    "PublicPort": JSONValue(port.publishedPort),
                    "Type": .string(port.transport.rawValue),
                ]
            }
        }
        let published = Set(hostPorts.map { "\($0.targetPort)/\($0.transport.rawValue)" })
        for exposed in image?.exposedPorts ?? [] where !published.contains(exposed) {
            let parts = exposed.split(separator: "/")
            guard parts.count == 2, let number = Int(parts[0]) else { continue }
            forms.append(["PrivatePort": JSONValue(number), "Type": .string(String(parts[1]))])
        }
        return .array(forms)
    }

    private func portMap(_ image: ImageInfo?) -> JSONValue {
        guard isRunning else { return [:] }
        var members = hostPorts.map { port in
            JSONValue.Member(
                key: "\(port.targetPort)/\(port.transport.rawValue)",
                value: .array(
                    Self.anyAddress.map {
                        ["HostIp": .string($0), "HostPort": .string("\(port.publishedPort)")]
                    }
                )
            )
        }
        for exposed in image?.exposedPorts ?? []
        where !members.contains(where: { $0.key == exposed }) {
            members.append(.init(key: exposed, value: .null))
        }
        return .object(members)
    }

    private func exposedForm(_ image: ImageInfo?) -> JSONValue {
        .object((image?.exposedPorts ?? []).map { .init(key: $0, value: [:]) })
    }

    private func mountForm(_ mount: Mount) -> JSONValue {
        let form: JSONValue = ["Type": .string(mount.kind.rawValue)]
        let named =
            mount.kind == .volume
            ? form.adding("Name", .string(mount.source))
                .adding("Source", .string("/var/lib/docker/volumes/\(mount.source)/_data"))
            : form.adding("Source", .string(mount.source))
        let placed = named.adding("Destination", .string(mount.target))
        return (mount.kind == .volume ? placed.adding("Driver", "local") : placed)
            .adding("Mode", .string(mount.kind == .volume ? "z" : ""))
            .adding("RW", .bool(!mount.readOnly))
            .adding("Propagation", .string(mount.kind == .bind ? "rprivate" : ""))
    }
}
