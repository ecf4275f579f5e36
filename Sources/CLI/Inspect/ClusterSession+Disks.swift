import Basics
import ClusterSession
import ConfigFile
import EngineClient
import FoundationEssentials
import NodeAccess
import NodeCalls
import Reports
import SwarmModel
import Synchronization

extension ClusterSession {
    /// Measures the nodes' disks for a command that must not wait long.
    ///
    /// A node gets four times as long as the command has needed for the manager since `start`, so
    /// that a slow network is not taken for a slow node. Unless the command is thorough, it skips
    /// the nodes that have recently not responded.
    func measureDisks(
        with engines: NodeEngines,
        after start: ContinuousClock.Instant,
        isThorough: Bool = false
    ) async -> NodeDisks {
        let time = min(max((.now - start) * 4, .seconds(isThorough ? 5 : 1.5)), .seconds(8))
        guard await snapshot().hasDisks,
            isThorough || UserConfig.load().configuration.showsGauges != false
        else { return NodeDisks() }
        let disks = Mutex(NodeDisks())
        let nodes = await engines.measuredNodes().filter { isThorough || !SilentNodes.contains($0) }
        let silent = await engines.measureDisks(of: nodes, within: time) { node, disk in
            disks.withLock { $0.note(disk, of: node) }
        }
        for node in nodes { SilentNodes.mark(node, isSilent: silent.contains(node)) }
        return disks.withLock { $0 }
    }
}

/// The nodes that did not respond to an earlier command, each an empty file in the user's cache.
///
/// A frequent `skep status` would otherwise wait for them, and get its address banned by their sshd.
private enum SilentNodes {
    private static let lifetime: TimeInterval = 300

    private static var directory: URL? {
        UserCache.file("silent-nodes", in: ProcessInfo.processInfo.environment)
    }

    static func contains(_ node: NodeID) -> Bool {
        guard let file = directory?.appending(path: "\(node)"),
            let attributes = try? FileManager.default.attributesOfItem(atPath: file.path),
            let time = attributes[.modificationDate] as? Date
        else { return false }
        return abs(time.timeIntervalSinceNow) < lifetime
    }

    /// Without a writable cache, the next command only asks the node again.
    static func mark(_ node: NodeID, isSilent: Bool) {
        guard let directory else { return }
        let file = directory.appending(path: "\(node)")
        try? FileManager.default.removeItem(at: file)
        guard isSilent else { return }
        try? FileManager.default.createDirectory(at: directory, withIntermediateDirectories: true)
        try? Data().write(to: file)
    }
}
