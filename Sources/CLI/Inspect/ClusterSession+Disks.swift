import Basics
import ClusterSession
import ConfigFile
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
    /// the nodes that are in the ``DiskCache``.
    func measureDisks(
        with engines: NodeEngines,
        after start: ContinuousClock.Instant,
        isThorough: Bool = false
    ) async -> NodeDisks {
        let time = min(max((.now - start) * 4, .seconds(isThorough ? 5 : 1.5)), .seconds(8))
        guard await snapshot().hasDisks,
            isThorough || UserConfig.load().configuration.showsGauges != false
        else { return NodeDisks() }
        let cache = DiskCache()
        let disks = Mutex(NodeDisks())
        var nodes: [NodeID] = []
        for node in await engines.measuredNodes() {
            if !isThorough, let disk = cache.disk(of: node) {
                disks.withLock { $0.note(disk, of: node) }
            } else {
                nodes.append(node)
            }
        }
        let silent = await engines.measureDisks(of: nodes, within: time) { node, disk in
            disks.withLock { $0.note(disk, of: node) }
        }
        let found = disks.withLock { $0 }
        for node in nodes {
            let isCostly = silent.contains(node) || found[node]?.hasEnteredContainer == true
            cache.store(found[node]?.space, of: node, isCostly: isCostly)
        }
        return found
    }
}
