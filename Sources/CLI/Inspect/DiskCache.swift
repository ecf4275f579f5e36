import Basics
import EngineClient
import FoundationEssentials
import NodeCalls
import POSIX
import SwarmModel

/// The nodes that a command need not ask for their free space again, each a file in the user's cache.
///
/// A frequent `skep status` would otherwise log in to every node each time, and wait for those that
/// do not respond.
struct DiskCache {
    private static let silenceLifetime = Duration.seconds(300)

    private struct Entry: Codable {
        let space: DiskSpace?
        let time: WallTime
    }

    var environment = ProcessInfo.processInfo.environment

    /// Returns a disk of unknown space for a node that did not respond, and `nil` for a node to ask.
    func disk(of node: NodeID, at now: WallTime = .now) -> NodeDisk? {
        guard let entry = UserCache.read(Entry.self, from: file(of: node)) else { return nil }
        let lifetime =
            entry.space.map { min($0.timeUntilScarce, NodeDisk.longestPause) }
            ?? Self.silenceLifetime
        guard (.zero..<lifetime).contains(now - entry.time) else { return nil }
        return NodeDisk(space: entry.space, at: entry.time)
    }

    /// Keeps a measurement, which is used for as long as the disk cannot have become nearly full.
    ///
    /// `isCostly` is true if the node did not respond, or if skep has tried its containers.
    func store(_ space: DiskSpace?, of node: NodeID, isCostly: Bool, at now: WallTime = .now) {
        guard space != nil || isCostly else { return forget(node) }
        UserCache.write(Entry(space: space, time: now), to: file(of: node))
    }

    func forget(_ node: NodeID) {
        if let file = file(of: node) { try? FileManager.default.removeItem(at: file) }
    }

    private func file(of node: NodeID) -> URL? {
        UserCache.file("disks/\(node).json", in: environment)
    }
}
