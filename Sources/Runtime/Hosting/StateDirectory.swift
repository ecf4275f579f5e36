import FoundationEssentials
import Glibc
import POSIX

/// The state directory of one cluster, which contains its journal, the key for its secrets, and a
/// lock.
package struct StateDirectory: Hashable, Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    /// `$XDG_STATE_HOME/skep`, or `~/.local/state/skep`.
    ///
    /// - Throws: ``HostingError/noHome`` if neither variable is set.
    package static func standard(
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws(HostingError) -> StateDirectory {
        // The XDG specification requires relative paths to be ignored.
        if let state = environment["XDG_STATE_HOME"], state.hasPrefix("/") {
            return StateDirectory(path: state + "/skep")
        }
        guard let home = environment["HOME"], home.hasPrefix("/") else { throw .noHome }
        return StateDirectory(path: home + "/.local/state/skep")
    }

    package var journalPath: String { path + "/cluster.sqlite" }
    package var keyPath: String { path + "/secrets.key" }
    var enginesPath: String { path + "/" + Self.enginesName }
    private static let lockName = "lock"
    private static let enginesName = "engines"
    /// The files of a cluster, besides the copies of its journal.
    private static let fileNames = [
        "cluster.sqlite", "cluster.sqlite-wal", "cluster.sqlite-shm", "cluster.sqlite-journal",
        "secrets.key", "secrets.key.new", "deeds.json", lockName,
    ]

    package var holdsCluster: Bool {
        ((try? SystemFiles.modeAndSize(of: journalPath))?.size ?? 0) > 0
    }

    /// Creates the directory if needed, readable only by its owner, and locks it for one cluster.
    ///
    /// The lock is taken first, so a caller that fails to get it never touches the journal. This
    /// process may have the journal open in another tab.
    func occupy() throws(HostingError) -> DirectoryLock {
        try requireFree(Self.fileNames.dropFirst() + [Self.enginesName])
        do throws(SystemError) {
            try SystemFiles.makePrivateDirectory(path)
            let lock = try DirectoryLock(directory: path, file: Self.lockName)
            // Create the journal file first, so that it does not get SQLite's default permissions.
            try SystemFiles.makePrivateFile(journalPath)
            return lock
        } catch {
            if error.isRejection { throw .inUse(path: path, process: processInUse) }
            throw .directoryUnusable(path: path, reason: error.reason)
        }
    }

    /// Throws if a new cluster would take over a file of the user that has one of these names.
    package func requireFree(_ names: [String]) throws(HostingError) {
        let existing = contents
        guard let taken = names.first(where: existing.contains), !wasUsedBySkep else { return }
        throw .nameTaken(path: path + "/" + taken)
    }

    private var contents: [String] {
        (try? FileManager.default.contentsOfDirectory(atPath: path)) ?? []
    }

    /// Whether a cluster is here or has been, so that files with its names are its own.
    private var wasUsedBySkep: Bool {
        if (try? SystemFiles.modeAndSize(of: journalPath)) != nil { return true }
        let lock = try? SystemFiles.modeAndSize(of: path + "/" + Self.lockName)
        return lock?.mode == 0o600 && (lock?.size == 0 || processInUse != nil)
    }

    /// Removes the cluster, unless it has been opened in the meantime.
    package func discard() {
        guard holdsCluster, let lock = try? occupy() else { return }
        removeFiles(keepsDirectory: false)
        lock.release()
    }

    /// Removes the cluster, and also the directory if it contains nothing else.
    ///
    /// - Parameters:
    ///   - keepsDirectory: whether the user has created the directory.
    ///   - work: runs before the removal, while the cluster is locked.
    /// - Throws: an error if the cluster is open or `work` fails. The cluster is kept in that case.
    package func remove(keepsDirectory: Bool = false, after work: () async throws -> Void)
        async throws
    {
        let lock = try occupy()
        defer { lock.release() }
        try await work()
        removeFiles(keepsDirectory: keepsDirectory)
    }

    /// Neither `unlink` nor `rmdir` removes a directory that has files of the user.
    private func removeFiles(keepsDirectory: Bool) {
        EngineFiles(directory: enginesPath).removeAll()
        for name in contents where Self.fileNames.contains(name) || Self.isJournalCopy(name) {
            unlink(path + "/" + name)
        }
        if !keepsDirectory { rmdir(path) }
    }

    private static func isJournalCopy(_ name: String) -> Bool {
        name.wholeMatch(of: /cluster\.sqlite\.(branch|format-\d+)-\d+/) != nil
    }

    private var processInUse: Int? {
        let text = try? SystemFiles.read(path + "/" + Self.lockName, atMost: 32)
        return text.flatMap { Int(String(decoding: $0.prefix { $0 != 0x0A }, as: UTF8.self)) }
    }
}
