import Decompression
import NIOPosix
import TarArchives
import Glibc

/// The backup of a volume as it is being written, to a file or to stdout.
actor VolumeOutput {
    private static let batchSize = 1 << 20

    private let file: PrivateFile?
    private let frontEnd: any FrontEnd
    private let compressor: Compressor
    private var archive = VolumeArchive()
    private var batch: [UInt8] = []
    /// The write of the previous batch, which overlaps with the transfer of the next.
    private var write: Task<Void, any Error>?

    init(_ path: String, _ frontEnd: any FrontEnd) throws {
        self.frontEnd = frontEnd
        file = path == .standardStream ? nil : try PrivateFile(for: path)
        compressor = Compressor(forFile: path)
        if file == nil { try frontEnd.write(archive: []) }
    }

    nonisolated func discardUnfinished() { file?.discard() }

    /// Returns the number of bytes so far.
    func append(_ bytes: [UInt8]) async throws -> Int64 {
        // A backup that a restore would reject must not succeed.
        try archive.read(bytes)
        batch += bytes
        if batch.count >= Self.batchSize { try await flush(isLast: false) }
        return archive.size
    }

    /// Adds the checksum, and gives the file its name.
    func commit() async throws -> ArchiveSummary {
        _ = try await append(archive.checksumBlock)
        try archive.finish()
        try await flush(isLast: true)
        try await write?.value
        try await blocking { [file] in try file?.commit() }
        return ArchiveSummary(archive)
    }

    private func flush(isLast: Bool) async throws {
        let bytes = try compressor.compress(exchange(&batch, with: []), isLast: isLast)
        batch.reserveCapacity(Self.batchSize)
        try await write?.value
        write = Task { [file, frontEnd] in
            try await blocking {
                if let file {
                    try file.append(bytes)
                } else {
                    try frontEnd.write(archive: bytes)
                }
            }
        }
    }
}

/// Runs file I/O on its own thread, so that a full pipe cannot keep skep from starting the service again.
func blocking<Value: Sendable>(_ body: @escaping @Sendable () throws -> Value) async throws
    -> Value
{
    try await NIOThreadPool.singleton.runIfActive(body)
}
