package import Basics
package import SwarmModel
package import SwarmStore

/// One place in a container where a service keeps data.
package struct DataMount: Hashable, Sendable {
    package enum Kind: Sendable {
        /// A local volume that outlasts a task. With a template in its name, each slot can have one.
        case named
        /// A local volume that starts empty in every task: it is anonymous, comes from the image, or
        /// has the task's ID in its name.
        case perTask
        /// A path on the host, which may be on shared storage.
        case bind
        /// An NFS, plugin or cluster volume.
        case remote
    }

    /// Whether the files stay on the node after a task has ended.
    package enum Storage: Sendable {
        case local
        /// A host path or a plugin's volume can be on shared storage.
        case unknown
        /// Every node has the files, or no other task needs them.
        case portable
    }

    /// The service label that lists the nodes whose volumes count, separated by commas.
    ///
    /// Its value `any` declares the data disposable.
    package static let label = "skep.data"

    package let kind: Kind
    /// The volume's name or the host's path, or the mount path of an anonymous volume.
    package let name: String
    package let isWritable: Bool
    let isDisposable: Bool
    package let isAnonymousDatabase: Bool
    package let isDatabase: Bool
    package let storage: Storage

    package var title: String {
        switch kind {
        case .named, .remote: "volume \(name)"
        case .perTask: "anonymous volume \(name)"
        case .bind: "bind mount \(name)"
        }
    }
}

extension ServiceSpec {
    /// Returns each place where the service keeps data.
    ///
    /// - Parameters:
    ///   - node: The node whose existing volumes override the drivers in the spec.
    ///   - store: The cluster, which lists only the volumes of the attached engine.
    ///   - anonymous: The paths of a running container's anonymous volumes.
    /// - Returns: The mounts of the spec, and the volume in which the image keeps a database.
    package func dataMounts(
        on node: NodeID? = nil,
        in store: Store? = nil,
        anonymous: [String] = []
    )
        -> [DataMount]
    {
        let database = task.container.anonymousDatabasePath(observed: anonymous)
        var mounts = task.container.mounts
        if let database, !mounts.contains(where: { $0.target == database }) {
            mounts.append(Mount(source: "", target: database))
        }
        return mounts.compactMap { mount in
            let existing = node.flatMap { store?.volume(named: mount.source, on: $0) }
            guard let kind = mount.dataKind(existing: existing) else { return nil }
            // The files of a read-only volume stay behind too.
            guard kind == .named || !mount.readOnly else { return nil }
            let isDatabase = task.container.keepsDatabase(at: mount.target)
            var storage = mount.storage(of: kind, driver: existing?.driver)
            // A database rarely runs on shared storage.
            if storage == .unknown, isDatabase { storage = .local }
            return DataMount(
                kind: kind,
                name: mount.source.isEmpty ? mount.target : mount.source,
                isWritable: !mount.readOnly,
                isDisposable: hasDisposableData,
                isAnonymousDatabase: kind == .perTask && mount.target == database,
                isDatabase: isDatabase,
                storage: storage
            )
        }
    }

    var hasDisposableData: Bool { labels[DataMount.label] == "any" }

    /// Whether the spec itself consents to two tasks on the same data.
    var allowsSecondWriter: Bool {
        labels[DataUse.overlapLabel].map { $0 == "allow" } ?? (update?.order == .startFirst)
    }

    /// Whether the user has chosen a node's copy of the service's volumes.
    package func declaresData(on node: Node) -> Bool {
        let names = labels[DataMount.label]?.split(separator: ",").map(String.init) ?? []
        return names.contains(node.displayName) || names.contains(node.id.description)
    }

    package var namedVolumes: [String] {
        task.container.mounts.filter(\.isNamedVolume).map(\.source).uniqued()
    }

    package var hasVolumePerSlot: Bool { namedVolumes.contains { $0.contains(".Task.Slot") } }

    /// Whether a node meets the service's constraints.
    package func allows(_ node: Node) -> Bool { task.placement.parsedConstraints.allMatch(node) }
}

extension [DataMount] {
    /// The mounts that refusals, warnings and findings are about.
    package var protected: [DataMount] { filter { !$0.isDisposable } }

    package func names(of kinds: DataMount.Kind...) -> [String] {
        filter { kinds.contains($0.kind) }.map(\.name).uniqued()
    }
}

extension Mount {
    /// The prefixes of the types that the local driver mounts from other machines.
    private static let networkFileSystems = [
        "nfs", "cifs", "smb", "ceph", "glusterfs", "fuse", "lustre", "beegfs", "gfs2", "ocfs2",
        "9p",
        "virtiofs", "davfs", "sshfs",
    ]
    private static let sharedPlugins = ["cloudstor", "glusterfs", "rexray", "hetzner"]
    private static let systemPaths = [
        "/etc", "/run", "/var/run", "/var/log", "/var/lib/docker", "/proc", "/sys", "/dev",
    ]
    /// The suffixes of single files with configuration or code.
    private static let settingsFiles = [
        ".conf", ".cnf", ".cfg", ".ini", ".yml", ".yaml", ".toml", ".json", ".xml", ".properties",
        ".env",
        ".pem", ".crt", ".key", ".sh", ".sql", ".html", ".js", ".py",
    ]

    fileprivate func storage(of dataKind: DataMount.Kind, driver existing: String?)
        -> DataMount.Storage
    {
        switch dataKind {
        case .named: return .local
        case .perTask: return .portable
        case .bind:
            let isSystem = source == "/" || Self.systemPaths.contains(where: source.isInside)
            let isSettings =
                target.isInside("/etc") || Self.settingsFiles.contains(where: source.hasSuffix)
            return isSystem || isSettings ? .portable : .unknown
        case .remote:
            let driver = existing ?? volumeDriver?.name ?? ""
            let isPlugin = kind == .volume && !["", "local"].contains(driver)
            return isPlugin && !Self.sharedPlugins.contains(where: driver.contains)
                ? .unknown : .portable
        }
    }

    /// Returns `nil` if the mount cannot hold data.
    fileprivate func dataKind(existing: Volume?) -> DataMount.Kind? {
        switch kind {
        case .tmpfs, .npipe: return nil
        case .bind: return [".sock", ".socket"].contains(where: source.hasSuffix) ? nil : .bind
        case .cluster: return .remote
        case .volume: break
        }
        let driver = existing?.driver ?? volumeDriver?.name ?? ""
        let requested = volumeDriver?.options ?? [:]
        let options = existing.map { $0.options.isEmpty ? requested : $0.options } ?? requested
        let type = options["type"] ?? ""
        if type == "tmpfs" { return nil }
        let isShare = Self.networkFileSystems.contains(where: type.hasPrefix)
        guard driver.isEmpty || driver == "local", !isShare else { return .remote }
        let namesTask = hasTemplate && [".Task.ID", ".Task.Name"].contains(where: source.contains)
        return source.isEmpty || namesTask ? .perTask : .named
    }
}
