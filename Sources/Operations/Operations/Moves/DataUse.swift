package import Basics
package import Localization
package import SwarmModel
package import SwarmStore

/// The data that a service mounts, and what that means for moving its tasks.
package struct DataUse: Hashable, Sendable {
    /// The service label that controls whether a replacement may run alongside the old task.
    ///
    /// Its values `forbid` and `allow` override the default, which depends on the service's mounts.
    package static let overlapLabel = "skep.overlap"

    /// Volumes on the node's own disk.
    ///
    /// A moved task starts with an empty volume.
    ///
    /// An anonymous volume is listed by its mount path.
    package private(set) var localVolumes: [String] = []
    /// Bind mounts, NFS volumes and plugin volumes, which several nodes may share.
    package private(set) var sharedMounts: [String] = []
    /// The local volumes and shared mounts that the service can write to.
    package private(set) var writtenMounts: [String] = []
    /// Whether a replacement may run while the old task is still running.
    package private(set) var allowsOverlap: Bool

    package var hasData: Bool { !localVolumes.isEmpty || !sharedMounts.isEmpty }

    package init(of service: Service, on node: NodeID, in store: Store) {
        let spec = service.userSpec
        allowsOverlap = true
        for mount in spec.task.container.mounts where Self.canHoldData(mount) {
            let name = mount.source.isEmpty ? mount.target : mount.source
            let isLocal = Self.isLocal(mount, on: node, in: store)
            // The files of a read-only volume stay behind too.
            if isLocal, !mount.readOnly || mount.isNamedVolume { localVolumes.append(name) }
            guard !mount.readOnly else { continue }
            writtenMounts.append(name)
            if !isLocal { sharedMounts.append(name) }
        }
        allowsOverlap =
            switch spec.labels[Self.overlapLabel] {
            case nil: writtenMounts.isEmpty || spec.update?.order == .startFirst
            // A misspelled value gets the safe behavior.
            case let value?: value == "allow"
            }
    }

    private static func canHoldData(_ mount: Mount) -> Bool {
        switch mount.kind {
        case .tmpfs, .npipe: false
        case .bind: ![".sock", ".socket"].contains(where: mount.source.hasSuffix)
        case .volume, .cluster: true
        }
    }

    /// The local volumes that outlast a task, which an anonymous volume does not.
    package static func namedLocalVolumes(of spec: ServiceSpec, on node: NodeID, in store: Store)
        -> [String]
    {
        spec.task.container.mounts.filter { $0.isNamedVolume && isLocal($0, on: node, in: store) }
            .map(\.source).uniqued()
    }

    /// The local volumes that a replacement task uses too, unlike one with the task's ID in its name.
    static func lastingLocalVolumes(of spec: ServiceSpec, on node: NodeID, in store: Store)
        -> [String]
    {
        namedLocalVolumes(of: spec, on: node, in: store).filter {
            !$0.contains(".Task.ID") && !$0.contains(".Task.Name")
        }
    }

    /// The local volumes that all of a service's tasks on one node write to.
    ///
    /// The list is empty if the service's label allows overlapping tasks.
    package static func exclusiveVolumes(of spec: ServiceSpec) -> [String] {
        guard spec.labels[overlapLabel] != "allow", !spec.mode.isJob else { return [] }
        let mounts = spec.task.container.mounts.filter { mount in
            // A templated name, such as `data-{{.Task.ID}}`, gives each task its own volume.
            mount.isNamedVolume && !mount.readOnly && !mount.source.contains(".Task.ID")
                && !mount.source.contains(".Task.Name") && isLocal(mount, known: nil)
        }
        return mounts.map(\.source).uniqued()
    }

    /// The warning for a start-first update that runs two tasks on one volume, if the spec has one.
    package static func overlapWarning(for spec: ServiceSpec) -> LocalizedText? {
        let volumes = exclusiveVolumes(of: spec)
        guard spec.update?.order == .startFirst, !volumes.isEmpty else { return nil }
        return
            "\(spec.name): with start-first, the old and the new task can both write to volume \(Amount.list(volumes)). Use stop-first."
    }

    /// Whether a volume is local to a node.
    ///
    /// An engine lists only its own node's volumes.
    ///
    /// For volumes on other nodes, the mount's driver and options in the service spec are used.
    static func isLocal(_ mount: Mount, on node: NodeID, in store: Store) -> Bool {
        isLocal(mount, known: store.volume(named: mount.source, on: node))
    }

    private static func isLocal(_ mount: Mount, known: Volume?) -> Bool {
        guard mount.kind == .volume else { return false }
        let driver = known?.driver ?? mount.volumeDriver?.name ?? ""
        let requested = mount.volumeDriver?.options ?? [:]
        let options = known.map { $0.options.isEmpty ? requested : $0.options } ?? requested
        let isRemote = ["nfs", "nfs4", "cifs"].contains(options["type"] ?? "")
        return (driver.isEmpty || driver == "local") && !isRemote
    }
}

extension ServiceSpec {
    package var namedVolumes: [String] {
        task.container.mounts.filter(\.isNamedVolume).map(\.source).uniqued()
    }

    /// Whether a node meets the service's constraints.
    func allows(_ node: Node) -> Bool { task.placement.parsedConstraints.allMatch(node) }
}
