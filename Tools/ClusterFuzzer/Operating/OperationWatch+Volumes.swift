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
    /// Applies a committed write of a volume move to the model.
    mutating func followMove(_ plan: VolumeMovePlan?, of service: Service, _ model: inout Model) {
        let constraints = service.spec.task.placement.constraints
        if let plan, !plan.isSwitched {
            volumes[service.id] = volumes[service.id] ?? VolumeCopies(current: [plan.source.id])
            if constraints.contains(plan.constraint), model.spec != plan.moved(model.spec) {
                model.beforeMove = (plan.source.id, model.spec.task.placement.constraints)
                model.spec = plan.moved(model.spec)
            }
        }
        // A service that does not start on the target returns to the source.
        if let before = model.beforeMove, service.spec.marker?.node == before.source {
            model.spec.task.placement.constraints = before.constraints
            model.beforeMove = nil
        }
    }

    /// Stops following a service that runs with the user's spec again, if Swarm may move that.
    mutating func endFailedMove(of service: Service, _ model: Model, in store: Store) {
        let isRunning = store.tasks(of: service.id).contains {
            $0.state == .running && $0.isDesired
        }
        let isPinned = model.spec.task.placement.constraints.contains { $0.contains("==") }
        if isRunning, !isPinned, service.spec.pinned(by: nil) == model.spec {
            volumes[service.id] = nil
        }
    }

    /// Checks that from the start of a volume move on, tasks start only with the latest data.
    ///
    /// Only another client's rollback or deployment ends the check of a moved service.
    mutating func checkVolumes(_ changes: StepChanges, _ findings: inout Findings) {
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
