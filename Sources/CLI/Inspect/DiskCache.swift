import Basics
import EngineClient
import FoundationEssentials
import NodeCalls
import POSIX
import SwarmModel

/// The nodes that a command need not ask for their free space again, each a file in the user's cache.
///
/// A frequent `skep status` would otherwise log in to every node each time, wait for those that do
/// not respond, and get its address banned by their sshd.
struct DiskCache {
    private static let silenceLifetime = Duration.seconds(300)
    private static let spaceLifetime = Duration.seconds(60)
    /// What a program that writes 200 MiB per second uses while a measurement is kept.
    private static let reserve: Int64 = 12 << 30

    private struct Entry: Codable {
        let space: DiskSpace?
        let time: WallTime
    }

    let environment: [String: String]

    /// Returns a disk of unknown space for a node that did not respond, and `nil` for a node to ask.
    func disk(of node: NodeID, at now: WallTime = .now) -> NodeDisk? {
        guard let entry = UserCache.read(Entry.self, from: file(of: node)) else { return nil }
        let lifetime = entry.space == nil ? Self.silenceLifetime : Self.spaceLifetime
        guard (.zero..<lifetime).contains(now - entry.time) else { return nil }
        return NodeDisk(space: entry.space, at: entry.time)
    }

    /// Keeps a measurement only if the disk has too much room to fill up soon.
    func store(_ space: DiskSpace?, of node: NodeID, isSilent: Bool, at now: WallTime = .now) {
        guard let file = file(of: node) else { return }
        let spaceLeft = space.map { DiskSpace(total: $0.total, free: $0.free - Self.reserve) }
        if isSilent || spaceLeft?.isScarce == false {
            UserCache.write(Entry(space: space, time: now), to: file)
        } else {
            try? FileManager.default.removeItem(at: file)
        }
    }

    private func file(of node: NodeID) -> URL? {
        UserCache.file("disks/\(node).json", in: environment)
    }
}
