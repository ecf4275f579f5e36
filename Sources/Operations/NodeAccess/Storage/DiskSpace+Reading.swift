import Glibc
import NodeCalls
import Operations
import SwarmModel

// Reads the forms in which the OS, an engine and `df` report a disk.
extension DiskSpace {
    /// Returns `nil` for a file system that reports an unlimited size, as some FUSE file systems
    /// do.
    init?(_ disk: statvfs) {
        func bytes(_ blocks: some BinaryInteger) -> Int64? {
            let (bytes, isTooMuch) = UInt64(blocks)
                .multipliedReportingOverflow(by: UInt64(disk.f_frsize))
            return isTooMuch || bytes > UInt64(Self.most) ? nil : Int64(bytes)
        }
        guard let total = bytes(disk.f_blocks), let free = bytes(disk.f_bavail) else { return nil }
        let inodes = Inodes(
            total: Int64(clamping: disk.f_files),
            free: Int64(clamping: disk.f_favail)
        )
        self.init(total: total, free: free, inodes: inodes)
    }

    /// A limit above any real disk size that keeps the sum over all nodes from overflowing.
    static let most: Int64 = 1 << 55

    /// Parses the storage driver status from `docker info`.
    ///
    /// - Source: moby `daemon/graphdriver/devmapper` and `zfs`: `Status`.
    init?(driverStatus rows: JSONValue?) {
        var facts: [String: String] = [:]
        for row in rows?.elements ?? [] where row.elements.count == 2 {
            facts[row.elements[0].text ?? ""] = row.elements[1].text
        }
        func size(_ name: String) -> Int64? { facts[name].flatMap { Self.bytes($0) } }
        if let total = size("Data Space Total"), let free = size("Data Space Available") {
            self.init(total: total, free: free)
        } else if let free = size("Space Available"), let used = size("Space Used By Parent") {
            self.init(total: free + used, free: free)
        } else {
            return nil
        }
    }

    private static func bytes(_ text: String) -> Int64? { ByteSize.decimal(text, atMost: most) }

    /// Returns the fullest disk in the output of `df -Pk PATHS`, which that of `df -Pi PATHS` can follow.
    ///
    /// The runtime cannot start `df` if the node's temporary directory is on the full disk too.
    init?(df text: String) {
        if KnownTaskError.isFullDisk(text) {
            self = .exhausted
            return
        }
        let tables = text.split(whereSeparator: \.isNewline).map(Self.row).split { $0 == nil }
            .map { $0.compactMap(\.self) }
        let disks = (tables.first ?? []).enumerated().compactMap { index, blocks -> DiskSpace? in
            guard blocks.total > 0, blocks.total <= Self.most >> 10, blocks.free <= blocks.total
            else { return nil }
            let files = tables.dropFirst().first?.dropFirst(index).first
            return DiskSpace(
                total: blocks.total << 10,
                free: blocks.free << 10,
                inodes: files.flatMap { Inodes(total: $0.total, free: $0.free) }
            )
        }
        guard let fullest = disks.fullest else { return nil }
        self = fullest
    }

    /// The names of the file system and of its mount point can both have spaces.
    private static func row(_ line: Substring) -> (total: Int64, free: Int64)? {
        let words = line.split(separator: " ")
        guard let point = words.indices.dropFirst(5).first(where: { words[$0].first == "/" }),
            let total = Int64(words[point - 4]), let free = Int64(words[point - 2]), free >= 0
        else { return nil }
        return (total, free)
    }
}

extension [DiskSpace] {
    var fullest: DiskSpace? {
        first(where: \.isFull) ?? first(where: \.isScarce) ?? self.min { $0.free < $1.free }
    }
}
