import Glibc
import ReplicaFiles
import SwarmModel

/// A folder that a replica asks for, where it lies on this machine.
struct MountedFolder: Equatable {
    var target: String
    var path: String
    var readOnly: Bool
}

/// Finds and makes what a service mounts.
struct Mounts {
    /// Of the node that the replica belongs to: its volumes outlive the replica.
    let volumes: String
    /// Of the replica, for volumes without a name.
    let own: String
    let memory: MemoryFolder?

    /// Whether a volume of that name is a folder among the node's.
    static func isName(_ name: String) -> Bool {
        !name.contains("/") && !["", ".", ".."].contains(name)
    }

    func prepare(_ mounts: [Mount], for account: Account?) throws(ReplicaRefusal) -> [MountedFolder]
    {
        var folders: [MountedFolder] = []
        for (index, mount) in mounts.enumerated() {
            let path = try path(of: mount, index: index, for: account)
            folders.append(
                MountedFolder(target: mount.target, path: path, readOnly: mount.readOnly)
            )
        }
        return folders
    }

    private func path(of mount: Mount, index: Int, for account: Account?) throws(ReplicaRefusal)
        -> String
    {
        switch mount.kind {
        case .bind:
            guard Files.exists(mount.source) else {
                throw ReplicaRefusal(
                    "invalid mount config for type \"bind\": "
                        + "bind source path does not exist: \(mount.source)"
                )
            }
            return mount.source
        case .volume:
            let name = mount.source
            guard name.isEmpty || Self.isName(name) else {
                throw ReplicaRefusal("\(name) is no name for a volume")
            }
            let volume = name.isEmpty ? "\(own)/\(index)" : "\(volumes)/\(name)"
            try make(volume, for: account)
            return mount.volumeSubpath.isEmpty ? volume : "\(volume)/\(mount.volumeSubpath)"
        case .tmpfs:
            guard let place = try memory?.place(of: mount.target) else { return mount.target }
            try make(place, for: account)
            return place
        case .npipe, .cluster:
            throw ReplicaRefusal(
                "a process of this machine has no mounts of type \(mount.kind.rawValue)"
            )
        }
    }

    /// A folder that is there keeps its owner, as its files do.
    private func make(_ path: String, for account: Account?) throws(ReplicaRefusal) {
        if Files.isFolder(path) { return }
        try Files.makeFolder(path)
        if let account, geteuid() == 0 { chown(path, account.user, account.group) }
    }
}
