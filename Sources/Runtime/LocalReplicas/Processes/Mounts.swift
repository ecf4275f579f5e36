import Glibc
import SwarmModel

/// A replica's mount and its location on this host.
struct MountedDirectory: Equatable {
    var target: String
    var path: String
    var readOnly: Bool
}

/// Locates and creates a service's mounts.
struct Mounts {
    /// The volume directory of the replica's node.
    ///
    /// These volumes outlive the replica.
    let volumes: String
    /// The replica's own directory for anonymous volumes.
    let own: String
    let memory: MemoryDirectory?

    /// Returns whether a volume name is a valid directory name inside the node's volume directory.
    static func isName(_ name: String) -> Bool {
        !name.contains("/") && !["", ".", ".."].contains(name)
    }

    func prepare(_ mounts: [Mount], for account: Account?) throws(ReplicaError)
        -> [MountedDirectory]
    {
        var directories: [MountedDirectory] = []
        for (index, mount) in mounts.enumerated() {
            let path = try path(of: mount, index: index, for: account)
            directories.append(
                MountedDirectory(target: mount.target, path: path, readOnly: mount.readOnly)
            )
        }
        return directories
    }

    private func path(of mount: Mount, index: Int, for account: Account?) throws(ReplicaError)
        -> String
    {
        switch mount.kind {
        case .bind:
            guard Files.exists(mount.source) else {
                throw ReplicaError(
                    "invalid mount config for type \"bind\": "
                        + "bind source path does not exist: \(mount.source)"
                )
            }
            return mount.source
        case .volume:
            let name = mount.source
            guard name.isEmpty || Self.isName(name) else {
                throw ReplicaError("\(name) is not a valid volume name")
            }
            let volume = name.isEmpty ? "\(own)/\(index)" : "\(volumes)/\(name)"
            try Self.make(volume, for: account)
            return mount.volumeSubpath.isEmpty ? volume : "\(volume)/\(mount.volumeSubpath)"
        case .tmpfs:
            guard let location = try memory?.location(of: mount.target) else { return mount.target }
            try Self.make(location, for: account)
            return location
        case .npipe, .cluster:
            throw ReplicaError(
                """
                mounts of type \(mount.kind.rawValue) are not supported for replicas that run \
                as processes
                """
            )
        }
    }

    /// Creates a directory.
    ///
    /// An existing directory and its files keep their owner.
    static func make(_ path: String, for account: Account?) throws(ReplicaError) {
        if Files.isDirectory(path) { return }
        try Files.makeDirectory(path)
        if let account, geteuid() == 0 { chown(path, account.user, account.group) }
    }
}
