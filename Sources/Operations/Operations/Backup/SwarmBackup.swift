package import Basics
package import SwarmModel
package import SwarmStore

/// The objects and settings of a swarm, which refer to each other by name.
///
/// The format is described in `docs/backup.md`.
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
            (labels, taskHistoryRetentionLimit, heartbeatPeriod) = (
                spec.labels, spec.taskHistoryRetentionLimit, spec.heartbeatPeriod
            )
            (certificateExpiry, taskLogDriver, raft) = (
                spec.certificateExpiry, spec.taskLogDriver, spec.raft
            )
        }

        func applied(to old: ClusterSpec) -> ClusterSpec {
            var spec = old
            (spec.labels, spec.taskHistoryRetentionLimit, spec.heartbeatPeriod) = (
                labels, taskHistoryRetentionLimit, heartbeatPeriod
            )
            (spec.certificateExpiry, spec.taskLogDriver, spec.raft) = (
                certificateExpiry, taskLogDriver, raft
            )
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
    /// The services that had no spec in the file.
    package private(set) var damage: [BackupRepair.Damage] = []

    private enum CodingKeys: CodingKey {
        case version, createdAt, settings, hadAutolock, nodes, networks, configs, services
        case secrets, volumes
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
        (settings, hadAutolock) = (Settings(store.cluster.spec), store.cluster.spec.locksManagers)
        nodes = store.nodes.map { node in
            SavedNode(
                id: node.id.description,
                hostname: node.description.hostname,
                isManager: node.spec.role == .manager,
                labels: node.spec.labels.filter { !$0.key.hasPrefix("skep.") },
                nanoCPUs: node.description.resources.nanoCPUs,
                memoryBytes: node.description.resources.memoryBytes,
                engineLabels: node.description.engineLabels
            )
        }
        networks = store.networks.map { network in
            var spec = network.spec
            // Each swarm assigns its own VXLAN IDs.
            spec.driver.options = spec.driver.options.filter { !$0.key.hasSuffix(".vxlanid_list") }
            return spec
        }
        configs = store.configs.filter {
            !ReleaseRecord.isRecord($0) && !DeploymentRecord.isRecord($0)
                && $0.name != MaintenanceRecord.configName
        }.map(\.spec)
        services = try store.services.map { service in
            let releases = try ReleaseHistory(of: service, in: store, now: now).releases.map {
                release in
                var json = try JSONValue(encoding: release)
                json["spec"] = json["spec"]?.replacingIDsWithNames(in: store)
                json["startedAt"] = nil
                return json
            }
            let raw = try specs[service.id] ?? JSONValue(encoding: service.spec)
            let spec = try raw.changed(as: ServiceSpec.self) { spec in
                // The engine's spec can be newer than the store's, and have another marker.
                var latest = service
                latest.spec = spec
                spec = latest.userSpec
            }
            return SavedService(
                spec: spec.replacingIDsWithNames(in: store),
                releases: releases.count > 1 ? releases : []
            )
        }
        secrets = store.secrets.map(\.name).sorted()
        let mounts = store.services.flatMap(\.spec.task.container.mounts)
        volumes = Set(mounts.filter(\.isNamedVolume).map(\.source))
            .sorted()
    }

    package init(json bytes: [UInt8]) throws(Invalid) {
        do throws(JSONError) {
            let json = try JSONValue(bytes: bytes)
            if json["version"]?.integer ?? 0 <= Int64(Self.currentVersion) {
                self = try json.decoded(Self.self)
                let saved = (json["services"]?.elements ?? []).map {
                    SavedService(
                        spec: $0["spec"] ?? .null,
                        releases: $0["releases"]?.elements ?? []
                    )
                }
                let repair = BackupRepair(saved, configs: configs)
                (services, damage) = (repair.services, repair.damage)
                return
            }
        } catch {
            throw Invalid(description: "the file is damaged or is not a skep backup (\(error))")
        }
        throw Invalid(description: "a newer skep wrote this backup. Upgrade skep to restore it.")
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

extension SwarmBackup.SavedService: Decodable {
    /// A decoder cannot return raw JSON, so ``SwarmBackup/init(json:)`` fills in the values.
    package init(from decoder: any Decoder) { self.init(spec: .null, releases: []) }
}

// References inside an Engine API service spec.
extension JSONValue {
    enum Reference: String, CaseIterable {
        case network, secret, config

        fileprivate var listPath: [String] {
            self == .network
                ? ["TaskTemplate", "Networks"]
                : ["TaskTemplate", "ContainerSpec", self == .secret ? "Secrets" : "Configs"]
        }

        fileprivate var keys: (id: String, name: String) {
            switch self {
            case .network: ("Target", "Target")
            case .secret: ("SecretID", "SecretName")
            case .config: ("ConfigID", "ConfigName")
            }
        }
    }

    fileprivate func replacingIDsWithNames(in store: Store) -> JSONValue {
        replacingIDsWithNames { NetworkID($0).flatMap { store.network($0)?.name } }
    }

    func replacingIDsWithNames(networkName: (String) -> String?) -> JSONValue {
        replacingReferences { kind, target in kind == .network ? networkName(target) ?? target : nil
        }
    }

    /// Sets the ID of each reference to the result for its name, or removes the ID for `nil`.
    func replacingReferences(_ id: (Reference, String) -> String?) -> JSONValue {
        Reference.allCases.reduce(self) { spec, kind in
            spec.mappingElements(at: kind.listPath[...]) { element in
                var element = element
                element[kind.keys.id] = id(kind, element[kind.keys.name]?.text ?? "").map {
                    .string($0)
                }
                return element
            }
        }
    }

    private func mappingElements(at path: ArraySlice<String>, _ change: (JSONValue) -> JSONValue)
        -> JSONValue
    {
        guard let key = path.first else { return .array(elements.map(change)) }
        var copy = self
        if let inner = self[key], inner != .null {
            copy[key] = inner.mappingElements(at: path.dropFirst(), change)
        }
        return copy
    }

    /// The paths of the values that are set here and missing in `other`.
    func paths(missingIn other: JSONValue?, prefix: String = "") -> [String] {
        switch self {
        case .object(let members):
            members.flatMap {
                $0.value.paths(
                    missingIn: other?[$0.key],
                    prefix: prefix.isEmpty ? $0.key : "\(prefix).\($0.key)"
                )
            }
        case .array(let elements):
            elements.enumerated().flatMap {
                $1.paths(missingIn: other?.elements.dropFirst($0).first, prefix: prefix)
            }
        case .null, false, 0, "": []
        default: other == nil ? [prefix] : []
        }
    }
}
