import Basics
import ContainerShell
import Operations
import POSIX
import SwarmStore

/// Reads and writes the archive of a ``SwarmBackup``.
enum BackupFile {
    private static let sizeLimit = 256 << 20

    static func read(_ path: String) throws -> SwarmBackup {
        let bytes = try InputFile.read(path, limit: sizeLimit)
        // An extracted file works too, so that it can be edited.
        let json =
            SingleFileArchive.file(named: SwarmBackup.fileName, in: bytes)
            ?? (try? Array(TextFile.text(of: bytes).utf8)) ?? bytes
        do { return try SwarmBackup(json: json) } catch { throw Failure("\(path): \(error)") }
    }

    /// Replaces the file only if a restore can read all services of `store` from the new one.
    static func write(_ backup: SwarmBackup, of store: Store, to path: String) throws {
        let json = Array((try OrderedJSON.indented(backup) + "\n").utf8)
        let archive = SingleFileArchive.bytes(of: json, named: SwarmBackup.fileName, at: .now)
        try PrivateFile.write(archive, to: path) { draft in
            do { try read(draft).verify(against: store) } catch {
                throw Failure(
                    "\(path) was not changed, because the new backup cannot be restored: \(error)"
                )
            }
        }
    }
}
