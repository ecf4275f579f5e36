import CSQLite

/// A connection to an SQLite database with a write-ahead log.
///
/// Use it from one thread at a time.
///
/// Commits are durable. Statements are compiled once and cached.
final class Database {
    /// The SQLite connection, or `nil` after the database is closed.
    private var handle: OpaquePointer?
    private var statements: [String: OpaquePointer] = [:]

    /// Opens or creates a database file.
    ///
    /// A `nil` path opens an in-memory database.
    init(path: String?) throws {
        let flags = SQLITE_OPEN_READWRITE | SQLITE_OPEN_CREATE | SQLITE_OPEN_NOMUTEX
        let code = sqlite3_open_v2(path ?? ":memory:", &handle, flags, nil)
        // SQLite may return a connection even on failure, and that connection holds the error
        // message.
        guard code == SQLITE_OK else {
            let failure = failure(code)
            close()
            throw failure
        }
        _ = try value("PRAGMA journal_mode = WAL")
        // This is SQLite's default, but a build can override it.
        try execute("PRAGMA synchronous = FULL")
    }

    deinit { close() }

    func close() {
        for statement in statements.values { sqlite3_finalize(statement) }
        statements = [:]
        sqlite3_close(handle)
        handle = nil
    }

    /// Runs statements that have no parameters and discards their rows.
    func execute(_ sql: String) throws {
        guard let handle else { throw failure(SQLITE_MISUSE) }
        try check(sqlite3_exec(handle, sql, nil, nil, nil))
    }

    /// Runs one statement and passes each row to `row`.
    func run(
        _ sql: String,
        _ values: [SQLValue] = [],
        row: (SQLRow) throws -> Void = { _ in }
    ) throws {
        let statement = try compiled(sql)
        defer {
            sqlite3_reset(statement)
            sqlite3_clear_bindings(statement)
        }
        for (index, value) in values.enumerated() {
            try check(value.bind(to: statement, at: Int32(index + 1)))
        }
        while true {
            switch sqlite3_step(statement) {
            case SQLITE_ROW: try row(SQLRow(statement: statement))
            case SQLITE_DONE: return
            case let code: throw failure(code)
            }
        }
    }

    /// Returns the first column of the first row, or `nil` if there are no rows.
    func value(_ sql: String, _ values: [SQLValue] = []) throws -> SQLValue? {
        var found: SQLValue?
        try run(sql, values) { found = found ?? $0[0] }
        return found
    }

    /// Runs `body` in a transaction.
    ///
    /// The changes are on disk when this method returns.
    func transaction(_ body: (Database) throws -> Void) throws {
        try run("BEGIN IMMEDIATE")
        do {
            try body(self)
            try run("COMMIT")
        } catch {
            // SQLite rolls back automatically after some errors.
            if sqlite3_get_autocommit(handle) == 0 { try? run("ROLLBACK") }
            throw error
        }
    }

    /// Checkpoints the write-ahead log into the database file and truncates the log.
    func emptyLog() throws {
        guard let handle else { throw failure(SQLITE_MISUSE) }
        try check(
            sqlite3_wal_checkpoint_v2(handle, nil, SQLITE_CHECKPOINT_TRUNCATE, nil, nil)
        )
    }

    private func compiled(_ sql: String) throws -> OpaquePointer {
        if let known = statements[sql] { return known }
        guard let handle else { throw failure(SQLITE_MISUSE) }
        var statement: OpaquePointer?
        try check(sqlite3_prepare_v2(handle, sql, -1, &statement, nil))
        guard let statement else { throw failure(SQLITE_MISUSE) }
        statements[sql] = statement
        return statement
    }

    private func check(_ code: Int32) throws {
        if code != SQLITE_OK { throw failure(code) }
    }

    private func failure(_ code: Int32) -> DatabaseError {
        let message = handle.flatMap { sqlite3_errmsg($0) } ?? sqlite3_errstr(code)
        return DatabaseError(code: code, message: message.map { String(cString: $0) } ?? "")
    }
}

struct DatabaseError: Error {
    /// An SQLite primary result code.
    let code: Int32
    let message: String
}

/// The value of a column or a statement parameter.
enum SQLValue: Hashable, Sendable {
    case null
    case integer(Int64)
    case real(Double)
    case text(String)
    case blob([UInt8])

    var integer: Int64? { if case .integer(let value) = self { value } else { nil } }
    var text: String? { if case .text(let value) = self { value } else { nil } }
    var blob: [UInt8]? { if case .blob(let value) = self { value } else { nil } }

    fileprivate func bind(to statement: OpaquePointer, at index: Int32) -> Int32 {
        // This is the macro SQLITE_TRANSIENT, which makes SQLite copy the value.
        let copied = unsafeBitCast(-1, to: sqlite3_destructor_type.self)
        return switch self {
        case .null: sqlite3_bind_null(statement, index)
        case .integer(let value): sqlite3_bind_int64(statement, index, value)
        case .real(let value): sqlite3_bind_double(statement, index, value)
        case .text(let value):
            sqlite3_bind_text64(
                statement,
                index,
                value,
                UInt64(value.utf8.count),
                copied,
                UInt8(SQLITE_UTF8)
            )
        case .blob(let value):
            // A null pointer would bind NULL instead of an empty blob.
            value.isEmpty
                ? sqlite3_bind_zeroblob(statement, index, 0)
                : sqlite3_bind_blob64(statement, index, value, UInt64(value.count), copied)
        }
    }
}

/// A statement's current row.
///
/// It becomes invalid when the statement advances.
struct SQLRow {
    fileprivate let statement: OpaquePointer

    subscript(column: Int32) -> SQLValue {
        switch sqlite3_column_type(statement, column) {
        case SQLITE_INTEGER: .integer(sqlite3_column_int64(statement, column))
        case SQLITE_FLOAT: .real(sqlite3_column_double(statement, column))
        case SQLITE_TEXT: .text(String(decoding: bytes(column), as: UTF8.self))
        case SQLITE_BLOB: .blob(Array(bytes(column)))
        default: .null
        }
    }

    private func bytes(_ column: Int32) -> UnsafeRawBufferPointer {
        // The byte count refers to the representation that was requested last.
        let start = sqlite3_column_blob(statement, column)
        return UnsafeRawBufferPointer(
            start: start,
            count: Int(sqlite3_column_bytes(statement, column))
        )
    }
}
