import Basics
import Cells
import Reports
import SwarmModel

extension ConsoleModel {
    /// Starts a confirmed pull or prune.
    mutating func begin(_ change: StorageChange, origin: SafeText) -> [ConsoleEffect] {
        switch change {
        case .pull(let imagePull): beginPull(imagePull, origin: origin)
        case .prune(let plan): execute(plan, origin: origin)
        }
    }

    /// Returns the lines of a storage page, or `nil` if they have not changed.
    mutating func storageLines(of view: StorageView, isEmpty: Bool) -> [Line]? {
        guard let cluster else { return nil }
        let width = layout.logArea.columns
        switch view {
        case .disks(let node):
            let drawn = DrawnDisks(
                node: node,
                version: storage.memory.held.version + cluster.disks.version,
                isAsking: storage.memory.call != nil,
                nodes: cluster.readyNodes,
                width: width
            )
            guard drawn != storage.memory.drawn || isEmpty else { return nil }
            storage.remember(drawn)
            return DisksText(cluster: cluster, storage: storage.memory, node: node, width: width)
                .lines()
        case .pull: return storage.memory.pull.map { PullText(pull: $0, cluster: cluster).lines() }
        case .prune:
            return storage.memory.prune.map {
                PruneText(prune: $0, storage: storage.memory, cluster: cluster).lines()
            }
        }
    }
}
