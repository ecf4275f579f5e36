import Basics
import ClusterSession
import Machines
import SwarmModel
import SwarmStore

/// Implements `docker info`.
///
/// A simulated engine reports the same values here as through the API. For a real engine, only the
/// swarm's information about the node is shown.
///
/// `ServerAPI` cannot build this response, because it describes only simulated engines. The prompt
/// also runs on real swarms and recordings, where it must omit the values that it does not know.
struct EngineInfo {
    let engine: TargetEngineState
    private var isSimulated: Bool { engine.snapshot.source.isSimulated }

    func output(_ line: Invocation) throws(DockerCommandError) -> ShellRun.Outcome {
        let format = line.value("format") ?? ""
        guard !format.isEmpty else { return ShellRun.Outcome(output: text, errors: warning + "\n") }
        return try EngineFormat(format, type: "system.dockerInfo").output(json)
    }

    private var warning: String {
        isSimulated
            ? engine.snapshot.simulationWarning
            : """
            WARNING: this information comes from the swarm; the engine was not queried \
            directly
            """
    }

    // MARK: - JSON

    private var json: JSONValue {
        let containers = TaskContainer.all(of: engine)
        let running = containers.count { $0.state == .running }
        let description = engine.member?.description ?? NodeDescription()
        func plugins(_ type: String) -> JSONValue {
            JSONValue(description.plugins.filter { $0.type == type }.map(\.name))
        }
        let labels = description.engineLabels.map { "\($0.key)=\($0.value)" }.sorted()
        let machine = engine.member?.displayName ?? ""
        var info: JSONValue = [
            "ID": .string(isSimulated ? StableDigits.text(of: machine + "/engine") : ""),
            "Containers": JSONValue(containers.count),
            "ContainersRunning": JSONValue(running),
            "ContainersPaused": 0,
            "ContainersStopped": JSONValue(containers.count - running),
            "Images": JSONValue(engine.machine?.images.count ?? 0),
            "Driver": .string(isSimulated ? "simulated" : ""),
            "Plugins": [
                "Volume": plugins("Volume"), "Network": plugins("Network"), "Authorization": .null,
                "Log": plugins("Log"),
            ],
            "SystemTime": .string(engine.snapshot.wallTime(of: engine.snapshot.now).rfc3339),
            "LoggingDriver": .string(isSimulated ? "json-file" : ""),
            "CgroupDriver": .string(isSimulated ? "none" : ""),
            "CgroupVersion": .string(isSimulated ? "2" : ""),
            "KernelVersion": .string(isSimulated ? "simulated" : ""),
            "OperatingSystem": .string(isSimulated ? "skep \(engine.version) (simulated)" : ""),
            "OSType": .string(description.platform.os),
            "Architecture": .string(description.platform.architecture),
            "NCPU": JSONValue(description.resources.nanoCPUs / 1_000_000_000),
            "MemTotal": JSONValue(description.resources.memoryBytes),
            "DockerRootDir": "/var/lib/docker",
            "Name": .string(machine),
            "Labels": JSONValue(labels),
            "ServerVersion": .string(engine.serverVersion),
            "Swarm": swarm,
            "Warnings": [.string(warning)],
        ]
        if isSimulated {
            info["DriverStatus"] = [["Simulated by", .string("skep \(engine.version)")]]
            info["DefaultRuntime"] = "simulated"
            info["Runtimes"] = ["simulated": ["path": "skep"]]
        }
        return info
    }

    private var swarm: JSONValue {
        guard let node = engine.member else { return ["LocalNodeState": "inactive"] }
        let managers = engine.store.nodes.filter { $0.manager != nil }
        let hasLeader = engine.snapshot.managers.leader != nil
        let isLost = engine.isManager && !hasLeader
        var block: JSONValue = [
            "NodeID": .string(node.id.description),
            "NodeAddr": .string(node.status.address),
            "LocalNodeState": "active",
            "ControlAvailable": .bool(engine.isManager),
            "Error": .string(isLost ? EngineError.noLeader.message : ""),
            "RemoteManagers": .array(
                managers.map {
                    [
                        "NodeID": .string($0.id.description),
                        "Addr": .string($0.manager?.address ?? ""),
                    ]
                }
            ),
        ]
        if engine.isManager, hasLeader {
            block["Nodes"] = JSONValue(engine.store.nodeCount)
            block["Managers"] = JSONValue(managers.count)
            block["Cluster"] = try? JSONValue(
                encoding: EngineCluster(engine.store.cluster, epoch: engine.snapshot.epoch)
            )
        }
        return block
    }

    // MARK: - Text output

    /// Returns one line for each non-empty value.
    private func lines(_ facts: [(String, String)], indent: String = " ") -> [String] {
        facts.filter { !$0.1.isEmpty }.map { "\(indent)\($0.0): \($0.1)" }
    }

    private var text: String {
        let info = json
        func fact(_ key: String) -> String {
            info[key].map { TemplateItem(literal: $0).text } ?? ""
        }
        func list(_ key: String) -> String {
            (info["Plugins"]?[key]?.elements ?? []).compactMap(\.text).joined(separator: " ")
        }
        var lines = ["Client:", " Version:    \(engine.version)"]
        lines += [
            " Context:    \(engine.snapshot.source.name)", " Debug Mode: false", "", "Server:",
        ]
        lines += [
            " Containers: \(fact("Containers"))", "  Running: \(fact("ContainersRunning"))",
            "  Paused: 0", "  Stopped: \(fact("ContainersStopped"))", " Images: \(fact("Images"))",
        ]
        lines += self.lines([
            ("Server Version", fact("ServerVersion")), ("Storage Driver", fact("Driver")),
        ])
        if isSimulated { lines.append("  Simulated by: skep \(engine.version)") }
        lines += self.lines([
            ("Logging Driver", fact("LoggingDriver")), ("Cgroup Driver", fact("CgroupDriver")),
            ("Cgroup Version", fact("CgroupVersion")),
        ])
        lines += [
            " Plugins:", "  Volume: \(list("Volume"))", "  Network: \(list("Network"))",
            "  Log: \(list("Log"))", " Swarm: \(info["Swarm"]?["LocalNodeState"]?.text ?? "")",
        ]
        lines += swarmLines(info["Swarm"] ?? [:])
        if isSimulated {
            lines += [
                " Runtimes: simulated", " Default Runtime: simulated", " Init Binary: ",
                " containerd version: ", " runc version: ", " init version: ",
            ]
        }
        lines += self.lines([
            ("Kernel Version", fact("KernelVersion")),
            ("Operating System", fact("OperatingSystem")), ("OSType", fact("OSType")),
            ("Architecture", fact("Architecture")), ("CPUs", fact("NCPU")),
            ("Total Memory", SizeText.binary(info["MemTotal"]?.integer ?? 0)),
            ("Name", fact("Name")), ("ID", fact("ID")), ("Docker Root Dir", fact("DockerRootDir")),
            ("Debug Mode", "false"),
        ])
        let labels = (info["Labels"]?.elements ?? []).compactMap(\.text)
        if !labels.isEmpty { lines += [" Labels:"] + labels.map { "  " + $0 } }
        if isSimulated {
            lines += [" Experimental: false", " Insecure Registries:", "  127.0.0.0/8"]
            lines.append(" Live Restore Enabled: false")
        }
        return lines.joined(separator: "\n") + "\n\n"
    }

    private func swarmLines(_ swarm: JSONValue) -> [String] {
        guard let id = swarm["NodeID"]?.text else { return [] }
        var lines = ["  NodeID: \(id)"]
        if let error = swarm["Error"]?.text, !error.isEmpty { lines.append("  Error: \(error)") }
        lines.append("  Is Manager: \(swarm["ControlAvailable"]?.flag ?? false)")
        if swarm["Cluster"] != nil { lines += clusterLines }
        lines.append("  Node Address: \(swarm["NodeAddr"]?.text ?? "")")
        let managers = (swarm["RemoteManagers"]?.elements ?? []).compactMap { $0["Addr"]?.text }
        return lines + ["  Manager Addresses:"] + managers.sorted().map { "   " + $0 }
    }

    private var clusterLines: [String] {
        let cluster = engine.store.cluster
        let spec = cluster.spec
        let managers = engine.store.nodes.count { $0.manager != nil }
        var lines = [
            "  ClusterID: \(cluster.id)", "  Managers: \(managers)",
            "  Nodes: \(engine.store.nodeCount)",
        ]
        if spec.tellsAddressPool {
            let pool = spec.defaultAddressPool.map { $0 + "  " }.joined()
            lines += ["  Default Address Pool: \(pool)", "  SubnetSize: \(spec.subnetSize)"]
        }
        func period(_ moment: Moment) -> String { CommandLineText.humanDuration(moment - .zero) }
        return lines + [
            "  Data Path Port: \(spec.dataPathPort)", "  Orchestration:",
            "   Task History Retention Limit: \(spec.taskHistoryRetentionLimit)", "  Raft:",
            "   Snapshot Interval: \(spec.raft.snapshotInterval)",
            "   Number of Old Snapshots to Retain: \(spec.raft.keepOldSnapshots)",
            "   Heartbeat Tick: 1", "   Election Tick: 10", "  Dispatcher:",
            "   Heartbeat Period: \(period(spec.heartbeatPeriod))", "  CA Configuration:",
            "   Expiry Duration: \(period(spec.certificateExpiry))",
            "   Force Rotate: \(spec.certificateRotations)",
            "  Autolock Managers: \(spec.locksManagers)", "  Root Rotation In Progress: false",
        ]
    }
}

extension TargetEngineState {
    /// The engine version, marked so that a simulated engine cannot be mistaken for a real engine.
    var serverVersion: String {
        snapshot.source.isSimulated
            ? "skep-\(version)-simulated" : member?.description.engineVersion ?? ""
    }
}
