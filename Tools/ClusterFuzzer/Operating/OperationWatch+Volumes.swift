import Basics
import Operations
import SwarmModel
import SwarmStore

/// Tracks which nodes have the latest data of a service.
struct VolumeCopies {
    fileprivate var current: Set<NodeID>
    /// Whether no task has run since the copy started.
    fileprivate var isCopyValid = false

    mutating func startCopy(from source: NodeID, of service: ServiceID, in store: Store) {
        isCopyValid =
            current.contains(source) && !store.tasks(of: service).contains { $0.state == .running }
    }

    mutating func endCopy(to target: NodeID) {
        if isCopyValid { current.insert(target) }
    }
}

extension OperationWatch {
    /// Checks that during a volume move, tasks start only on a node that has the latest data.
    mutating func checkVolumes(_ changes: StepChanges, _ findings: inout Findings) {
        for service in changes.differences.services.compactMap(\.after) {
            let marker = service.spec.marker
            // `docker service rollback` can bring back a marker that names the old node.
            guard marker?.kind == .volume, let node = marker?.node,
                models[service.id]?.wasRolledBackByClient != true
            else {
                volumes[service.id] = nil
                continue
            }
            volumes[service.id] = volumes[service.id] ?? VolumeCopies(current: [node])
        }
        for change in changes.differences.tasks {
            guard let task = change.after, task.state == .running, change.before?.state != .running,
                task.isDesired,
                let node = task.nodeID, let copies = volumes[task.serviceID]
            else { continue }
            findings.expect(
                copies.current.contains(node),
                .movedVolumeIsComplete,
                "\(task.text) started on a node without the latest data"
            )
            volumes[task.serviceID] = VolumeCopies(current: [node])
        }
    }
}
