import NIOPosix
import Operations
import Stacks
import SwarmModel
import TarArchives

#if canImport(Glibc)
import Glibc
#else
import Darwin
#endif

/// The backup of a volume as it is being written, to a file or to stdout.
actor VolumeOutput {
    private static let batchSize = 1 << 20

    private let file: PrivateFile?
    private var archive = VolumeArchive()
    private var batch: [UInt8] = []
    /// The write of the previous batch, which overlaps with the transfer of the next.
    private var write: Task<Void, any Error>?

    init(_ path: String) throws {
        file = path == BackupFile.standardStream ? nil : try PrivateFile(for: path)
        if file == nil { try StandardOutput.write(archive: []) }
    }

    /// Returns the number of bytes so far.
    func append(_ bytes: [UInt8]) async throws -> Int64 {
        // A backup that a restore would reject must not succeed.
        try archive.read(bytes)
        batch += bytes
        if batch.count >= Self.batchSize { try await flush() }
        return archive.size
    }

    /// Adds the checksum, and gives the file its name.
    func commit() async throws -> ArchiveSummary {
        _ = try await append(archive.checksumBlock)
        try archive.finish()
        try await flush()
        try await write?.value
        try await blocking { [file] in try file?.commit() }
        return ArchiveSummary(archive)
    }

    private func flush() async throws {
        try await write?.value
        let bytes = exchange(&batch, with: [])
        batch.reserveCapacity(bytes.count)
        write = Task { [file] in
            try await blocking {
                if let file {
                    try file.append(bytes)
                } else {
                    try StandardOutput.write(archive: bytes)
                }
            }
        }
    }
}

/// The backup of a volume, which has been verified and can be read again.
final class VolumeInput: Sendable {
    private static let pieceSize = 1 << 20

    let summary: ArchiveSummary
    private let title: String
    private let descriptor: Int32

    /// Reads the whole archive.
    ///
    /// A pipe is copied to a temporary file, because it can be read only once.
    init(verifying path: String, report: (Int64) -> Void) async throws {
        let isStandardInput = path == BackupFile.standardStream
        let title = isStandardInput ? "stdin" : path
        let source = isStandardInput ? dup(STDIN_FILENO) : open(path, O_RDONLY | O_CLOEXEC)
        guard source >= 0 else { throw Self.failure(reading: title) }
        defer { close(source) }
        guard isatty(source) == 0 else {
            throw CLIError("cannot read a backup from a terminal: redirect the input")
        }

        var copy: PrivateFile?
        if lseek(source, 0, SEEK_CUR) != 0 {
            // On many systems, /tmp is in memory.
            let directory = getenv("TMPDIR").map { String(cString: $0) } ?? "/var/tmp"
            let file = try PrivateFile(for: directory + "/skep-volume")
            unlink(file.draft)
            copy = file
        }
        var archive = VolumeArchive()
        do {
            while let piece = try await Self.read(source, title) {
                try archive.read(piece)
                try copy?.append(piece)
                report(archive.size)
            }
            try archive.finish()
        } catch let error as VolumeArchive.Invalid {
            throw CLIError("cannot restore from \(title): \(error). Nothing was changed.")
        }
        self.title = title
        summary = ArchiveSummary(archive)
        descriptor = withExtendedLifetime(copy) { dup(copy?.descriptor ?? source) }
        lseek(descriptor, 0, SEEK_SET)
    }

    deinit { close(descriptor) }

    func next() async throws -> [UInt8]? { try await Self.read(descriptor, title) }

    private static func read(_ descriptor: Int32, _ title: String) async throws -> [UInt8]? {
        let piece = try await blocking {
            try [UInt8](unsafeUninitializedCapacity: pieceSize) { buffer, count in
                var vector = iovec(iov_base: buffer.baseAddress, iov_len: pieceSize)
                let length = readv(descriptor, &vector, 1)
                guard length >= 0 else { throw failure(reading: title) }
                count = length
            }
        }
        return piece.isEmpty ? nil : piece
    }

    private static func failure(reading title: String) -> CLIError {
        CLIError("cannot read \(title): \(String(cString: strerror(errno)))")
    }
}

struct ArchiveSummary: Sendable {
    let entries: Int
    let size: Int64
    let checksum: String
    let hasChecksum: Bool
    let outsideLink: String?

    fileprivate init(_ archive: VolumeArchive) {
        entries = archive.entries
        size = archive.size
        checksum = archive.checksum
        hasChecksum = archive.hasChecksum
        outsideLink = archive.outsideLink
    }
}

/// Runs file I/O on its own thread, so that a full pipe cannot keep skep from starting the service again.
private func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws
    -> Value
{
    try await NIOThreadPool.singleton.runIfActive(body)
}
