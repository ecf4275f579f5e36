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
    /// A database rarely runs on shared storage, so its host path counts as local.
    package let isDatabaseOnHost: Bool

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
            return DataMount(
                kind: kind,
                name: mount.source.isEmpty ? mount.target : mount.source,
                isWritable: !mount.readOnly,
                isDisposable: hasDisposableData,
                isAnonymousDatabase: kind == .perTask && mount.target == database,
                isDatabaseOnHost: kind == .bind && task.container.keepsDatabase(at: mount.target)
            )
        }
    }

    var hasDisposableData: Bool { labels[DataMount.label] == "any" }

    /// Whether the user has chosen a node's copy of the service's volumes.
    func declaresData(on node: Node) -> Bool {
        let names = labels[DataMount.label]?.split(separator: ",").map(String.init) ?? []
        return names.contains(node.displayName) || names.contains(node.id.description)
    }

    package var namedVolumes: [String] {
        task.container.mounts.filter(\.isNamedVolume).map(\.source).uniqued()
    }

    package var hasVolumePerSlot: Bool { namedVolumes.contains { $0.contains(".Task.Slot") } }

    /// Whether a node meets the service's constraints.
    func allows(_ node: Node) -> Bool { task.placement.parsedConstraints.allMatch(node) }
}

extension [DataMount] {
    /// The mounts that refusals, warnings and findings are about.
    package var protected: [DataMount] { filter { !$0.isDisposable } }

    /// The names of the volumes and host paths that outlast a task, and that stay on its node.
    package var lastingLocalNames: [String] {
        filter { $0.kind == .named || $0.isDatabaseOnHost }.map(\.name).uniqued()
    }

    package func names(of kinds: DataMount.Kind...) -> [String] {
        filter { kinds.contains($0.kind) }.map(\.name).uniqued()
    }
}

extension Mount {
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
        let isShare = ["nfs", "nfs4", "cifs"].contains(options["type"] ?? "")
        guard driver.isEmpty || driver == "local", !isShare else { return .remote }
        let namesTask = hasTemplate && [".Task.ID", ".Task.Name"].contains(where: source.contains)
        return source.isEmpty || namesTask ? .perTask : .named
    }
}
