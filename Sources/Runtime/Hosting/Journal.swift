import Basics
import SwarmModel
import Synchronization

/// Stores a cluster's identity, every accepted command (an input), and snapshots of the cluster's
/// state.
///
/// The journal uses SQLite with a write-ahead log and `synchronous=FULL`. A commit is on disk
/// before the command is acknowledged, so neither a kill nor a power failure loses it, provided
/// that the disk honors syncs. Each command costs one sync, but commands are rare. The cluster's
/// own activity is frequent, so it is recomputed instead of stored.
///
/// All inputs and the first snapshot are kept, so every later state can be rebuilt.
final class Journal: Sendable {
    /// The ASCII bytes of `skep`, which identify the file to `file` and to skep.
    private static let applicationID = 0x736B_6570
    /// The preallocated size of the write-ahead log, slightly more than the 1,000 pages after which
    /// SQLite checkpoints it.
    private static let logLength = 4 << 20
    /// The number of snapshots kept in addition to the first.
    static let keptSnapshots = 3

    /// Thread-safe because ``read(_:)`` uses the database only while `access` is held, which the
    /// compiler cannot verify.
    nonisolated(unsafe) private let database: Database
    private let access = Mutex(())
    /// The lock that shows other programs that the database is open.
    ///
    /// It is released when the database is closed.
    private let mark: DatabaseMark?
    /// The lock on the journal's directory, or `nil` if the journal needs none, as when it is in
    /// memory.
    private let lock: DirectoryLock?
    /// The file's path, for messages.
    let path: String
    /// Whether the journal persists after the process exits.
    let isOnDisk: Bool

    /// Opens or creates the journal in a directory, and locks the directory until the journal is
    /// closed.
    convenience init(in directory: StateDirectory) throws(HostingError) {
        try self.init(path: directory.journalPath, lock: try directory.occupy())
    }

    /// Opens or creates a journal file.
    ///
    /// The lock prevents any process, including this one, from opening the journal again.
    init(
        path: String,
        lock: DirectoryLock? = nil,
        migrations: [String] = Journal.migrations
    ) throws(HostingError) {
        self.path = path
        self.lock = lock
        isOnDisk = true
        try Self.checkHeader(of: path, format: migrations.count)
        do {
            database = try Database(path: path)
        } catch {
            throw HostingError(error, path: path)
        }
        mark = DatabaseMark(path)
        try prepare(migrations)
    }

    /// Creates an in-memory journal.
    init() throws(HostingError) {
        path = "the journal in memory"
        (mark, lock, isOnDisk) = (nil, nil, false)
        do {
            database = try Database(path: nil)
        } catch {
            throw HostingError(error, path: path)
        }
        try prepare(Self.migrations)
    }

    /// Checks a file's header before SQLite opens and modifies the file.
    private static func checkHeader(of path: String, format: Int) throws(HostingError) {
        guard let header = try? SystemFiles.read(path, atMost: 100), !header.isEmpty else { return }
        guard header.count == 100, header.starts(with: Array("SQLite format 3\0".utf8)) else {
            throw .damaged(path: path, detail: "not an SQLite database")
        }
        // SQLite stores `user_version` and `application_id` at these offsets. Both are zero until
        // the first checkpoint.
        func number(at offset: Int) -> Int {
            header[offset..<(offset + 4)].reduce(0) { $0 << 8 | Int($1) }
        }
        try check(number(at: 60), against: format, application: number(at: 68), path: path)
    }

    private static func check(
        _ found: Int,
        against format: Int,
        application id: Int,
        path: String
    ) throws(HostingError) {
        guard id == applicationID || (id == 0 && found == 0) else { throw .foreign(path: path) }
        guard (0...format).contains(found) else {
            throw .newerFormat(path: path, found: found, known: format)
        }
    }

    private func prepare(_ migrations: [String]) throws(HostingError) {
        let (id, found) = try read { database in
            (
                try database.value("PRAGMA application_id")?.integer ?? 0,
                try database.value("PRAGMA user_version")?.integer ?? 0
            )
        }
        let format = migrations.count
        try Self.check(Int(found), against: format, application: Int(id), path: path)
        guard found < format else { return }
        // Keep a copy in the old format in case the user has to downgrade.
        if found > 0 { _ = try keepCopy(as: "format-\(found)") }
        try write { database in
            if found == 0, try database.hasTables { throw ForeignDatabase() }
            for step in migrations[Int(found)...] { try database.execute(step) }
            try database.execute("PRAGMA application_id = \(Self.applicationID)")
            try database.execute("PRAGMA user_version = \(format)")
        }
    }

    /// The statements that migrate each format to the next.
    ///
    /// They run in a single transaction.
    static let migrations = [
        """
        CREATE TABLE meta (key TEXT PRIMARY KEY, value NOT NULL, checksum BLOB NOT NULL);
        CREATE TABLE inputs (
            sequence INTEGER PRIMARY KEY,
            moment INTEGER NOT NULL,
            kind TEXT NOT NULL,
            payload TEXT NOT NULL,
            checksum BLOB NOT NULL
        );
        CREATE TABLE snapshots (
            id INTEGER PRIMARY KEY,
            sequence INTEGER NOT NULL,
            moment INTEGER NOT NULL,
            payload BLOB NOT NULL,
            checksum BLOB NOT NULL
        );
        """
    ]

    /// Runs `body` in a transaction and returns when the changes are on disk.
    func write(_ body: (Database) throws -> Void) throws(HostingError) {
        try read { try $0.transaction(body) }
    }

    func read<Value: Sendable>(
        _ body: (Database) throws -> Value
    ) throws(HostingError) -> Value {
        do {
            return try access.withLock { _ in try body(database) }
        } catch {
            throw HostingError(error, path: path)
        }
    }

    /// Preallocates the write-ahead log to its full length with zeros.
    ///
    /// A sync then writes only a page and not the file's length, which halves its time. SQLite
    /// restarts the log after about 1,000 pages and stops reading at the first page that it did not
    /// write. If the disk is full, the log is left unchanged.
    func layOutLog() {
        guard isOnDisk else { return }
        // Hold the lock to block writers, and write only past the end of the log.
        try? read { _ in try SystemFiles.lengthen(path + "-wal", to: Self.logLength) }
    }

    /// Copies the entire journal to a new file.
    func copyWhole(to path: String) throws(HostingError) {
        try read { try $0.run("VACUUM INTO ?", [.text(path)]) }
    }

    /// Checkpoints the log, closes the database and unlocks its directory.
    func close() {
        mark?.lift()
        // If the checkpoint fails, the log is recovered the next time the journal is opened.
        try? read { database in
            defer { database.close() }
            try database.emptyLog()
        }
        mark?.remove()
        lock?.release()
    }

    /// Limits the file to this many 4 KiB pages, to simulate a full disk.
    func limitSize(toPages pages: Int) throws(HostingError) {
        try read { try $0.execute("PRAGMA max_page_count = \(pages)") }
    }
}

extension Database {
    fileprivate var hasTables: Bool {
        get throws { try value("SELECT count(*) FROM sqlite_master") != .integer(0) }
    }
}
