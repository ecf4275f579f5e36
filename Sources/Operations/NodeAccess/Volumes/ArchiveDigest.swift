import Ciphers

/// The checksum of a tar stream, computed in constant memory.
///
/// It covers names, types, modes, owners, link targets and contents. It leaves out times, user
/// names and the file type bits of the mode, which differ between engine versions.
struct ArchiveDigest {
    private static let blockSize = 512
    /// The largest extended header to search for a file size.
    private static let recordsLimit = 1 << 20

    private let hasher = SHA256.Hasher()
    private var header: [UInt8] = []
    /// The bytes of the current entry that have not arrived yet, including padding.
    private var remaining = 0
    /// The extended header that is being read.
    private var records: [UInt8]?
    private(set) var entries = 0
    /// Whether the marker at the end of the archive has arrived.
    private(set) var isComplete = false
    /// The name of a hard link to a setuid or setgid file.
    ///
    /// Docker clears those bits when it extracts the link.
    private(set) var setuidLink: String?

    mutating func update(_ bytes: [UInt8]) {
        var rest = bytes[...]
        while !rest.isEmpty, !isComplete {
            let piece = rest.prefix(remaining > 0 ? remaining : Self.blockSize - header.count)
            rest = rest.dropFirst(piece.count)
            if remaining > 0 {
                hasher.update(piece)
                remaining -= piece.count
                if records?.count ?? .max < Self.recordsLimit { records? += piece }
            } else {
                header += piece
                if header.count == Self.blockSize { readHeader() }
            }
        }
    }

    func finish() -> [UInt8] { hasher.finish() }

    private mutating func readHeader() {
        defer { header.removeAll(keepingCapacity: true) }
        isComplete = header.allSatisfy { $0 == 0 }
        // The last four digits of the mode are the permissions.
        for field in [0..<100, 103..<107, 108..<136, 156..<257, 345..<500] {
            hasher.update(header[field])
        }
        if header[156] == UInt8(ascii: "1"), Self.number(header[100..<108]) & 0o6000 != 0 {
            setuidLink = String(decoding: header.prefix(100).prefix { $0 != 0 }, as: UTF8.self)
        }
        // The size of a file of 8 GiB or more is in the preceding extended header (POSIX pax).
        let extended = records.flatMap {
            String(decoding: $0, as: UTF8.self).firstMatch(of: #/(?m)^\d+ size=(\d{1,18})$/#)
        }
        let size = extended.flatMap { Int($0.1) } ?? Self.number(header[124..<136])
        remaining = (size + Self.blockSize - 1) / Self.blockSize * Self.blockSize
        records = header[156] == UInt8(ascii: "x") ? [] : nil
        if records == nil, !isComplete { entries += 1 }
    }

    /// Parses octal digits, or a binary number if the first bit is set.
    ///
    /// `TarReader` has the same parser, but belongs to the simulated shell, which this target does not import.
    private static func number(_ field: ArraySlice<UInt8>) -> Int {
        guard field.first ?? 0 < 0x80 else {
            return field.suffix(7).reduce(0) { $0 << 8 | Int($1) }
        }
        return field.filter { (0x30...0x37).contains($0) }.reduce(0) { $0 << 3 | Int($1 - 0x30) }
    }
}
