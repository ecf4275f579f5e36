/// The total and free space of a disk, in bytes.
package struct DiskSpace: Hashable, Codable, Sendable {
    /// The number of files that a disk can hold, which can run out while it has free space.
    package struct Inodes: Hashable, Codable, Sendable {
        package let total: Int64
        package let free: Int64

        /// Returns `nil` for a file system without a limit, such as btrfs.
        package init?(total: Int64, free: Int64) {
            guard total > 0, (0...total).contains(free) else { return nil }
            self.total = total
            self.free = free
        }

        package var isScarce: Bool { free <= min(total / 10, 1_000_000) }
        var isFull: Bool { free <= min(total / 100, 10_000) }
    }

    /// The bytes per second that skep allows for between two measurements, twice a very busy log.
    private static let fillRate: Int64 = 20 << 20
    /// The same for new files.
    private static let fileRate: Int64 = 500

    package var total: Int64
    package var free: Int64
    package var inodes: Inodes?

    package init(total: Int64, free: Int64, inodes: Inodes? = nil) {
        self.total = total
        self.free = free
        self.inodes = inodes
    }

    /// A disk of unknown size on which the engine has failed to write.
    package static let exhausted = DiskSpace(total: 0, free: 0)

    private var scarceLimit: Int64 { min(total / 10, 50 << 30) }
    private var fullLimit: Int64 { min(total / 100, 1 << 30) }

    /// Whether less than 10% of the space or of the inodes is free, and less than 50 GiB.
    package var isScarce: Bool { free <= scarceLimit || inodes?.isScarce == true }
    /// Whether less than 1% is free, and less than 1 GiB.
    package var isFull: Bool { free <= fullLimit || inodes?.isFull == true }

    /// How long the disk takes at least to become nearly full.
    package var timeUntilScarce: Duration { time(until: scarceLimit, inodeShare: 10) }
    package var timeUntilFull: Duration { time(until: fullLimit, inodeShare: 100) }

    private func time(until limit: Int64, inodeShare: Int64) -> Duration {
        let byFiles = inodes.map { ($0.free - $0.total / inodeShare) / Self.fileRate } ?? .max
        return .seconds(max(0, min((free - limit) / Self.fillRate, byFiles)))
    }
}
