@testable import Scheduling
import SwarmModel
import SwarmStore

extension Scheduler {
    /// Compares the cached state with state rebuilt from the store, in O(all objects).
    ///
    /// - Returns: a description of each difference.
    func audit(against store: Store) -> [String] {
        var fresh = Scheduler()
        fresh.savedTurns = []
        fresh.restore(from: store)
        let tasks = store.allTasks
        let ids = Set(store.nodes.map(\.id)).union(tasks.compactMap(\.nodeID))
        var found: [String] = []
        for id in ids.sorted() {
            let desired = fresh.nodes.position(of: id)
            let kept = nodes.position(of: id)
            guard let desired, let kept else {
                if desired != nil || kept != nil {
                    found.append("node \(id) is stale or missing in the scheduler's cache")
                }
                continue
            }
            if !fresh.nodes[desired].hasSameRoom(as: nodes[kept]) {
                found.append("the cached capacity of node \(id) is wrong")
            }
            let ports = Set(tasks.flatMap(HostPorts.keys))
            if ports.contains(where: {
                fresh.nodes.isInUse($0, on: desired) != nodes.isInUse($0, on: kept)
            }) {
                found.append("the host ports of node \(id) are wrong")
            }
            for service in Set(tasks.map(\.serviceID)).sorted() {
                let count = fresh.nodes.services[service]?[desired] ?? 0
                if count != nodes.services[service]?[kept] ?? 0 {
                    found.append("the tasks of service \(service) on node \(id) are wrong")
                }
            }
        }
        return found
    }
}

extension NodeInfo {
    fileprivate func hasSameRoom(as other: NodeInfo) -> Bool {
        availableCPU == other.availableCPU && availableMemory == other.availableMemory
            && activeTasks == other.activeTasks && heldTasks == other.heldTasks
            && exists == other.exists && acceptsNewTasks == other.acceptsNewTasks
    }
}
