package import Basics
package import SwarmModel
package import SwarmStore

/// The objects and settings of a swarm, which refer to each other by name.
///
/// The format is described in `docs/dev/stored-forms.md`.
package struct SwarmBackup: Codable, Sendable {
    package struct Invalid: Error, Sendable, CustomStringConvertible {
        package let description: String
    }

    /// The swarm settings that apply to any set of machines.
    struct Settings: Hashable, Codable, Sendable {
        let labels: [String: String]
        let taskHistoryRetentionLimit: Int
        let heartbeatPeriod: Moment
        let certificateExpiry: Moment
        let taskLogDriver: DriverSpec?
        let raft: RaftSettings

        init(_ spec: ClusterSpec) {
            labels = spec.labels
            taskHistoryRetentionLimit = spec.taskHistoryRetentionLimit
            heartbeatPeriod = spec.heartbeatPeriod
            certificateExpiry = spec.certificateExpiry
            taskLogDriver = spec.taskLogDriver
            raft = spec.raft
        }

        func applied(to old: ClusterSpec) -> ClusterSpec {
            var spec = old
            spec.labels = labels
            spec.taskHistoryRetentionLimit = taskHistoryRetentionLimit
            spec.heartbeatPeriod = heartbeatPeriod
            spec.certificateExpiry = certificateExpiry
            spec.taskLogDriver = taskLogDriver
            spec.raft = raft
            return spec
        }
    }

    package struct SavedNode: Codable, Sendable {
        /// The old ID, which `node.id` constraints refer to.
        let id: String
        package let hostname: String
        package let isManager: Bool
        let labels: [String: String]
        package let nanoCPUs: Int64
        package let memoryBytes: Int64
        package let engineLabels: [String: String]
        // Backups of release `6b996cd2` do not have the following fields.
        let availability: NodeAvailability?
        package let platform: Platform?
        package let genericResources: [GenericResource]?
        package let plugins: [EnginePlugin]?
        /// Backups of release 0.2.0 do not have this either.
        let isDown: Bool?
    }

    package struct SavedService: Encodable, Sendable {
        /// The Engine API spec, with names in place of IDs.
        let spec: JSONValue
        /// The release history, oldest first.
        ///
        /// Each release has such a spec too.
        let releases: [JSONValue]

        package var name: String { spec["Name"]?.text ?? "" }
    }

    package static let fileName = "skep-backup.json"
    private static let currentVersion = 1

    private var version = currentVersion
    package let createdAt: String
    let settings: Settings
    let hadAutolock: Bool
    package let nodes: [SavedNode]
    package let networks: [NetworkSpec]
    package let configs: [ConfigSpec]
    package private(set) var services: [SavedService]
    /// The names of the secrets and volumes, whose contents the backup does not have.
    package let secrets: [String]
    package let volumes: [String]
    /// For each service with local volumes, the ID of the node of each replica.
    let volumeNodes: [String: [String]]?
    /// For each service with a volume per slot, the same IDs in the order of the slots.
    let slotNodes: [String: [String]]?
    /// The kind of each service whose spec does not show it, because a restore has no task history.
    let workloads: [String: String]?
    /// The services that had no spec in the file.
    package private(set) var damage: [BackupRepair.Damage] = []

    /// Whether both backups are of the same swarm, because no other swarm has the ID of its node.
    package func sharesNode(with other: SwarmBackup) -> Bool {
        !Set(nodes.map(\.id)).isDisjoint(with: other.nodes.map(\.id))
    }

    private enum CodingKeys: CodingKey {
        case version, createdAt, settings, hadAutolock, nodes, networks, configs, services
        case secrets, volumes, volumeNodes, slotNodes, workloads
    }

    /// - Parameters:
    ///   - store: The cluster.
    ///   - specs: Each service's spec as the engine returns it, with the fields that skep does not
    ///     model.
    ///   - now: The cluster time.
    ///   - time: The real time.
    /// - Throws: An encoding error if a spec cannot be written as JSON.
    package init(_ store: Store, specs: [ServiceID: JSONValue] = [:], now: Moment, time: WallTime)
        throws
    {
        createdAt = time.toTheSecond.rfc3339
        settings = Settings(store.cluster.spec)
        hadAutolock = store.cluster.spec.locksManagers
        nodes = store.nodes.map { node in
            SavedNode(
                id: node.id.description,
                hostname: node.description.hostname,
                isManager: node.spec.role == .manager,
                labels: node.spec.labels.filter { !$0.key.hasPrefix("skep.") },
                nanoCPUs: node.description.resources.nanoCPUs,
                memoryBytes: node.description.resources.memoryBytes,
                engineLabels: node.description.engineLabels,
                availability: node.userAvailability,
                platform: node.description.platform,
                genericResources: node.description.resources.generic,
                plugins: node.description.plugins,
                isDown: node.status.state == .down
            )
        }
        networks = store.networks.map(\.spec.portable)
        configs = store.configs.filter {
            !ReleaseRecord.isRecord($0) && !DeploymentRecord.isRecord($0)
                && !ChangeHistory.isRecord($0) && $0.name != MaintenanceRecord.configName
        }.filter { !DataRecord.isRecord($0) }.map { VolumeRecord.current($0, in: store, now: now) }
        services = try store.services.map {
            try SavedService($0, specs[$0.id], in: store, now: now)
        }
        var volumeNodes: [String: [String]] = [:]
        var slotNodes: [String: [String]] = [:]
        for service in store.services where service.isReplicated {
            let location = DataLocation(of: service, in: store, now: now)
            guard !location.localData.isEmpty || service.spec.pin != nil,
                let homes = location.search().homes, !homes.isEmpty
            else { continue }
            let ids = homes.sorted { $0.slot ?? 0 < $1.slot ?? 0 }.map(\.node.description)
            volumeNodes[service.name] = ids.sorted()
            if service.spec.hasVolumePerSlot, homes.allSatisfy({ $0.slot != nil }) {
                slotNodes[service.name] = ids
            }
        }
        self.volumeNodes = volumeNodes
        self.slotNodes = slotNodes.isEmpty ? nil : slotNodes
        workloads = store.services.reduce(into: [:]) { kinds, service in
            let workload = Workload(of: service, in: store, now: now)
            if workload.isGuess { kinds?[service.name] = workload.kind.rawValue }
        }
        secrets = store.secrets.map(\.name).sorted()
        let mounts = store.services.flatMap(\.spec.task.container.mounts)
        volumes = Set(mounts.filter { $0.isNamedVolume || $0.kind == .cluster }.map(\.source))
            .sorted()
    }

    package init(json bytes: [UInt8]) throws(Invalid) {
        do throws(JSONError) {
            let json = try JSONValue(bytes: bytes)
            if (json["version"]?.integer ?? 0) <= Int64(Self.currentVersion) {
                self = try json.decoded(Self.self)
                let saved = (json["services"]?.elements ?? []).map {
                    SavedService(
                        spec: $0["spec"] ?? .null,
                        releases: $0["releases"]?.elements ?? []
                    )
                }
                let repair = BackupRepair(saved, configs: configs)
                services = repair.services
                damage = repair.damage
                return
            }
        } catch {
            throw Invalid(description: "the file is damaged or is not a skep backup (\(error))")
        }
        throw Invalid(description: "a newer skep wrote this backup. Upgrade skep to restore it.")
    }

    /// The nodes without those that were down, and whose hostname another node had taken over.
    package var currentNodes: [SavedNode] {
        let running = Set(nodes.filter { $0.isDown != true }.map(\.hostname))
        return nodes.filter { $0.isDown != true || !running.contains($0.hostname) }
    }

    /// The volumes that were incomplete at the time of the backup.
    package var partialVolumes: [String] { configs.compactMap(VolumeRecord.restoringVolume) }

    /// Whether a restore would create a service that had local data.
    package func hasLocalData(missingFrom store: Store) -> Bool {
        (volumeNodes ?? [:]).keys.contains { store.service(named: $0) == nil }
    }

    package var hasLostServices: Bool { damage.contains(where: \.isLoss) }

    /// Checks that a restore can read every service of the swarm that was saved.
    package func verify(against store: Store) throws(Invalid) {
        if let damage = damage.first { throw Invalid(description: damage.description) }
        if let name = Set(store.services.map(\.name)).subtracting(services.map(\.name)).min() {
            throw Invalid(description: "service \(name) is missing")
        }
        _ = try RestorePlan(self, .init(), in: Store(cluster: store.cluster), now: .zero)
    }

    /// The names of the networks that the services use.
    package var usedNetworks: [String] {
        Set(
            services.flatMap { $0.spec["TaskTemplate"]?["Networks"]?.elements ?? [] }.compactMap {
                $0["Target"]?.text
            }
        ).sorted()
    }
}

extension NetworkSpec {
    /// The spec without the VXLAN IDs, which each swarm assigns itself.
    package var portable: NetworkSpec {
        var spec = self
        spec.driver.options = driver.options.filter { !$0.key.hasSuffix(".vxlanid_list") }
        return spec
    }
}

extension SwarmBackup.SavedService {
    /// Saves a service without temporary changes, and without an unfinished release.
    fileprivate init(_ service: Service, _ engineSpec: JSONValue?, in store: Store, now: Moment)
        throws
    {
        var releases = ReleaseHistory(of: service, in: store, now: now).releases
        let approved = service.approvedRelease(in: store, now: now)
        if let approved {
            releases.removeAll { $0.number > approved.release.number }
            for index in releases.indices.suffix(1) { releases[index].spec = approved.spec }
        }
        let history = try releases.map { release in
            var json = try JSONValue(encoding: release)
            json["spec"] = json["spec"]?.replacingIDsWithNames(in: store)
            json["startedAt"] = nil
            return json
        }
        let raw = try engineSpec ?? JSONValue(encoding: service.spec)
        let spec = try raw.changed(as: ServiceSpec.self) { spec in
            // The engine's spec can be newer than the store's, and have another marker.
            var latest = service
            latest.spec = spec
            spec = approved?.spec ?? latest.userSpec
        }
        self.init(
            spec: spec.replacingIDsWithNames(in: store),
            releases: history.count > 1 ? history : []
        )
    }
}

extension SwarmBackup.SavedService: Decodable {
    /// A decoder cannot return raw JSON, so ``SwarmBackup/init(json:)`` fills in the values.
    package init(from decoder: any Decoder) { self.init(spec: .null, releases: []) }
}
