package import Basics
package import SwarmModel
package import SwarmStore

/// The writable data that a service mounts, and what that means for moving its tasks.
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
    /// Whether a replacement may run while the old task is still running.
    package private(set) var allowsOverlap: Bool

    package var hasData: Bool { !localVolumes.isEmpty || !sharedMounts.isEmpty }

    package init(of service: Service, on node: NodeID, in store: Store) {
        let spec = service.userSpec
        allowsOverlap = true
        for mount in spec.task.container.mounts where Self.isData(mount) {
            if Self.isLocal(mount, on: node, in: store) {
                localVolumes.append(mount.source.isEmpty ? mount.target : mount.source)
            } else {
                sharedMounts.append(mount.source.isEmpty ? mount.target : mount.source)
            }
        }
        allowsOverlap =
            switch spec.labels[Self.overlapLabel] {
            case nil: !hasData || spec.update?.order == .startFirst
            // A misspelled value gets the safe behavior.
            case let value?: value == "allow"
            }
    }

    private static func isData(_ mount: Mount) -> Bool {
        switch mount.kind {
        case .tmpfs, .npipe: false
        case .bind:
            !mount.readOnly && ![".sock", ".socket"].contains(where: mount.source.hasSuffix)
        case .volume, .cluster: !mount.readOnly
        }
    }

    /// Whether a volume is local to a node.
    ///
    /// An engine lists only its own node's volumes.
    ///
    /// For volumes on other nodes, the mount's driver and options in the service spec are used.
    static func isLocal(_ mount: Mount, on node: NodeID, in store: Store) -> Bool {
        guard mount.kind == .volume else { return false }
        let known = store.volume(named: mount.source, on: node)
        let driver = known?.driver ?? mount.volumeDriver?.name ?? ""
        let requested = mount.volumeDriver?.options ?? [:]
        let options = known.map { $0.options.isEmpty ? requested : $0.options } ?? requested
        let isRemote = ["nfs", "nfs4", "cifs"].contains(options["type"] ?? "")
        return (driver.isEmpty || driver == "local") && !isRemote
    }
}
