package import Basics
package import NodeCalls
import SwarmModel

/// The answer to "how much room does this node have?", for every command and screen.
package struct NodeDisks: Sendable {
    /// Increases with each measurement.
    package private(set) var version = 0
    /// Increases with each measurement that can change a finding.
    package private(set) var findingsVersion = 0
    private var disks: [NodeID: NodeDisk] = [:]

    package init() {}

    package subscript(node: NodeID) -> NodeDisk? { disks[node] }

    package mutating func note(_ new: NodeDisk, of node: NodeID) {
        let old = disks[node]
        let wasScarce = old?.space?.isScarce == true
        // A full disk can stop the last container in which skep could measure it.
        if new.space == nil, wasScarce { return }
        var disk = new
        disk.logs = new.logs.map { Self.merging($0, with: old?.logs ?? []) }
        if disk.logs == nil, !Self.wasFreed(old?.space, new.space) { disk.logs = old?.logs }
        disks[node] = disk
        version += 1
        let isNewlyKnown =
            (old?.space == nil) != (new.space == nil) || new.isExcluded != (old?.isExcluded == true)
        if wasScarce || new.space?.isScarce == true || isNewlyKnown { findingsVersion += 1 }
    }

    /// Makes the space unknown after a prune, because the node may have no container to measure it in.
    package mutating func forget(_ node: NodeID) {
        guard disks.removeValue(forKey: node) != nil else { return }
        version += 1
        findingsVersion += 1
    }

    /// A short read of a log must not replace the result of a longer one.
    private static func merging(_ logs: [ContainerLogSize], with earlier: [ContainerLogSize])
        -> [ContainerLogSize]
    {
        let known = Dictionary(earlier.map { ($0.container.id, $0.bytes) }, uniquingKeysWith: max)
        let merged = logs.map { log in
            var log = log
            if !log.isComplete { log.bytes = max(log.bytes, known[log.container.id] ?? 0) }
            return log
        }
        return merged.sorted { $0.bytes > $1.bytes }
    }

    /// Whether so much was deleted that the sizes of the logs are probably outdated.
    private static func wasFreed(_ old: DiskSpace?, _ new: DiskSpace?) -> Bool {
        guard let old, let new else { return false }
        return new.free - old.free > new.total / 100
    }
}
