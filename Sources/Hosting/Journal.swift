import Basics
import SwarmModel
import Synchronization

/// Keeps a cluster: what it is, every input that was accepted, and snapshots of the World.
///
/// SQLite with a write-ahead log and `synchronous=FULL`: a commit has reached the disk before the
/// command is answered, so that neither a kill nor a power cut loses what was answered, as far as
/// the disk keeps its word. That costs a sync for each command, and commands are rare; what is
/// frequent, the cluster's own doing, is not written but worked out again.
///
/// All inputs are kept, and so is the first snapshot: from these every later state can be made.
final class Journal: Sendable {
    /// How the tables are laid out; a later layout has a higher number.
    static let format = migrations.count
    /// `skep` as a number: marks the file as ours, for `file` and for ourselves.
    private static let applicationID = 0x736B_6570
    /// A thousand pages, after which SQLite moves them into the file, and some more.
    private static let logLength = 4 << 20
    /// Snapshots kept besides the first one.
    static let keptSnapshots = 3

    /// Unsafe to the compiler's eyes: only who has `access` touches it, which ``read(_:)`` sees to.
    nonisolated(unsafe) private let database: Database
    private let access = Mutex(())
    /// Let go of after the database.
    private let mark: DatabaseMark?
    /// Its folder's; `nil` for one that nobody else can open.
    private let lock: FolderLock?
    /// The file's path, for messages.
    let path: String
    /// Whether it outlives the process.
    let isOnDisk: Bool

    /// Opens a folder's journal, or makes an empty one there, and keeps the folder until it is closed.
    convenience init(in folder: StateFolder) throws(HostingError) {
        try self.init(path: folder.journalPath, lock: try folder.occupy())
    }

    /// Opens the journal in a file, or makes an empty one there.
    ///
    /// The lock keeps others, and this process itself, from opening it once more.
    init(
        path: String,
        lock: FolderLock? = nil,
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

    /// A journal that is gone with the process.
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

    /// Looks at a file before SQLite does, which would change it.
    private static func checkHeader(of path: String, format: Int) throws(HostingError) {
        guard let header = try? SystemFiles.read(path, atMost: 100), !header.isEmpty else { return }
        guard header.count == 100, header.starts(with: Array("SQLite format 3\0".utf8)) else {
            throw .damaged(path: path, detail: "it is not a database")
        }
        // Where SQLite keeps its `user_version` and `application_id`; zero until the log is merged.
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
        // Whoever has to go back to the version before needs what that one wrote.
        if found > 0 { _ = try keepCopy(as: "format-\(found)") }
        try write { database in
            if found == 0, try database.hasTables { throw ForeignDatabase() }
            for step in migrations[Int(found)...] { try database.execute(step) }
            try database.execute("PRAGMA application_id = \(Self.applicationID)")
            try database.execute("PRAGMA user_version = \(format)")
        }
    }

    /// The statements that lead from each format to the next, all of them or none.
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

    /// Writes all or nothing, and returns when it has reached the disk.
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

    /// Makes the write-ahead log as long at once as it will become, with zeros.
    ///
    /// A sync then has a page to write and no longer a file's length besides, which takes half
    /// the time. SQLite begins the log anew when about a thousand pages are in it, and reads no
    /// further than to the first page that is not its own. Without room it stays as it is.
    func layOutLog() {
        guard isOnDisk else { return }
        // While nobody writes: only what is behind the log's end is written.
        try? read { _ in try SystemFiles.lengthen(path + "-wal", to: Self.logLength) }
    }

    /// Writes all that is in it to a new file.
    func copyWhole(to path: String) throws(HostingError) {
        try read { try $0.run("VACUUM INTO ?", [.text(path)]) }
    }

    /// Moves everything from the log into the file, closes it, and lets go of its folder.
    func close() {
        mark?.lift()
        // What is still in the log is found there the next time.
        try? read { database in
            defer { database.close() }
            try database.emptyLog()
        }
        mark?.remove()
        lock?.release()
    }

    /// Lets the file grow to so many pages of 4 KiB and no further, as a full disk would.
    func limitSize(toPages pages: Int) throws(HostingError) {
        try read { try $0.execute("PRAGMA max_page_count = \(pages)") }
    }
}

extension Database {
    fileprivate var hasTables: Bool {
        get throws { try value("SELECT count(*) FROM sqlite_master") != .integer(0) }
    }
}
