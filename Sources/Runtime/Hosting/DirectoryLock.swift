import Glibc
import POSIX

/// An exclusive lock on a directory, which excludes both this process and other processes.
///
/// The system releases the lock however the process exits. There are two locks. The file `lock`
/// names the owner and is checked by every version of skep. The directory itself is also locked, in
/// case that file is deleted. Both use flock(2), so they belong to their descriptors and are
/// unaffected by other files that this process opens and closes.
final class DirectoryLock: Sendable {
    private let directory: LockedFile
    private let file: LockedFile

    /// - Throws: `wouldBlock` if the lock is already held.
    init(directory path: String, file name: String) throws(SystemError) {
        directory = try LockedFile(path, flags: O_RDONLY | O_DIRECTORY, isOptional: true)
        file = try LockedFile(path + "/" + name, flags: O_RDWR | O_CREAT, isOptional: false)
        // Record the PID for the error message of a process that finds the directory locked.
        file.write("\(SystemFiles.processNumber)\n")
    }

    /// Releases both locks.
    func release() {
        file.release()
        directory.release()
    }
}

/// A file or directory that is locked for as long as it is open.
private final class LockedFile: Sendable {
    private let descriptor: Int32

    /// Opens and locks the path.
    ///
    /// If `isOptional` is set, the path is still opened on a file system that does not support
    /// locking.
    init(_ path: String, flags: Int32, isOptional: Bool) throws(SystemError) {
        // Another process may delete and recreate the file between opening and locking.
        while true {
            let opened = open(path, flags | O_CLOEXEC, 0o600)
            guard opened >= 0 else { throw .last }
            let isLocked = flock(opened, LOCK_EX | LOCK_NB) == 0
            let failure = SystemError.last
            if isLocked ? Self.isStill(path, opened) : isOptional && !failure.isRejection {
                descriptor = opened
                return
            }
            close(opened)
            if !isLocked { throw failure }
        }
    }

    private static func isStill(_ path: String, _ descriptor: Int32) -> Bool {
        var (now, held) = (stat(), stat())
        return stat(path, &now) == 0 && fstat(descriptor, &held) == 0
            && now.st_ino == held.st_ino && now.st_dev == held.st_dev
    }

    func write(_ text: String) {
        let bytes = Array(text.utf8)
        ftruncate(descriptor, 0)
        _ = pwrite(descriptor, bytes, bytes.count, 0)
    }

    func release() { flock(descriptor, LOCK_UN) }

    deinit { close(descriptor) }
}

extension SystemError {
    /// Whether the error means that the lock is already held.
    var isRejection: Bool { code == Self.wouldBlock }
}
