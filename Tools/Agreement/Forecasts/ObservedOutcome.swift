import Basics
import SwarmModel

/// What an action did to a cluster, derived only from the Engine API's lists before and after it.
struct ObservedOutcome {
    let action: GeneratedAction
    let before: ObservedCluster
    let after: ObservedCluster
    /// The name of the service or node that the action addresses, or of the stack.
    let target: String

    /// The services whose spec changed, or that were updated and rolled back.
    private var changed: [ObservedCluster.Service] {
        after.services.filter { service in
            let old = before.service(named: service.name)
            return old?.spec != service.spec || newUpdate(of: service) != nil
        }
    }

    /// Whether the cluster accepted the change.
    var isApplied: Bool {
        let node = after.node(named: target)
        return switch action.kind {
        case .drainNow, .safeDrain: node?.availability == "drain"
        // After a refused safe drain, the node is already active.
        case .activate: isActive(in: after) && !isActive(in: before)
        case .role: node?.isManager != before.node(named: target)?.isManager
        case .removeNode: node == nil
        default: !changed.isEmpty
        }
    }

    /// Whether a command that waits must exit with 0, or `nil` if either result is right.
    var isSuccess: Bool? {
        if action.kind == .activate { return isActive(in: after) }
        guard isApplied else { return false }
        switch action.kind {
        case .drainNow, .safeDrain:
            let node = after.node(named: target)?.id
            return !after.tasks.contains { $0.node == node && $0.state == "running" }
        case .role, .removeNode: return true
        default:
            guard changed.allSatisfy(hasConverged) else { return false }
            // A deployment may also wait for the services that it did not change.
            guard action.kind == .deploy else { return true }
            return after.services.allSatisfy(hasConverged) ? true : nil
        }
    }

    private func isActive(in cluster: ObservedCluster) -> Bool {
        cluster.node(named: target)?.availability == "active"
    }

    private func hasConverged(_ service: ObservedCluster.Service) -> Bool {
        var finished = [nil, "completed"]
        if action.kind == .undo { finished.append("rollback_completed") }
        return after.hasAllReplicas(service) && finished.contains(service.update)
    }

    /// Returns the state of an update that the action started.
    func newUpdate(of service: ObservedCluster.Service) -> String? {
        service.updateStart == before.service(named: service.name)?.updateStart
            ? nil : service.update
    }

    func runningBefore(_ service: ObservedCluster.Service) -> [ObservedCluster.Task] {
        before.service(named: service.name).map(before.running) ?? []
    }

    /// Returns the number of tasks that the action ran to completion.
    func completions(of service: ObservedCluster.Service) -> Int {
        after.tasks(of: service).count { task in
            task.state == "complete" && !before.tasks.contains { $0.id == task.id }
        }
    }

    /// Returns bounds for the lowest number of running replicas during the action.
    ///
    /// The API keeps only the time of each task's last state. That leaves open when a deleted task
    /// stopped, and whether a task that was both created and stopped ever ran. A task that is not
    /// replaced in its slot stops serving at an unknown time within its grace period.
    func lowest(of service: ObservedCluster.Service) -> ClosedRange<Int> {
        let old = runningBefore(service)
        let tasks = after.tasks(of: service).filter { task in
            after.nodes.contains { $0.id == task.node }
        }
        let deleted = old.count { task in !tasks.contains { $0.id == task.id } }
        var certain: [(time: WallTime, change: Int)] = []
        var (possible, earliest) = (certain, certain)
        for task in tasks {
            if old.contains(where: { $0.id == task.id }) {
                guard task.state != "running" else { continue }
                let isReplaced = tasks.contains {
                    $0.slot == task.slot && $0.created > task.created
                }
                certain.append((task.changed, -1))
                earliest.append((task.changed + .seconds(isReplaced ? 0 : -1), -1))
            } else if task.state == "running" {
                certain.append((task.changed, 1))
                earliest.append((task.changed, 1))
            } else {
                possible += [(task.created, 1), (task.changed, -1)]
            }
        }
        func minimum(from start: Int, _ events: [(time: WallTime, change: Int)]) -> Int {
            var count = start
            var lowest = min(start, after.running(service).count)
            for event in events.sorted(by: { ($0.time, $1.change) < ($1.time, $0.change) }) {
                count += event.change
                lowest = min(lowest, count)
            }
            return lowest
        }
        let low = minimum(from: old.count - deleted, earliest)
        return low...max(low, minimum(from: old.count, certain + possible))
    }

    /// Whether a replica with a named volume moved to a node where the service had no data.
    func startsWithEmptyVolume(_ service: ObservedCluster.Service) -> Bool {
        guard service.hasVolume, service.replicas != nil else { return false }
        let known = before.tasks(of: service).map(\.node)
        let slots = runningBefore(service).map(\.slot)
        return after.running(service).contains {
            slots.contains($0.slot) && !known.contains($0.node)
        }
    }

    /// Whether a service that had all its replicas, or a new one, is left without them.
    func losesReplicas(_ service: ObservedCluster.Service) -> Bool {
        !after.hasAllReplicas(service)
            && before.service(named: service.name).map(before.hasAllReplicas) != false
    }
}
