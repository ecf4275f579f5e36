package import NIOCore
package import NIOPosix
import Synchronization

import Glibc

/// The path of a Unix socket, which this process claims and cleans up afterward.
///
/// A lock file next to the socket distinguishes a stale skep socket from another program's socket.
package final class SocketFile: Sendable {
    /// The number of binds in progress and the previous umask, which is shared by the whole
    /// process.
    private static let binding = Mutex<(count: Int, mask: mode_t)>((0, 0))

    let path: String
    private let lock: Int32

    /// Claims the path.
    ///
    /// An existing file must be a socket that skep created.
    package init(_ path: String) throws(ListenError) {
        self.path = path
        try Self.makeDirectory(of: path)
        let lockPath = path + ".lock"
        let isForeign = Self.isOccupied(path) && !Self.isOccupied(lockPath)
        if isForeign { throw .foreign(path: path) }
        // skep's lock is empty, and it is removed with the socket.
        var status = stat()
        if lstat(lockPath, &status) == 0, status.st_size > 0 { throw .foreign(path: lockPath) }
        lock = open(lockPath, O_RDWR | O_CREAT | O_CLOEXEC | O_NOFOLLOW, 0o600)
        guard lock >= 0 else {
            throw .directoryUnusable(path: path, reason: String(cString: strerror(errno)))
        }
        guard flock(lock, LOCK_EX | LOCK_NB) == 0 else {
            close(lock)
            throw .inUse(path: path)
        }
        guard Self.isFree(path) else {
            close(lock)
            throw .foreign(path: path)
        }
        unlink(path)
    }

    deinit { close(lock) }

    /// Binds the socket so that it is never accessible to other users, even briefly.
    package func bind(_ bootstrap: ServerBootstrap) async throws -> any Channel {
        Self.binding.withLock { binding in
            // This mask keeps the owner's permissions, because other threads may create directories
            // during the bind.
            if binding.count == 0 { binding.mask = umask(0o077) }
            binding.count += 1
        }
        defer {
            Self.binding.withLock { binding in
                binding.count -= 1
                if binding.count == 0 { umask(binding.mask) }
            }
        }
        let channel = try await bootstrap.bind(unixDomainSocketPath: path).get()
        chmod(path, 0o600)
        return channel
    }

    /// Whether a running skep process owns the socket.
    package static func isInUse(_ path: String) -> Bool {
        let lock = open(path + ".lock", O_RDONLY | O_CLOEXEC | O_NOFOLLOW)
        guard lock >= 0 else { return false }
        defer { close(lock) }
        return flock(lock, LOCK_SH | LOCK_NB) != 0
    }

    /// Removes the socket and its lock file.
    package func remove() {
        unlink(path)
        unlink(path + ".lock")
    }

    private static func isOccupied(_ path: String) -> Bool {
        var status = stat()
        return lstat(path, &status) == 0
    }

    /// Whether the path is unused or is a socket that the current user owns.
    private static func isFree(_ path: String) -> Bool {
        var status = stat()
        guard lstat(path, &status) == 0 else { return true }
        return status.st_mode & S_IFMT == S_IFSOCK && status.st_uid == getuid()
    }

    private static func makeDirectory(of path: String) throws(ListenError) {
        let parts = path.split(separator: "/").dropLast()
        var directory = ""
        for part in parts {
            directory += "/" + part
            if mkdir(directory, 0o700) != 0, errno != EEXIST, errno != EROFS, errno != EACCES {
                throw .directoryUnusable(path: path, reason: String(cString: strerror(errno)))
            }
        }
        var status = stat()
        guard stat(directory.isEmpty ? "/" : directory, &status) == 0 else {
            throw .directoryUnusable(path: path, reason: String(cString: strerror(errno)))
        }
    }

    /// Returns `$XDG_RUNTIME_DIR/skep`, or else a directory in the user's home.
    static func standardDirectory(_ environment: [String: String]) throws(ListenError) -> String {
        if let runtime = environment["XDG_RUNTIME_DIR"], runtime.hasPrefix("/") {
            return runtime + "/skep"
        }
        guard let home = environment["HOME"], home.hasPrefix("/") else { throw .noRuntimeDirectory }
        return home + "/.skep/run"
    }
}

extension ListenAddress {
    /// Returns the default listen address, `docker.sock` in skep's runtime directory.
    package static func standard(
        _ environment: [String: String]
    ) throws(ListenError) -> ListenAddress {
        try ListenAddress(SocketFile.standardDirectory(environment) + "/docker.sock")
    }
}
