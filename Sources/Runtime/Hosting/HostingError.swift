/// An error in opening or writing a cluster.
///
/// Its message names the problem, the path and the fix.
package enum HostingError: Error, Hashable, Sendable, CustomStringConvertible {
    /// Neither `XDG_STATE_HOME` nor `HOME` is set.
    case noHome
    /// The directory cannot be created, read or written.
    case directoryUnusable(path: String, reason: String)
    /// A new cluster needs the name of a file that skep has not created.
    case nameTaken(path: String)
    /// The directory is locked by another process or by this one.
    ///
    /// `process` is the owner's PID, if known.
    case inUse(path: String, process: Int?)
    /// The database was written by a newer version of skep.
    case newerFormat(path: String, found: Int, known: Int)
    /// The database is intact, but this version of skep cannot decode its contents.
    case otherVersion(path: String)
    /// The database does not belong to a skep cluster.
    case foreign(path: String)
    /// The database is corrupt.
    ///
    /// Nothing was changed.
    case damaged(path: String, detail: String)
    case diskFull(path: String)
    /// The cluster has simulated replicas but real ones were requested, or vice versa.
    case otherReplicas(path: String, isReal: Bool)
    /// Any other database error.
    case storage(path: String, reason: String)
    /// The key file for secrets is readable by other users.
    case keyExposed(path: String, mode: UInt32)
    /// The key file does not contain a valid key.
    case keyInvalid(path: String, reason: String)
    /// The secrets were encrypted with a different key than the one in the key file.
    case keyChanged(path: String)

    /// The cause and the fix of a failure that persists while a cluster is running.
    var storageAdvice: String {
        switch self {
        case .diskFull(let path):
            "no space left on the disk that holds \(path). Free some space, and skep recovers "
                + "automatically"
        default: "\(self). Repair the disk, and skep recovers automatically"
        }
    }

    package var description: String {
        switch self {
        case .noHome:
            "neither XDG_STATE_HOME nor HOME is set: specify a state directory with --state"
        case .directoryUnusable(let path, let reason):
            "cannot use the directory \(path): \(reason)"
        case .nameTaken(let path):
            "cannot create a cluster, because it needs the name \(path), which already exists: "
                + "use an empty directory with --state"
        case .inUse(let path, SystemFiles.processNumber):
            // The path comes last, because the end of the message is cut off in narrow spaces.
            "this cluster is already open: switch to its tab, or close that tab first (\(path))"
        case .inUse(let path, let process):
            "the directory \(path) is in use by another "
                + "skep\(process.map { " (process \($0))" } ?? ""): quit that process, or use "
                + "another directory with --state"
        case .newerFormat(let path, let found, let known):
            "\(path) was written by a newer version of skep (format \(found), this version "
                + "supports up to \(known)): use that version, or another directory with --state"
        case .otherVersion(let path):
            "\(path) was written by an incompatible version of skep: use that version, or "
                + "another directory with --state"
        case .foreign(let path):
            "\(path) is another program's database: use another directory with --state"
        case .damaged(let path, let detail):
            "\(path) is damaged: \(detail). Nothing was changed. Restore the directory "
                + "from a backup, or use another directory with --state"
        case .diskFull(let path):
            "no space left on the disk that holds \(path); nothing was changed. Free some space and "
                + "try again"
        case .otherReplicas(let path, true):
            "\(path) is a cluster with real replicas: open it with skep local, or use "
                + "another directory with --state"
        case .otherReplicas(let path, false):
            "\(path) is a cluster with simulated replicas: use another directory with --state"
        case .storage(let path, let reason):
            "cannot read or write \(path): \(reason)"
        case .keyExposed(let path, let mode):
            "the key file \(path) is readable by other users (mode "
                + "\(String(mode, radix: 8))): run chmod 600 \(path)"
        case .keyInvalid(let path, let reason):
            "the key file \(path) is invalid: \(reason)"
        case .keyChanged(let path):
            "this cluster's secrets were encrypted with a different key than \(path): "
                + "restore the original key file"
        }
    }
}
