import Basics
import FoundationEssentials
import Glibc
import Hosting
import POSIX
import SwarmModel
import Synchronization

/// The records that must not reach the disk, by name.
private let unsaved = Mutex<[String: any Sendable]>([:])

/// A small file in the user's state directory that only one process can write at a time.
///
/// Writes are atomic, so the last saved state survives a crash.
package final class StateRecord<Value: Codable & Sendable>: Sendable {
    package let path: String
    /// The descriptor of the lock file, or `nil` for a record in memory.
    private let lock: Int32?

    /// Opens a record that lasts only as long as this process.
    package init(inMemory name: String) {
        path = name
        lock = nil
    }

    /// Locks the file for this process.
    ///
    /// - Parameters:
    ///   - directory: a subdirectory of the state directory.
    ///   - name: the file name without its extension.
    ///   - task: a description of the work, for the error when another process holds the lock.
    /// - Throws: an error if another process holds the lock or the directory is not writable.
    package init(directory: String, name: String, for task: String) throws {
        let parent = try StateDirectory.standard().path + "/" + directory
        path = "\(parent)/\(name).json"
        do {
            try FileManager.default.createDirectory(
                atPath: parent,
                withIntermediateDirectories: true,
                attributes: [.posixPermissions: 0o700]
            )
        } catch {
            throw RunError("cannot store state: \(errorText(error))")
        }
        let lock = open("\(parent)/\(name).lock", O_RDWR | O_CREAT | O_CLOEXEC, 0o600)
        guard lock >= 0 else {
            throw RunError("cannot store state in \(parent): \(String(cString: strerror(errno)))")
        }
        guard flock(lock, LOCK_EX | LOCK_NB) == 0 else {
            close(lock)
            throw RunError("another skep process is already running \(task)")
        }
        self.lock = lock
    }

    deinit { if let lock { close(lock) } }

    /// Reads the file, or returns `nil` if it does not exist.
    ///
    /// - Parameter version: the newest supported format version.
    /// - Returns: the stored value.
    /// - Throws: an error if the file is corrupt or has a newer format.
    package func read(version: Int) throws -> Value? {
        guard lock != nil else { return unsaved.withLock { $0[path] as? Value } }
        guard FileManager.default.fileExists(atPath: path) else { return nil }
        let bytes = try InputFile.read(path)
        guard let tree = try? JSONValue(bytes: bytes) else {
            throw RunError("\(path) is corrupt: remove it to start over")
        }
        if case .number(let text)? = tree["version"], let known = Int(text), known > version {
            throw RunError(
                """
                \(path) was written by a newer version of skep: use that version or remove the \
                file
                """
            )
        }
        guard let value = try? tree.decoded(Value.self) else {
            throw RunError("\(path) is corrupt: remove it to start over")
        }
        return value
    }

    /// - Throws: a write error, such as a full disk.
    package func write(_ value: Value) throws {
        guard lock != nil else { return unsaved.withLock { $0[path] = value } }
        try PrivateFile.write(Array((try OrderedJSON.indented(value) + "\n").utf8), to: path)
    }

    package func remove() {
        if lock == nil { unsaved.withLock { $0[path] = nil } } else { _ = unlink(path) }
    }
}
