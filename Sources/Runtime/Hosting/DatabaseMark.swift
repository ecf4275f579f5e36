import Synchronization

import Glibc

/// A lock that shows other programs that a database is open, even if this process closes another
/// descriptor of the file.
///
/// SQLite's own locks belong to the process and are released as soon as it closes any descriptor of
/// the file, even after just reading it. The next program to read the database then assumes that it
/// is the last user and deletes the write-ahead log, along with every change acknowledged since
/// (sqlite.org, "How To Corrupt", 2.2). This lock belongs to its descriptor. Like a reader's lock,
/// it covers the bytes starting at `SHARED_FIRST` in SQLite's os.h.
final class DatabaseMark: Sendable {
    /// The descriptor that holds the lock, or `nil` after the file is closed.
    private let descriptor: Mutex<Int32?>

    init(_ path: String) {
        let file = open(path, O_RDONLY | O_CLOEXEC)
        descriptor = Mutex(file < 0 ? nil : file)
        lock(Int32(F_RDLCK))
    }

    /// Releases the lock so that SQLite can clean up, which needs exclusive access.
    ///
    /// Call this before closing the database.
    func lift() { lock(Int32(F_UNLCK)) }

    /// Closes the file, which also releases SQLite's locks.
    ///
    /// Call this only after closing the database and before reopening it.
    func remove() {
        descriptor.withLock { file in
            if let file { close(file) }
            file = nil
        }
    }

    private func lock(_ kind: Int32) {
        #if os(Linux)
        guard let file = descriptor.withLock({ $0 }) else { return }
        var range = flock()
        range.l_type = Int16(kind)
        range.l_whence = Int16(SEEK_SET)
        range.l_start = 0x4000_0002
        range.l_len = 510
        // F_OFD_SETLK, which the headers define only with `_GNU_SOURCE`.
        _ = fcntl(file, 37, &range)
        #endif
    }

    deinit { remove() }
}
