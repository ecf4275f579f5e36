import Basics
import ClusterSession
import Machines
import SwarmModel
import SwarmStore

/// The `docker inspect` output for a container, limited to the information that the swarm has.
///
/// `ServerAPI` has a longer form with a simulated engine's values, which would be false for a real
/// container. Both take the container's state from ``TaskContainerView``.
struct ContainerInspection {
    let container: TaskContainer
    let engine: TargetEngineState

    private var task: SwarmTask { container.task }
    private var spec: ContainerSpec { container.spec }

    var json: JSONValue {
        let arguments = spec.command + spec.args
        let limits = task.spec.value.resources.limits
        return [
            "Id": .string(container.id.description),
            "Created": .string(time(container.createdAt)),
            "Path": .string(arguments.first ?? ""),
            "Args": JSONValue(Array(arguments.dropFirst())),
            "State": state,
            "Image": .string(ImageID.text(of: task.image)),
            "Name": .string("/" + task.name),
            "HostConfig": [
                "Memory": JSONValue(limits.memoryBytes), "NanoCpus": JSONValue(limits.nanoCPUs),
                "ReadonlyRootfs": .bool(spec.readOnly),
            ],
            "Mounts": .array(spec.mounts.map(Self.form)),
            "Config": [
                "Hostname": .string(spec.hostname.isEmpty ? container.id.short : spec.hostname),
                "User": .string(spec.user),
                "Env": JSONValue(spec.environment),
                "Cmd": spec.args.isEmpty ? .null : JSONValue(spec.args),
                "Image": .string(task.image),
                "WorkingDir": .string(spec.directory),
                "Entrypoint": spec.command.isEmpty ? .null : JSONValue(spec.command),
                "Labels": JSONValue(container.labels),
            ],
            "NetworkSettings": ["Ports": ports, "Networks": networks],
        ]
    }

    private func time(_ moment: Moment?) -> String {
        moment.map { engine.snapshot.wallTime(of: $0).rfc3339 } ?? "0001-01-01T00:00:00Z"
    }

    private var state: JSONValue {
        let isRunning = container.state == .running
        let pid = isRunning ? max(task.status.container?.pid ?? 0, 0) : 0
        let form: JSONValue = [
            "Status": .string(container.state.rawValue),
            "Running": .bool(isRunning),
            "Pid": JSONValue(pid),
            "ExitCode": JSONValue(container.exitCode),
            "StartedAt": .string(time(container.startedAt)),
            "FinishedAt": .string(time(container.endedAt)),
        ]
        guard let health = container.health, case .object(let members) = form else { return form }
        return .object(members + [.init(key: "Health", value: ["Status": .string(health)])])
    }

    private static func form(_ mount: Mount) -> JSONValue {
        [
            "Type": .string(mount.kind.rawValue), "Source": .string(mount.source),
            "Destination": .string(mount.target), "RW": .bool(!mount.readOnly),
        ]
    }

    private var ports: JSONValue {
        .object(
            container.hostPorts.map { port in
                JSONValue.Member(
                    key: "\(port.targetPort)/\(port.transport.rawValue)",
                    value: [["HostIp": "0.0.0.0", "HostPort": .string("\(port.publishedPort)")]]
                )
            }
        )
    }

    private var networks: JSONValue {
        .object(
            task.networks.compactMap { attachment in
                guard let network = engine.store.network(attachment.network),
                    let address = attachment.addresses.first
                else { return nil }
                let parts = address.split(separator: "/")
                return JSONValue.Member(
                    key: network.name,
                    value: [
                        "NetworkID": .string(network.id.description),
                        "IPAddress": .string(parts.first.map { String($0) } ?? ""),
                        "IPPrefixLen": JSONValue(parts.last.flatMap { Int($0) } ?? 0),
                    ]
                )
            }
        )
    }
}

extension ImageInfo {
    /// The `docker inspect` output for an image, limited to the available information.
    var inspection: JSONValue {
        [
            "Id": .string(ImageID.text(of: reference)),
            "RepoTags": [.string(reference)],
            "Config": [
                "Env": JSONValue(environment),
                "ExposedPorts": .object(exposedPorts.map { .init(key: $0, value: [:]) }),
                "Volumes": .object(volumes.map { .init(key: $0, value: [:]) }),
                "Healthcheck": healthTest.isEmpty ? .null : ["Test": JSONValue(healthTest)],
            ],
            "Size": JSONValue(sizeBytes),
        ]
    }
}
