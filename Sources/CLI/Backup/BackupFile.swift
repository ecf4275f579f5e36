import Basics
import ContainerShell
import Decompression
import Glibc
import Operations
import POSIX
import Procedures
import SwarmStore

/// Reads and writes the archive of a ``SwarmBackup``.
enum BackupFile {
    private static let sizeLimit = 256 << 20

    /// A parsed value needs far more memory than its text.
    private static let valueLimit = 5_000_000

    static func read(_ path: String) throws -> SwarmBackup {
        guard path == .standardStream else {
            return try backup(in: try InputFile.read(path, limit: sizeLimit), from: path)
        }
        guard !OutputTerminal.standardInput.isTerminal else {
            throw RunError("cannot read a backup from a terminal: redirect the input")
        }
        return try backup(in: try InputFile.standardInput(limit: sizeLimit), from: "stdin")
    }

    private static func backup(in file: [UInt8], from path: String) throws -> SwarmBackup {
        let bytes = try unpacked(file, from: path)
        guard !hasTooManyValues(bytes) else {
            throw RunError(
                "\(path) has more than \(valueLimit) JSON values. Use a file that skep backup wrote."
            )
        }
        // An extracted file works too, so that it can be edited.
        let member = SingleFileArchive.file(named: SwarmBackup.fileName, in: bytes)
        // JSON has no zero bytes, and every tar archive has some.
        guard member != nil || !bytes.contains(0) else {
            throw RunError(
                "\(path): the file is damaged or is not a skep backup. Use an archive with \(SwarmBackup.fileName) at its top level, or that file in UTF-8."
            )
        }
        do {
            return try SwarmBackup(json: Array(TextFile.text(of: member ?? bytes).utf8))
        } catch { throw RunError("\(path): \(error)") }
    }

    private static func unpacked(_ file: [UInt8], from path: String) throws -> [UInt8] {
        let bytes: [UInt8]?
        do { bytes = try Decompressor.unpacked(file, limit: sizeLimit) } catch {
            throw RunError("cannot read \(path): \(error)")
        }
        guard let bytes else {
            throw RunError("cannot read \(path): it is larger than \(sizeLimit >> 20) MiB")
        }
        return bytes
    }

    private static func hasTooManyValues(_ bytes: [UInt8]) -> Bool {
        bytes.withUnsafeBytes { buffer in
            guard let start = buffer.baseAddress else { return false }
            var count = 0
            for separator in ",[{".utf8 {
                var next = start
                while count <= valueLimit,
                    let found = memchr(next, Int32(separator), buffer.count - (next - start))
                {
                    next = UnsafeRawPointer(found) + 1
                    count += 1
                }
            }
            return count > valueLimit
        }
    }

    /// Writes the archive only if a restore can read all services of `store` from it.
    static func write(_ backup: SwarmBackup, of store: Store, to path: String) throws {
        let json = Array((try OrderedJSON.indented(backup) + "\n").utf8)
        let archive = SingleFileArchive.bytes(of: json, named: SwarmBackup.fileName, at: .now)
        guard path != .standardStream else {
            try self.backup(in: archive, from: "the new backup").verify(against: store)
            return try StandardOutput.write(archive: archive)
        }
        let contents = try Compressor(forFile: path).compress(archive, isLast: true)
        try PrivateFile.write(contents, to: path) { draft in
            do { try read(draft).verify(against: store) } catch {
                throw RunError(
                    "\(path) was not changed, because the new backup cannot be restored: \(error)"
                )
            }
        }
    }
}
