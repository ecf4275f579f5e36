import Glibc
import Replicas
import SwarmModel

/// A replica's secrets and configs, which are kept in memory and removed with the replica.
struct MemoryDirectory {
    /// One replica's directory.
    ///
    /// Files are laid out in it as they would be under `/`.
    let path: String

    /// Atomically creates the directory with these files.
    ///
    /// An existing directory is left unchanged.
    func fill(_ files: [ReplicaFile], for account: Account?) throws(ReplicaError) {
        if Files.isDirectory(path) { return }
        let draft = MemoryDirectory(path: path + ".draft")
        Files.remove(draft.path)
        do throws(ReplicaError) {
            try Files.makeDirectory(draft.path)
            for file in files { try draft.write(file) }
            if let account, geteuid() == 0 { chown(draft.path, account.user, account.group) }
            guard rename(draft.path, path) == 0 else { throw .last(path) }
        } catch {
            Files.remove(draft.path)
            throw error
        }
    }

    private func write(_ file: ReplicaFile) throws(ReplicaError) {
        let location = try location(of: file.path)
        guard let slash = location.lastIndex(of: "/") else { return }
        try Files.makeDirectory(String(location[..<slash]), mode: 0o755)
        try Files.create(location, file.data, mode: mode_t(file.target.mode & 0o777))
        guard geteuid() == 0 else { return }
        chown(location, uid_t(file.target.uid) ?? 0, gid_t(file.target.gid) ?? 0)
    }

    /// Maps a container path to its location in this directory.
    func location(of target: String) throws(ReplicaError) -> String {
        let parts = target.split(separator: "/").filter { $0 != "." }
        guard !parts.isEmpty, !parts.contains("..") else {
            throw ReplicaError("\(target) is not a valid file path")
        }
        return path + "/" + parts.joined(separator: "/")
    }
}
