import Basics
import Decompression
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

/// An archive that can be read several times, and may be compressed.
final class VolumeInput: Sendable {
    private static let pieceSize = 1 << 20

    let title: String
    private let descriptor: Int32
    /// The size and the modification time when the file was opened.
    private let stamp: [Int]

    /// A pipe is copied to a temporary file, because it can be read only once.
    init(_ path: String, report: (Int64) -> Void) async throws {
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
            var size: Int64 = 0
            while let piece = try await Self.read(source, title) {
                try file.append(piece)
                size += Int64(piece.count)
                report(size)
            }
            copy = file
        }
        self.title = title
        descriptor = withExtendedLifetime(copy) { dup(copy?.descriptor ?? source) }
        stamp = Self.stamp(of: descriptor)
    }

    deinit { close(descriptor) }

    /// Passes the whole archive to `consume`, without its compression.
    func read(_ consume: ([UInt8]) async throws -> Void) async throws {
        lseek(descriptor, 0, SEEK_SET)
        var next = try await Self.read(descriptor, title)
        var decompressor = try Decompressor(for: next ?? [])
        while let bytes = next {
            decompressor.append(bytes)
            while let piece = try decompressor.next() {
                try Task.checkCancellation()
                try await consume(piece)
            }
            next = try await Self.read(descriptor, title)
        }
        try decompressor.finish()
        guard Self.stamp(of: descriptor) == stamp else {
            throw CLIError("\(title) has changed during the restore")
        }
    }

    /// Verifies the whole archive, or the files that one of its directories would give a volume.
    func verify(directory: String? = nil, report: (Int64) -> Void) async throws -> ArchiveSummary {
        var archive = VolumeArchive()
        var rewriter = directory.map { ArchiveRewriter(.init(directory: $0), into: ".") }
        do {
            try await read { piece in
                try archive.read(rewriter?.rewrite(piece) ?? piece)
                report(archive.size)
            }
            if rewriter != nil { try archive.read(ArchiveRewriter.endMarker) }
            try archive.finish()
        } catch  where error is VolumeArchive.Invalid || error is Decompressor.InvalidError {
            let subject = directory.map { "directory \($0) of \(title)" } ?? title
            throw CLIError("cannot restore from \(subject): \(error). Nothing was changed.")
        }
        return ArchiveSummary(archive)
    }

    private static func stamp(of descriptor: Int32) -> [Int] {
        var status = stat()
        fstat(descriptor, &status)
        return [status.st_size, status.st_mtim.tv_sec, status.st_mtim.tv_nsec]
    }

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
    let layout: ArchiveLayout
    /// Where and when the archive was made, as far as it shows that.
    let origin: String

    fileprivate init(_ archive: VolumeArchive) {
        entries = archive.entries
        size = archive.size
        checksum = archive.checksum
        hasChecksum = archive.hasChecksum
        outsideLink = archive.outsideLink
        layout = archive.layout
        let newest = WallTime(
            nanoseconds: Int64(UInt32(clamping: archive.newestChange)) * 1_000_000_000
        )
        let recorded = archive.hasChecksum ? archive.comment : nil
        origin = recorded ?? "not recorded, newest file from \(newest.rfc3339)"
    }
}

/// Runs file I/O on its own thread, so that a full pipe cannot keep skep from starting the service again.
private func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws
    -> Value
{
    try await NIOThreadPool.singleton.runIfActive(body)
}
