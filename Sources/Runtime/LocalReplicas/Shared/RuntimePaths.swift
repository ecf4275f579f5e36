import Basics
import CReplicaShim
import Glibc

/// The names and in-memory directories that the process and container runtimes use on this host.
package enum RuntimePaths {
    /// Returns a short unique name for a cluster's runtime, derived from its state directory.
    ///
    /// The same directory gives the same name in every process.
    package static func name(of directory: String) -> String {
        let resolved = realpath(directory, nil)
        defer { free(resolved) }
        let path = resolved.map { String(cString: $0) } ?? directory
        return "skep-" + String(FNV.hash(path.utf8), radix: 36).suffix(8)
    }

    /// A writable in-memory directory: the system-wide one, or else the logged-in user's.
    package static var memory: String? {
        let own = getenv("XDG_RUNTIME_DIR").map { String(cString: $0) }
        return ["/dev/shm", own].compactMap { $0 }.first { location in
            creplica_is_memory(location) != 0 && access(location, W_OK) == 0
        }
    }

    /// Creates the directory for a runtime's replicas and checks its owner, because any user could
    /// have created it first.
    package static func shared(at location: String, name: String) throws(ReplicaError) -> String {
        let path = "\(location)/\(name)-\(geteuid())"
        if mkdir(path, 0o711) != 0, errno != EEXIST { throw .last(path) }
        var status = stat()
        guard lstat(path, &status) == 0, status.st_mode & S_IFMT == S_IFDIR,
            status.st_uid == geteuid()
        else { throw ReplicaError("\(path) is owned by another user") }
        // A replica's user must be able to reach its own subdirectory.
        chmod(path, 0o711)
        return path
    }
}
