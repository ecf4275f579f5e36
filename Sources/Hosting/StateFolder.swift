import FoundationEssentials

/// The folder that keeps one cluster: its journal, the key of its secrets, and a lock.
package struct StateFolder: Hashable, Sendable {
    package let path: String

    package init(path: String) { self.path = path }

    /// `$XDG_STATE_HOME/skep`, or `~/.local/state/skep`.
    ///
    /// - Throws: ``HostingError/noHome`` where neither can be told.
    package static func standard(
        environment: [String: String] = ProcessInfo.processInfo.environment
    ) throws(HostingError) -> StateFolder {
        // The specification has relative paths ignored.
        if let state = environment["XDG_STATE_HOME"], state.hasPrefix("/") {
            return StateFolder(path: state + "/skep")
        }
        guard let home = environment["HOME"], home.hasPrefix("/") else { throw .noHome }
        return StateFolder(path: home + "/.local/state/skep")
    }

    package var journalPath: String { path + "/cluster.sqlite" }
    package var keyPath: String { path + "/secrets.key" }
    private static let lockName = "lock"

    /// Whether a cluster was kept here before.
    package var holdsCluster: Bool {
        ((try? SystemFiles.modeAndSize(of: journalPath))?.size ?? 0) > 0
    }

    /// Makes the folder if need be, readable by its owner only, and takes it for one cluster.
    ///
    /// The lock comes first: who does not get it has not touched the journal, which this process may
    /// have open for another tab.
    func occupy() throws(HostingError) -> FolderLock {
        do throws(SystemError) {
            try SystemFiles.makePrivateFolder(path)
            let lock = try FolderLock(folder: path, file: Self.lockName)
            // The journal must not be born with the permissions that SQLite would give it.
            try SystemFiles.makePrivateFile(journalPath)
            return lock
        } catch {
            if error.isRefusal { throw .inUse(path: path, process: processInUse) }
            throw .folderUnusable(path: path, reason: error.reason)
        }
    }

    /// Deletes the folder with the cluster in it, unless somebody has opened it meanwhile.
    package func discard() {
        guard holdsCluster, let lock = try? occupy() else { return }
        try? FileManager.default.removeItem(atPath: path)
        lock.release()
    }

    /// Removes the cluster that is kept here, and the folder, too, if nothing else is in it.
    ///
    /// - Parameter work: what has to be done before, while nobody can open the cluster.
    /// - Throws: that somebody has it open, or what `work` does; then the cluster stays.
    package func remove(after work: () async throws -> Void) async throws {
        let lock = try occupy()
        do {
            try await work()
        } catch {
            lock.release()
            throw error
        }
        let files = FileManager.default
        let own = ["secrets.key", "engines", "deeds.json", Self.lockName]
        for name in (try? files.contentsOfDirectory(atPath: path)) ?? []
        where own.contains(name) || name.hasPrefix("cluster.sqlite") {
            try? files.removeItem(atPath: path + "/" + name)
        }
        // A folder that somebody named may hold more than that.
        if (try? files.contentsOfDirectory(atPath: path))?.isEmpty == true {
            try? files.removeItem(atPath: path)
        }
        lock.release()
    }

    private var processInUse: Int? {
        let text = try? SystemFiles.read(path + "/" + Self.lockName, atMost: 32)
        return text.flatMap { Int(String(decoding: $0.prefix { $0 != 0x0A }, as: UTF8.self)) }
    }
}
