import Basics
import ClusterSession
import Machines
package import SwarmModel
import SwarmStore

/// The version that the simulated engine reports in `/version` and `/info`.
package struct EngineIdentity: Hashable, Sendable {
    /// skep's version.
    package var version: String

    package init(version: String) { self.version = version }

    /// The engine version in every response, marked so that it cannot be mistaken for a real
    /// engine's.
    package var engineVersion: String { "skep-\(version)-simulated" }
}

extension EngineView {
    package func versionReply(_ identity: EngineIdentity) throws(EngineError) -> APIReply {
        let details: JSONValue = [
            "ApiVersion": .string(APIVersion.newest.description),
            "Arch": "amd64",
            "BuildTime": "",
            "Experimental": "false",
            "GitCommit": "simulated",
            "GoVersion": "none (skep is written in Swift)",
            "KernelVersion": "simulated",
            "MinAPIVersion": .string(APIVersion.oldest.description),
            "Os": "linux",
        ]
        let engine: JSONValue = [
            "Name": "Engine", "Version": .string(identity.engineVersion), "Details": details,
        ]
        return try .json(
            [
                "Platform": ["Name": .string(snapshot.simulationPlatform)],
                "Components": [engine],
                "Version": .string(identity.engineVersion),
                "ApiVersion": .string(APIVersion.newest.description),
                "MinAPIVersion": .string(APIVersion.oldest.description),
                "GitCommit": "simulated",
                "GoVersion": "none (skep is written in Swift)",
                "Os": "linux",
                "Arch": "amd64",
                "KernelVersion": "simulated",
                "BuildTime": "",
            ] as JSONValue
        )
    }

    /// `GET /info`.
    package func infoReply(
        _ identity: EngineIdentity
    ) throws(EngineError) -> APIReply {
        let counts = containerCounts
        let resources =
            node?.description.resources
            ?? Resources(
                nanoCPUs: 4_000_000_000,
                memoryBytes: 8_589_934_592
            )
        let now = snapshot.wallTime(of: snapshot.now).rfc3339
        var info: JSONValue = [
            "ID": .string(StableDigits.text(of: machine + "/engine")),
            "Containers": JSONValue(counts.all),
            "ContainersRunning": JSONValue(counts.running),
            "ContainersPaused": JSONValue(counts.paused),
            "ContainersStopped": JSONValue(counts.all - counts.running - counts.paused),
            "Images": JSONValue(own.images.all.count),
            "Driver": "simulated",
            "DriverStatus": driverStatus(identity),
            "Plugins": [
                "Volume": ["local"],
                "Network": ["bridge", "host", "ipvlan", "macvlan", "null", "overlay"],
                "Authorization": .null,
                "Log": JSONValue(EnginePlugin.builtInLogDrivers),
            ],
            "MemoryLimit": true, "SwapLimit": true, "CpuCfsPeriod": true, "CpuCfsQuota": true,
            "CPUShares": true, "CPUSet": true, "PidsLimit": true, "IPv4Forwarding": true,
            "BridgeNfIptables": true, "BridgeNfIp6tables": true, "Debug": false,
            "OomKillDisable": true, "NFd": 0, "NGoroutines": 0,
            "SystemTime": .string(now),
            "LoggingDriver": "json-file",
            "CgroupDriver": "none", "CgroupVersion": "2",
            "NEventsListener": 0,
            "KernelVersion": "simulated",
            "OperatingSystem": .string("skep \(identity.version) (simulated)"),
            "OSVersion": .string(identity.version),
            "OSType": "linux", "Architecture": "x86_64",
            "IndexServerAddress": "https://index.docker.io/v1/",
        ]
        for member in moreInfo(identity, resources).members {
            info = info.adding(member.key, member.value)
        }
        let swarm = try swarmInfo()
        return try .json(fitted(info).adding("Swarm", swarm))
    }

    /// The disk size of a simulated machine.
    ///
    /// Node descriptions do not include a disk size.
    package static let diskSize: Int64 = 64_000_000_000

    private func driverStatus(_ identity: EngineIdentity) -> JSONValue {
        var rows = [
            ["Simulated by", "skep \(identity.version)"],
            ["Data Space Total", "\(Self.diskSize)"],
            ["Data Space Available", "\(max(0, Self.diskSize - usedSpace))"],
        ]
        // Real replicas do not use the simulated disk.
        if snapshot.hasRealReplicas { rows = [["Replicas", "real (not simulated)"]] }
        if let failure = snapshot.storageFailure {
            rows.append([ClusterSnapshot.storageFailureRow, failure])
        }
        return .array(rows.map { JSONValue($0) })
    }

    private var usedSpace: Int64 {
        own.images.all.reduce(0) { $0 + $1.size }
            + own.listed.reduce(0) { $0 + Int64($1.writtenSize) }
            + volumes.reduce(0) { $0 + Int64(own.size(ofVolume: $1.name)) }
    }

    /// Adapts the engine's info to the client's API version.
    private func fitted(_ info: JSONValue) -> JSONValue {
        var info = info
        if form.has(45) { info = info.adding("CDISpecDirs", []) }
        if form.has(49) { info = info.adding("FirewallBackend", ["Driver": "simulated"]) }
        if !form.keeps(until: 47) {
            info = info.changing("RegistryConfig") {
                $0.without(
                    "AllowNondistributableArtifactsCIDRs",
                    "AllowNondistributableArtifactsHostnames"
                )
            }
        }
        if !form.keeps(until: 49) {
            for part in ["ContainerdCommit", "RuncCommit", "InitCommit"] {
                info = info.changing(part) { $0.without("Expected") }
            }
        }
        return form.keeps(until: 50) ? info : info.without("BridgeNfIptables", "BridgeNfIp6tables")
    }

    private func moreInfo(_ identity: EngineIdentity, _ resources: Resources) -> JSONValue {
        let runtime = snapshot.hasRealReplicas ? ClusterSnapshot.localRuntime : "simulated"
        return [
            "RegistryConfig": [
                "AllowNondistributableArtifactsCIDRs": [],
                "AllowNondistributableArtifactsHostnames": [],
                "InsecureRegistryCIDRs": ["127.0.0.0/8"],
                "IndexConfigs": [:],
                "Mirrors": [],
            ],
            "NCPU": JSONValue(resources.nanoCPUs / 1_000_000_000),
            "MemTotal": JSONValue(resources.memoryBytes),
            "GenericResources": .null,
            "DockerRootDir": "/var/lib/docker",
            "HttpProxy": "", "HttpsProxy": "", "NoProxy": "",
            "Name": .string(machine),
            "Labels": JSONValue(
                (node?.description.engineLabels ?? [:]).map { "\($0)=\($1)" }.sorted()
            ),
            "ExperimentalBuild": false,
            "ServerVersion": .string(identity.engineVersion),
            "Runtimes": ([:] as JSONValue).adding(runtime, ["path": "skep"]),
            "DefaultRuntime": .string(runtime),
            "LiveRestoreEnabled": false,
            "Isolation": "",
            "InitBinary": "",
            "ContainerdCommit": ["ID": "", "Expected": ""],
            "RuncCommit": ["ID": "", "Expected": ""],
            "InitCommit": ["ID": "", "Expected": ""],
            "SecurityOptions": [],
            "Warnings": JSONValue(
                [snapshot.simulationWarning, snapshot.storageFailure.map { "WARNING: \($0)" }]
                    .compactMap { $0 }
            ),
        ]
    }

    /// The `Swarm` block of `GET /info`.
    package func swarmInfo() throws(EngineError) -> JSONValue {
        guard let node, !isLocked else {
            return [
                "NodeID": "", "NodeAddr": "", "LocalNodeState": .string(swarmStateWord),
                "ControlAvailable": false, "Error": "", "RemoteManagers": .null,
            ]
        }
        let managers = store.nodes.filter { $0.manager != nil }
        let remotes = managers.map { manager -> JSONValue in
            [
                "NodeID": .string(manager.id.description),
                "Addr": .string(manager.manager?.address ?? ""),
            ]
        }
        let block: JSONValue = [
            "NodeID": .string(node.id.description),
            "NodeAddr": .string(node.status.address),
            "LocalNodeState": "active",
            "ControlAvailable": .bool(isManager),
            "Error": .string(isManager ? readingRejection?.message ?? "" : ""),
            "RemoteManagers": .array(remotes),
        ]
        guard isManager else { return block }
        // Without a leader, a manager reports the error and a cluster that has no ID (moby:
        // daemon/cluster/swarm.go, `Info`).
        if readingRejection != nil { return block.adding("Cluster", ["ID": ""]) }
        let cluster = try JSONValue(encoding: EngineCluster(store.cluster, epoch: epoch, tls: tls))
        return block.adding("Nodes", JSONValue(store.nodeCount))
            .adding("Managers", JSONValue(managers.count))
            .adding("Cluster", cluster)
    }

    /// The number of containers on the machine: total, running and paused.
    var containerCounts: (all: Int, running: Int, paused: Int) {
        let single = engine?.listed ?? []
        let tasks = (node.map { store.tasks(on: $0.id) } ?? [])
            .filter { $0.status.container != nil && !$0.isServiceless }
        return (
            tasks.count + single.count,
            tasks.count { $0.state == .running } + single.count { $0.run.phase == .running },
            single.count { $0.run.phase == .paused }
        )
    }

    /// The value of the `Swarm` header in a ping response.
    package var swarmStateWord: String {
        guard node != nil else { return "inactive" }
        if isLocked { return "locked" }
        return isManager ? "active/manager" : "active/worker"
    }
}
